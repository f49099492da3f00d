import { expect, test } from 'vitest';
import { terminalInput } from '../../course/experiment/lane.ts';
import type { Move } from '../../course/experiment/play.ts';
import { experimentOf } from '../../course/experiment/source.ts';
import type { Measures } from '../../observe/selectors/measures.ts';
import { conclusionText, predictionText, winnersAmong } from './outcome.ts';

const text = `---
kind: experiment
title: Which?
---
~~~variant One
# one
~~~
~~~variant Two
# two
~~~
~~~action Go
run 1s
~~~
~~~conclusion
Two is better.
if A.failed > B.failed
~~~
`;
const EXPERIMENT = experimentOf({ kind: 'file', text });
const ACTION: Move = { kind: 'action', index: 0, after: 0 };
const FAULT: Move = { kind: 'input', input: { kind: 'fault', command: 'power-off worker-1' }, after: 1 };
const OPEN_TERMINAL: Move = { kind: 'input', input: terminalInput({ session: 2, kind: 'open' }), after: 1 };

const failing = (...counts: number[]): Measures[] =>
  counts.map((failedVisits) => ({
    ...{ visits: 100, failedVisits, slowVisits: 0, latency: 0 },
    ...{ leaderless: 0, podTimeNotReady: 0, wellAfter: 0, refusedWrites: 0 },
  }));

test.each([
  [[ACTION, OPEN_TERMINAL], failing(5, 0), 'Two is better.'],
  [[ACTION], failing(0, 5), "These runs don't bear out the author's conclusion."],
  [[ACTION, FAULT], failing(5, 0), 'Two is better. Your own actions count in these figures too.'],
  [
    [ACTION, ACTION],
    failing(0, 0),
    "These runs don't bear out the author's conclusion, perhaps because of your own actions.",
  ],
])('the conclusion depends on the results and on the moves: %#', (moves, results, expected) => {
  expect(conclusionText(EXPERIMENT, moves, results)).toBe(expected);
});

test.each([
  [1, undefined, 'You predicted B.'],
  [1, [1, 2], 'You predicted B, and you were right.'],
  [0, [1, 2], 'You predicted A, but B and C did better.'],
  [0, [], 'You predicted A, but there was no clear difference.'],
  ['same', [], 'You predicted no difference, and you were right.'],
] as const)('the prediction %s with the winners %s', (guess, winners, expected) => {
  expect(predictionText(guess, winners)).toBe(expected);
});

test('a tie has no winner, also when the third variant could not be set up', () => {
  expect(winnersAmong([0, 1], [...failing(0, 0), undefined])).toEqual([]);
  expect(winnersAmong([0, 1], failing(0, 0, 9))).toEqual([0, 1]);
});
