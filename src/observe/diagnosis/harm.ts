// The harm that active faults on Pods are doing to the requests of visitors and the browser.
import { resultOf } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { VisitRecord } from '../model/history.ts';
import { between } from '../model/ring.ts';
import { mayHitPods } from '../model/spans.ts';
import { asVisit } from '../model/visits.ts';
import type { Observed } from '../model/writes.ts';
import type { Impact } from './fault-impact.ts';
import { diagnoseRequest } from './request.ts';

export interface Harm {
  readonly visit: VisitRecord;
  readonly impact: Impact;
  /** Other requests to its URL have succeeded meanwhile. */
  readonly isPartial: boolean;
}

const MAX_SAMPLES = 5;
const MIN_GOOD_STREAK = 10;
/** A fault that takes a share of the traffic can miss every request for this long. */
const BY_CHANCE = 30 * SECOND;

/** The newest spoiled request to each URL, failed ones first. */
export function ongoingHarm(run: Observed, now: Micros): Harm[] {
  const { world, history } = run;
  const faults = [...world.faults.values()].filter(mayHitPods);
  if (faults.length === 0) return [];
  const since = Math.max(now - MINUTE, Math.min(...faults.map(({ at }) => at)));
  const visits = [...between(history.answers, since, now), ...between(history.pageLoads, since, now).map(asVisit)];
  const byUrl = groupBy(
    visits.sort((a, b) => a.at - b.at),
    ({ url }) => url,
  );
  const isSlow = ({ visit }: Harm): number => Number(resultOf(visit) === 'slow');
  return [...byUrl.values()].flatMap((own) => harmAmong(run, own, now) ?? []).sort((a, b) => isSlow(a) - isSlow(b));
}

/** The status line asks about the same request many times. */
const impacts = new WeakMap<VisitRecord, Impact | undefined>();

function impactOf(run: Observed, visit: VisitRecord): Impact | undefined {
  if (!impacts.has(visit)) impacts.set(visit, diagnoseRequest(run, visit.cause ?? '')?.impact);
  return impacts.get(visit);
}

function harmAmong(run: Observed, visits: readonly VisitRecord[], now: Micros): Harm | undefined {
  const bad = visits.filter(isBad);
  // One request stands for its second, so that the cost doesn't grow with the rate.
  const secondOf = (i: number): number => Math.floor((bad[i]?.at ?? -1) / SECOND);
  const samples = bad.filter((_, i) => secondOf(i) !== secondOf(i - 1)).slice(-MAX_SAMPLES);
  const visit = samples.findLast((sample) => resultOf(sample) !== 'slow') ?? samples.at(-1);
  const impact = visit && impactOf(run, visit);
  // A fault that was resized since has a later start.
  if (!visit || !impact || (run.world.faults.get(impact.fault.id)?.at ?? Infinity) > impact.fault.at) return undefined;
  const later = visits.filter(({ at, took }) => at - took >= impact.fault.at);
  const isPartial = !later.every(isBad);
  const isByChance = impact.fault.size?.endsWith('%') === true && visit.regular && now - visit.at < BY_CHANCE;
  return isByChance || !isOver(later) ? { visit, impact, isPartial } : undefined;
}

const isBad = (visit: VisitRecord): boolean => resultOf(visit) !== 'served';

/** A fault may hit few requests, so regular traffic needs a much longer streak of good ones than any before. */
function isOver(visits: readonly VisitRecord[]): boolean {
  const ends = [...visits.flatMap((visit, i) => (isBad(visit) ? [i] : [])), visits.length];
  const streaks = ends.map((end, i) => end - (ends[i - 1] ?? -1) - 1);
  const current = streaks.pop() ?? 0;
  return current >= (visits.at(-1)?.regular ? MIN_GOOD_STREAK + 3 * Math.max(0, ...streaks) : 1);
}
