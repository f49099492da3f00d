import { expect, it } from 'vitest';
import { BareMachines, type Difference } from './replay.testing.ts';

const DIFFERENCES: readonly Difference[] = [];

it('behaves like a real cluster that grows one component at a time', async () => {
  const machines = new BareMachines({ workers: 1 });
  expect(await machines.replay('09-partial-cluster.txt', DIFFERENCES)).toBe('');
}, 300_000);
