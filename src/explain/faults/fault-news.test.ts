import { expect, test } from 'vitest';
import { Watched } from '../headline/watched.testing.ts';
import { newsAt } from './fault-news.ts';

test('healing two overlapping faults at once reports none of them as still active', async () => {
  const run = await Watched.boot({ controlPlanes: 1, workers: 1 });
  const { history, world } = run.model;
  for (const command of ['partition worker-1', 'partition cp-1', 'heal all']) {
    run.cluster.fault(command);
    await run.cluster.runFor(1_000);
  }
  const at = history.faults.items[0]?.until ?? 0;
  expect(newsAt(history, world, at)).toBe('2 faults were healed. Everything is healed.');
});
