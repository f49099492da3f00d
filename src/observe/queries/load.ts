// Queries about the present load: the visits of the last seconds, and the CPU of pods.
import { outcomeOf, type VisitOutcome } from '../../api/visitors.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { RECENT_SECONDS } from '../model/fold-traffic.ts';
import { totalLoad, type PodLoad } from '../selectors/load.ts';
import { percentile, totalRateOf } from '../selectors/visit-figures.ts';
import { isPod, visitsOf } from './activity.ts';
import { from, type Facts } from './facts.ts';
import type { NamedQuery } from './query.ts';

const recent = (facts: Facts, url?: string): Facts['visits'] =>
  visitsOf(facts, url, facts.now - RECENT_SECONDS * SECOND + 1);

/** Only none gives 0, and only all give 100. */
function percentOf(outcome: VisitOutcome): NamedQuery['ask'] {
  return (facts, [url]) => {
    const visits = recent(facts, url);
    const percent = (100 * visits.filter((visit) => outcomeOf(visit) === outcome).length) / Math.max(1, visits.length);
    return percent < 1 ? Math.ceil(percent) : Math.floor(percent);
  };
}

function timeAt(share: number): NamedQuery['ask'] {
  return (facts, [url]) => ({ micros: percentile(recent(facts, url), share) });
}

function loadOf({ containers, loads }: Facts, start: string | undefined): PodLoad {
  const own = [...containers.values()].filter(({ pod }) => isPod(pod, start));
  return totalLoad(own.flatMap(({ node, id }) => loads.get(`${node}/${id}`) ?? []));
}

function rateAfter(change: Facts['visitorChanges'][number] | undefined, text = ''): number {
  return totalRateOf(change?.visitors.filter(({ url }) => url.includes(text)) ?? []);
}

function lowestRate({ visitorChanges }: Facts, url: string | undefined, since: Micros): number {
  const initial = visitorChanges.findLast(({ at }) => at < since);
  return Math.min(...[initial, ...from(visitorChanges, since)].map((change) => rateAfter(change, url)));
}

export const LOAD_QUERIES: readonly NamedQuery[] = [
  {
    usage: 'attempt-rate [URL]',
    ask: (facts, [url]) =>
      recent(facts, url).reduce((sum, { retries }) => sum + 1 + (retries?.count ?? 0), 0) / RECENT_SECONDS,
  },
  { usage: 'contended POD', ask: (facts, [pod]) => Math.round(loadOf(facts, pod).contended / 10) },
  { usage: 'cpu POD', ask: (facts, [pod]) => `${Math.round(loadOf(facts, pod).cpu)}m` },
  { usage: 'failed-percent [URL]', ask: percentOf('failed') },
  { usage: 'fast-percent [URL]', ask: percentOf('served') },
  { usage: 'lowest-visit-rate [URL]', ask: (facts, [url], since) => lowestRate(facts, url, since) },
  { usage: 'queue POD', ask: (facts, [pod]) => loadOf(facts, pod).waiting },
  { usage: 'recent-p95 [URL]', isSpan: true, ask: timeAt(0.95) },
  { usage: 'recent-time [URL]', isSpan: true, ask: timeAt(0.5) },
  { usage: 'slow-percent [URL]', ask: percentOf('slow') },
  { usage: 'throttled POD', ask: (facts, [pod]) => Math.round(loadOf(facts, pod).throttled / 10) },
  {
    usage: 'visit-rate [URL]',
    ask: ({ visitorChanges }, [url]) => rateAfter(visitorChanges.at(-1), url),
  },
];
