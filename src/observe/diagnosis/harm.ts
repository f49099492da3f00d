// The harm that active faults on Pods are doing to the requests of visitors and the browser.
import { outcomeOf } from '../../api/visitors.ts';
import { groupBy } from '../../lib/group-by.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { VisitRecord } from '../model/history.ts';
import { between } from '../model/ring.ts';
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

/** The newest spoiled request to each URL, failed ones first. */
export function ongoingHarm(run: Observed, now: Micros): Harm[] {
  const { world, history } = run;
  if (world.faults.size === 0) return [];
  const since = Math.max(now - MINUTE, Math.min(...[...world.faults.values()].map(({ at }) => at)));
  const visits = [...between(history.answers, since, now), ...between(history.pageLoads, since, now).map(asVisit)];
  const byUrl = groupBy(
    visits.sort((a, b) => a.at - b.at),
    ({ url }) => url,
  );
  const isSlow = ({ visit }: Harm): number => Number(outcomeOf(visit) === 'slow');
  return [...byUrl.values()].flatMap((own) => harmAmong(run, own) ?? []).sort((a, b) => isSlow(a) - isSlow(b));
}

function harmAmong(run: Observed, visits: readonly VisitRecord[]): Harm | undefined {
  const badIndexes = visits.flatMap((visit, i) =>
    outcomeOf(visit) !== 'served' || (visit.status ?? 0) >= 400 ? [i] : [],
  );
  // A fault may hit few requests, so the harm is only over after a much longer streak of good ones than before.
  const streaks = [...badIndexes, visits.length].map((index, i) => index - (badIndexes[i - 1] ?? -1) - 1);
  const current = streaks.pop() ?? 0;
  const needed = visits.at(-1)?.regular ? MIN_GOOD_STREAK + 3 * Math.max(0, ...streaks) : 1;
  if (current >= needed) return undefined;
  // One request stands for its second, so that the cost doesn't grow with the rate.
  const samples = badIndexes
    .flatMap((index) => visits[index] ?? [])
    .filter(({ at }, i, all) => Math.floor(at / SECOND) !== Math.floor((all[i - 1]?.at ?? -1) / SECOND))
    .slice(-MAX_SAMPLES);
  const isFailed = (visit: VisitRecord): boolean => outcomeOf(visit) !== 'slow';
  const visit = samples.findLast(isFailed) ?? samples.at(-1);
  const impact = visit && diagnoseRequest(run, visit.cause ?? '')?.impact;
  // A fault that was resized since has a later start.
  const isActive = impact && (run.world.faults.get(impact.fault.id)?.at ?? Infinity) <= impact.fault.at;
  return visit && isActive ? { visit, impact, isPartial: [...streaks.slice(1), current].some(Boolean) } : undefined;
}
