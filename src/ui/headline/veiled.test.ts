import { expect, it } from 'vitest';
import { Rank } from '../../explain/headline/headline.ts';
import { createModel } from '../stores/trace-store.ts';
import { veiled } from './veiled.ts';

it.each([
  ['calm', 'The diagnosis is hidden.'],
  ['route', 'The diagnosis is hidden.'],
  ['ingress', 'The diagnosis is hidden.'],
  ['rollout', 'Changes are in progress.'],
])('an exercise replaces the headline about %s with "%s"', (topic, says) => {
  const { world, history } = createModel();
  const moment = { world, history, now: 0, epoch: 0, fresh: 0 };
  expect(veiled({ topic, rank: Rank.routine, bad: false, says: '' }, moment, 'exercise').says).toBe(says);
});
