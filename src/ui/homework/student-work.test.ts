import { expect, it } from 'vitest';
import { mergedWork, withoutOutdated } from './student-work.ts';

const work = (stepsDone, more = {}) => ({
  ...{ lessonHash: 'a', recording: { until: stepsDone }, guesses: [], hints: {}, shown: [] },
  ...{ place: { steps: 2, stepsDone }, ...more },
});

it('adds up the help of all attempts, and keeps the first guess', () => {
  const first = work(1, {
    hints: { 0: 2 },
    shown: [0],
    guesses: [
      ['a', 1],
      ['b', null],
    ],
  });
  const second = work(0, {
    hints: { 0: 1, 1: 1 },
    guesses: [
      ['a', 2],
      ['b', 3],
    ],
  });
  expect(mergedWork(first, second)).toEqual(
    work(0, {
      hints: { 0: 2, 1: 1 },
      shown: [0],
      guesses: [
        ['a', 1],
        ['b', 3],
      ],
    }),
  );
});

it('keeps a solved lesson when the student plays it again', () => {
  expect(mergedWork(work(2), work(0, { shown: [0] }))).toEqual(work(2));
  expect(mergedWork(work(2), work(2, { shown: [0], guesses: [['a', 1]] }))).toEqual(work(2, { guesses: [['a', 1]] }));
  expect(mergedWork(work(2), null)).toEqual(work(2));
});

it('takes from a file only the works that have come at least as far as the stored ones', () => {
  const stored = { works: [work(1), work(1, { recording: { until: 9 } }), work(0), null] };
  const opened = { works: [work(0), work(1), work(1), work(0)] };
  expect(withoutOutdated(opened, stored).works).toEqual([null, null, work(1), work(0)]);
});
