import { DAY, HOUR, MINUTE, SECOND, YEAR } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';

/** `364d`. Models duration.ShortHumanDuration. */
export function shortDuration(time: Micros): string {
  if (time < -SECOND) return '<invalid>';
  if (time < 0) return '0s';
  for (const [unit, size] of [
    ['y', YEAR],
    ['d', DAY],
    ['h', HOUR],
    ['m', MINUTE],
  ] as const)
    if (time >= size) return `${Math.floor(time / size)}${unit}`;
  return `${Math.floor(time / SECOND)}s`;
}
