import { expect, test } from 'vitest';
import type { Outcome } from '../../course/experiment/play.ts';
import { seedsText } from './seeds-text.ts';

const CALM = {
  visits: 100,
  slowVisits: 0,
  latency: 1,
  leaderless: 0,
  podTimeNotReady: 0,
  wellAfter: 0,
  refusedWrites: 0,
};
const outcome = (failed: number[], mishaps: string[][] = []): Outcome => ({
  ...{ results: failed.map((failedVisits) => ({ ...CALM, failedVisits })), mishaps },
  ...{ duration: 0, until: 80e6, hashes: [], errors: [] },
});
const claim = {
  line: 1,
  text: '',
  left: { factor: 1, of: { variant: 0, score: 'failed' } },
  operator: '>',
  right: { factor: 5 },
} as const;
const EXPERIMENT = {
  score: 'failed',
  actions: [{ label: '', script: [] }],
  conclusions: [{ line: 1, text: '', claims: [claim] }],
} as const;

test('counts the wins, and the conclusion only after all actions', () => {
  const outcomes = [outcome([9, 0]), outcome([9, 1]), outcome([0, 3])];
  expect(seedsText(EXPERIMENT, outcomes, true)).toBe(
    'B did best on 2 of 3 seeds, A on 1 of 3 and the conclusion held on 2 of 3.',
  );
  expect(seedsText(EXPERIMENT, outcomes.slice(0, 2), false)).toBe('B did best on all 2 seeds.');
});

test('names a move that only failed on other seeds', () => {
  const outcomes = [outcome([0, 0], [['one'], []]), outcome([0, 0], [['one'], ['two']])];
  expect(seedsText({ ...EXPERIMENT, actions: [] }, outcomes, false)).toBe(
    'No cluster did best on any of 2 seeds. Each ran until 1:20. “two” could not be repeated on 1 seed, so the ranges may mislead.',
  );
});
