import { MILLISECOND, type Micros } from '../../sim/env.ts';
import type { Item } from './episode.ts';

/** A long wait that takes a fixed width. */
export interface Gap {
  readonly from: Micros;
  readonly to: Micros;
  readonly name: string;
}

/** Time runs evenly, except in the gaps. */
export interface TimeAxis {
  readonly from: Micros;
  readonly gaps: readonly Gap[];
  /** Pixels of a microsecond outside the gaps. */
  readonly scale: number;
  x(at: Micros): number;
}

/** A wait is folded if it lasts longer than this many typical messages. */
const FOLDS_AFTER = 10;
const GAP_WIDTH = 110;

function gapsOf(items: readonly Item[], times: readonly Micros[]): Gap[] {
  const flights = items.flatMap((item) =>
    item.kind === 'arrow' && !item.isLost ? [item.until - (item.resent ?? item.at)] : [],
  );
  const typical = flights.sort((a, b) => a - b)[(flights.length - 1) >> 1] ?? MILLISECOND;
  return times.flatMap((to, i) => {
    const from = times[i - 1] ?? to;
    return to - from > FOLDS_AFTER * Math.max(1, typical) ? [{ from, to, name: nameOf(items, from, to) }] : [];
  });
}

function nameOf(items: readonly Item[], from: Micros, to: Micros): string {
  const lasting = items.filter((item) => item.at <= from && item.until >= to).sort((a, b) => a.until - b.until)[0];
  if (lasting?.kind === 'arrow') return lasting.resent === undefined ? 'in flight' : 'stalled';
  if (lasting !== undefined) return 'fsync';
  const next = items.filter((item) => item.at === to);
  return (
    next.find(({ after }) => after !== undefined)?.after ?? (next[0]?.kind === 'fault' ? 'until the fault' : 'waiting')
  );
}

export function timeAxisOf(items: readonly Item[], left: number, right: number): TimeAxis {
  const all = items.flatMap((item) => [
    item.at,
    item.until,
    item.kind === 'arrow' ? (item.resent ?? item.at) : item.at,
  ]);
  const times = [...new Set(all)].sort((a, b) => a - b);
  const [from = 0, to = from] = [times[0], times.at(-1)];
  const gaps = gapsOf(items, times);
  const even = to - from - gaps.reduce((sum, gap) => sum + gap.to - gap.from, 0);
  const width = right - left;
  const gapWidth =
    even === 0 ? width / Math.max(1, gaps.length) : Math.min(GAP_WIDTH, (0.6 * width) / Math.max(1, gaps.length));
  const scale = even === 0 ? 0 : (width - gaps.length * gapWidth) / even;
  const x = (at: Micros): number =>
    gaps.reduce(
      (sum, gap) => {
        const inside = Math.min(Math.max(at, gap.from), gap.to) - gap.from;
        return sum + inside * (gapWidth / (gap.to - gap.from) - scale);
      },
      left + (at - from) * scale,
    );
  return { from, gaps, scale, x };
}

/** `2.5 ms`, `1.0345 s`: exact, because close marks differ only in their last digits. */
export function offsetText(micros: Micros): string {
  return micros >= 1_000_000
    ? `${Number((micros / 1_000_000).toFixed(4))} s`
    : `${Number((micros / 1_000).toFixed(1))} ms`;
}
