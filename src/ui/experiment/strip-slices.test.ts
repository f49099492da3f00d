import { expect, test } from 'vitest';
import { WRITE_BUCKET, type VisitCount } from '../../observe/model/history.ts';
import { SECOND } from '../../sim/env.ts';
import { slicesOf } from './strip-slices.ts';

/** The slices of the first `until` seconds, as [from, until, failed, slow]. */
function slices(seconds: Record<number, Partial<VisitCount>>, until: number, from = 0): number[][] {
  const buckets = Object.entries(seconds).map(
    ([at, count]) =>
      [(+at * SECOND) / WRITE_BUCKET, { answered: 0, slow: 0, rejected: 0, failed: 0, ...count }] as const,
  );
  const all = slicesOf(new Map(buckets), { from: from * SECOND, until: until * SECOND });
  return all.map((slice) => [slice.from / SECOND, slice.until / SECOND, slice.failed, slice.slow]);
}

test('one failure among many requests is visible, and the requests of the setup are not', () => {
  expect(slices({ 0: { failed: 9 }, 1: { answered: 99, failed: 1 }, 2: { answered: 2, slow: 2 } }, 3, 1)).toEqual([
    [1, 2, 0.4, 0],
    [2, 3, 0, 1],
  ]);
});

test('the pause between regular requests is filled, but a time without responses stays empty', () => {
  expect(slices({ 0: { answered: 1 }, 2: { answered: 1 }, 12: { failed: 1 } }, 20)).toEqual([
    [0, 2, 0, 0],
    [2, 3, 0, 0],
    [12, 13, 1, 0],
  ]);
});

test('a long run has wider slices', () => {
  const hour = Object.fromEntries(Array.from({ length: 3_600 }, (_, at) => [at, { answered: 1 }]));
  expect(slices(hour, 3_600).length).toBeLessThanOrEqual(120);
});
