import { describe, expect, it } from 'vitest';
import type { ClassQuestion } from '../../class/protocol.ts';
import type { Input, Recording } from '../../sim/session.ts';
import { canContinue, type ClassRun } from './class-run.ts';
import { rowsOf } from './count-rows.ts';

const start: Recording = {
  format: 'kubarium/2',
  seed: 1,
  topology: { secret: 'a' },
  epoch: 0,
  inputs: [],
  until: 0,
  hash: '',
};
const fault = (at: number, command = 'heal all'): Input => ({ at, kind: 'fault', command });
const runOf = (inputs: Input[], until: number, other: Partial<Recording> = {}): ClassRun => ({
  number: 1,
  start: { ...start, ...other },
  inputs,
  clock: { until, hash: '', speed: 1, running: true },
});

describe('a student at time 10 with one input', () => {
  const position = { source: runOf([fault(5)], 10), scheduled: 1, at: 10 };
  it.each<[string, boolean, ClassRun]>([
    ['the same run', true, runOf([{ command: 'heal all', kind: 'fault', at: 5 }], 10)],
    ['a later state', true, runOf([fault(5), fault(10)], 20)],
    ['an earlier state', false, runOf([fault(5)], 9)],
    ['a run without the input', false, runOf([], 20)],
    ['a run with another input', false, runOf([fault(5, 'heal 1')], 20)],
    ['a run with an input in the past', false, runOf([fault(5), fault(9)], 20)],
    [
      'a worker that was silent in the past',
      false,
      runOf([fault(5), { at: 12, kind: 'worker-lost', worker: 'a', reason: '', since: 9 }], 20),
    ],
    ['another cluster', false, runOf([fault(5)], 20, { topology: { secret: 'b' } })],
  ])('can continue as %s: %s', (_, expected, run) => {
    expect(canContinue(position, run)).toBe(expected);
  });
});

describe('revealed counts', () => {
  const options = ['a', 'b', 'c'].map((id) => ({ id, label: id }));
  const question: ClassQuestion = { id: '', kind: 'choice', text: '', options, many: false, ordered: false };
  const shown = (poll: Omit<Parameters<typeof rowsOf>[0], 'number'>): string[] =>
    rowsOf({ number: 1, ...poll }).map(({ label, count, isFact }) => `${label}: ${count}${isFact ? '!' : ''}`);

  it('show every option of a single choice, and mark the fact', () => {
    expect(shown({ question, counts: [{ answer: ['b'], count: 2 }], fact: ['c'] })).toEqual(['a: 0', 'b: 2', 'c: 0!']);
    const counts = [{ answer: ['a', 'b'], count: 1 }];
    expect(shown({ question: { ...question, many: true }, counts, fact: ['b', 'a'] })).toEqual(['a, b: 1!']);
  });

  it('join many numbers to ranges', () => {
    const when: ClassQuestion = { ...question, kind: 'when' };
    const counts = Array.from({ length: 9 }, (_, i) => ({ answer: 90 - 10 * i, count: 2 }));
    const rows = [
      '10 s to 20 s: 4',
      '30 s to 40 s: 4!',
      '50 s to 1 min: 4',
      '1 min 10 s to 1 min 20 s: 4',
      '1 min 30 s: 2',
    ];
    expect(shown({ question: when, counts, fact: 35 })).toEqual(rows);
    expect(shown({ question: when, counts: [] })).toEqual([]);
  });
});
