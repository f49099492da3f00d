// What the pile holds. It reads the history's buckets, which outlive the records of single requests.
import { resultOf } from '../../api/visitors.ts';
import { addCounts, NO_VISITS } from '../../observe/model/fold-traffic.ts';
import { WRITE_BUCKET, type History, type VisitRecord } from '../../observe/model/history.ts';
import { between } from '../../observe/model/ring.ts';
import type { VisitCounts, World } from '../../observe/model/world.ts';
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
}

/** A longer pause between two bad requests separates two incidents. */
const INCIDENT_GAP = 10 * SECOND;

export const visitTotals = ({ visits }: World): VisitCounts => [...visits.values()].reduce(addCounts, NO_VISITS);

/**
 * The bad requests between two totals, oldest first. The totals cut the first and the last bucket, which may also hold requests from
 * before the pile was emptied, or from after the playhead.
 */
export function batchesBetween(buckets: History['visits'], before: VisitCounts, totals: VisitCounts): Batch[] {
  const batches: Batch[] = [];
  const seen = { failed: 0, rejected: 0, slow: 0 };
  for (const [bucket, counts] of buckets) {
    for (const harm of HARMS) {
      const first = Math.max(seen[harm], before[harm]);
      seen[harm] += counts[harm];
      const count = Math.min(seen[harm], totals[harm]) - first;
      const from = bucket * WRITE_BUCKET;
      if (count > 0) batches.push({ harm, count, from, until: from + WRITE_BUCKET - 1 });
    }
  }
  return batches;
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
    if (last === undefined || batch.from - last.until > INCIDENT_GAP) incidents.push(batch);
    else incidents[index] = { ...last, count: last.count + batch.count, until: batch.until };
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

/** The newest request of a batch. Undefined: the history has dropped their records. */
export function requestOf({ answers }: History, { harm, from, until }: Batch): VisitRecord | undefined {
  return between(answers, from, until).findLast((visit) => resultOf(visit) === harm);
}
