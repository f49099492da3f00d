import { expect, test } from 'vitest';
import type { Measures } from '../../observe/selectors/measures.ts';
import { SECOND } from '../../sim/env.ts';
import type { Claim, Score } from './experiment.ts';
import { holds, rangeOf, scoreOf, verdictOf, type Results } from './score.ts';

const run = (measures: Partial<Measures> = {}): Measures => ({
  ...{ visits: 180, failedVisits: 0, slowVisits: 0, latency: 20_000 },
  ...{ leaderless: 0, podTimeNotReady: 0, wellAfter: 0, refusedWrites: 0, ...measures },
});
const failing = (...counts: number[]): Results => counts.map((failedVisits) => run({ failedVisits }));
const IDLE = run({ visits: 0, latency: undefined });

test.each<[Score, Results, number[], string]>([
  ['failed', failing(42, 3, 0), [2], 'Only C lost no requests.'],
  ['failed', failing(1442, 323, 25), [2], 'C lost the fewest requests: 25, against 1,442 and 323.'],
  ['failed', failing(0, 0), [0, 1], 'A and B lost no requests.'],
  ['failed', failing(100, 104), [0, 1], 'A and B had about the same result: 100 and 104.'],
  ['failed', [run({ slowVisits: 4 }), run()], [1], 'A and B lost no requests, but only B had no slow ones.'],
  ['failed', [IDLE, IDLE], [], 'A and B had no requests, so there is nothing to compare.'],
  ['failed', [IDLE, ...failing(1, 5)], [1], 'B lost the fewest requests: 1, against 5. A had no requests.'],
  ['failed', [run(), undefined], [], 'B could not be set up, so there is nothing to compare.'],
  [
    'slow',
    [run({ slowVisits: 9 }), run({ failedVisits: 180 })],
    [0],
    'A had the fewest slow or failed requests: 9, against 180.',
  ],
  ['latency', [run(), run({ latency: Infinity })], [0], 'A had the lowest p95 latency: 20 ms.'],
  ['recovery', [run({ wellAfter: undefined }), run({ wellAfter: 12 * SECOND })], [1], 'B recovered first: 12 s.'],
])('the verdict on %s: %#', (score, results, winners, text) => {
  expect(verdictOf({ score }, results, true)).toEqual({ winners, text });
});

test('a verdict during an action says that it may change', () => {
  expect(verdictOf({ score: 'failed' }, failing(42, 3, 0), false).text).toBe('Only C has lost no requests so far.');
});

test('a figure has its caption, and a range covers the seeds that have one', () => {
  expect(scoreOf('failed', run({ failedVisits: 42 }))).toEqual({ value: 42, figure: '42', caption: 'of 180 failed' });
  expect(rangeOf('failed', 0, [failing(44), [undefined], failing(0), [IDLE]])).toBe('0 to 44');
});

test('a claim needs evidence', () => {
  const left = { factor: 1, of: { variant: 0, score: 'failed' } } as const;
  const claims: Claim[] = [{ line: 1, text: '', left, operator: '==', right: { factor: 0 } }];
  const results = [run(), IDLE, undefined].map((measures) => holds({ line: 1, text: '', claims }, [measures]));
  expect(results).toEqual([true, false, false]);
});
