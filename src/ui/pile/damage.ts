import { resultOf } from '../../api/visitors.ts';
import { addCounts, NO_VISITS } from '../../observe/model/fold-traffic.ts';
import type { History } from '../../observe/model/history.ts';
import type { VisitCounts } from '../../observe/model/world.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

export const HARMS = ['failed', 'rejected', 'slow'] as const;
export type Harm = (typeof HARMS)[number];

const WORDS: Readonly<Record<Harm, string>> = { failed: 'failed', rejected: 'got 4xx', slow: 'slow' };

export const countText = (harm: Harm, count: number): string => `${thousands(count)} ${WORDS[harm]}`;

/** Requests with the same result that ended between two moments. */
export interface Batch {
  readonly harm: Harm;
  readonly count: number;
  readonly from: Micros;
  readonly until: Micros;
  /** The newest request. Undefined: the history has dropped their records, so only their number is known. */
  readonly cause: string | undefined;
}

/** A longer pause between two bad requests separates two incidents. */
const INCIDENT_GAP = 10 * SECOND;

/** Without `urls`, all addresses count. */
export function totalsOf(visits: ReadonlyMap<string, VisitCounts>, urls?: readonly string[]): VisitCounts {
  return [...visits]
    .flatMap(([url, counts]) => (urls?.includes(url) === false ? [] : counts))
    .reduce(addCounts, NO_VISITS);
}

/** The bad requests by which the totals have grown since `before`, oldest first. */
export function batchesOf(
  { answers }: History,
  before: VisitCounts,
  totals: VisitCounts,
  urls?: readonly string[],
): Batch[] {
  const missing = { served: 0, failed: 0, rejected: 0, slow: 0 };
  for (const harm of HARMS) missing[harm] = totals[harm] - before[harm];
  const batches: Batch[] = [];
  for (const visit of answers.items.toReversed()) {
    const harm = resultOf(visit);
    if (harm === 'served' || missing[harm] <= 0 || urls?.includes(visit.url) === false) continue;
    missing[harm]--;
    batches.push({ harm, count: 1, from: visit.at, until: visit.at, cause: visit.cause });
  }
  const until = answers.items[0]?.at ?? 0;
  for (const harm of HARMS)
    if (missing[harm] > 0) batches.push({ harm, count: missing[harm], from: 0, until, cause: undefined });
  return batches.reverse();
}

export function countOf(batches: readonly Batch[], harm: Harm): number {
  return batches.reduce((sum, batch) => sum + (batch.harm === harm ? batch.count : 0), 0);
}

/** Joins the batches of each outage, in the order of their starts. */
export function incidentsOf(batches: readonly Batch[]): Batch[] {
  const incidents: Batch[] = [];
  for (const batch of batches) {
    const index = incidents.findLastIndex(({ harm }) => harm === batch.harm);
    const last = incidents[index];
    if (last?.cause === undefined || batch.from - last.until > INCIDENT_GAP) incidents.push(batch);
    else incidents[index] = { ...batch, count: last.count + batch.count, from: last.from };
  }
  return incidents;
}

/** The number of requests that a dot stands for: the least power of ten for which all dots fit. */
export function unitFor(counts: readonly number[], capacity: number): number {
  const dotsWith = (unit: number): number => counts.reduce((sum, count) => sum + Math.ceil(count / unit), 0);
  let unit = 1;
  while (dotsWith(unit) > Math.max(capacity, HARMS.length)) unit *= 10;
  return unit;
}

/** A dot appears with the first of its requests, so a later request never moves it. */
export function dotsOf(batches: readonly Batch[], unit: number): Batch[] {
  const seen = { failed: 0, rejected: 0, slow: 0 };
  return batches.flatMap((batch) => {
    const before = Math.ceil(seen[batch.harm] / unit);
    seen[batch.harm] += batch.count;
    return Array<Batch>(Math.ceil(seen[batch.harm] / unit) - before).fill(batch);
  });
}
