import { expect, it } from 'vitest';
import { createStore } from 'zustand';
import { SECOND } from '../../sim/env.ts';
import { workOf } from './lesson-run.ts';

it.each([
  [31, 31, false],
  [600, 35, false],
  [600, 450, true],
])('saves a run of %i s beyond its last result, while the picture lags behind', (length, saved, isLadder) => {
  const recording = { inputs: [{ at: 20 * SECOND }], until: length * SECOND };
  const trace = createStore(() => ({ live: { status: { now: 15 * SECOND } } }));
  const judged = {
    run: { work: { recording: () => recording }, trace },
    judge: { lesson: { steps: [{}, { goal: { isLadder } }] }, results: [{ doneAt: 30 * SECOND }] },
  };
  expect(workOf(judged, { at: 10 * SECOND })).toMatchObject({ inputs: recording.inputs, until: saved * SECOND });
});
