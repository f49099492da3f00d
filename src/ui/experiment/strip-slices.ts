// The requests of a run over time, in a fixed number of slices at most.
import { addVisits, WRITE_BUCKET, type VisitCount } from '../../observe/model/history.ts';
import type { Span } from '../../observe/selectors/measures.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

export interface Slice extends Span {
  /** Shares of the strip's height. Good requests have the rest. */
  readonly failed: number;
  readonly slow: number;
}

const MAX_SLICES = 120;
/** A single bad request among many must still be visible from the back of a room. */
const LEAST_SHARE = 0.4;
/** Regular visitors leave pauses this long. A longer one is a time without responses, and stays empty. */
const MAX_PAUSE = 2 * SECOND;

export function slicesOf(buckets: ReadonlyMap<number, VisitCount>, { from, until }: Span): Slice[] {
  let width: Micros = SECOND;
  while ((until - from) / width > MAX_SLICES) width *= 2;
  const counts = new Map<number, VisitCount>();
  for (const [bucket, count] of buckets) {
    const at = bucket * WRITE_BUCKET;
    if (at < from || at >= until) continue;
    const index = Math.floor((at - from) / width);
    const before = counts.get(index);
    counts.set(index, before === undefined ? count : addVisits(before, count));
  }
  const sorted = [...counts].sort(([a], [b]) => a - b);
  return sorted.map(([index, { answered, slow, rejected, failed }], i) => {
    const shareOf = (count: number): number => count && Math.max(LEAST_SHARE, count / (answered + failed));
    const [start, next] = [from + index * width, from + (sorted[i + 1]?.[0] ?? Infinity) * width];
    const end = Math.min(next, until) - start - width <= MAX_PAUSE ? next : start + width;
    const bad = Math.min(shareOf(failed + rejected), slow > 0 ? 1 - LEAST_SHARE / 2 : 1);
    return { from: start, until: Math.min(end, until), failed: bad, slow: Math.min(1 - bad, shareOf(slow)) };
  });
}
