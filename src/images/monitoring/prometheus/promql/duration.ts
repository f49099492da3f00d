import { DAY, HOUR, MILLISECOND, MINUTE, SECOND, YEAR } from '../../../../lib/time.ts';
import type { Micros } from '../../../../sim/env.ts';

const UNITS: Readonly<Record<string, Micros>> = {
  ms: MILLISECOND,
  s: SECOND,
  m: MINUTE,
  h: HOUR,
  d: DAY,
  w: 7 * DAY,
  y: YEAR,
};

/** `1h30m` in microseconds. Undefined for other texts. */
export function promDuration(text: string): Micros | undefined {
  if (text === '0') return 0;
  if (!/^(?:\d+(?:ms|[smhdwy]))+$/.test(text)) return undefined;
  return [...text.matchAll(/(\d+)(ms|[smhdwy])/g)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (UNITS[unit] ?? 0),
    0,
  );
}
