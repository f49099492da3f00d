import { expect, it } from 'vitest';
import { programs } from '../../cluster/programs.ts';
import { must } from '../../lib/assert.ts';
import { replayRecording } from '../../recording/replay.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import { readSnapshot } from '../../snapshot/read.ts';
import { SMALL_DUMP } from './cluster.testing.ts';
import { runTrial } from './job.ts';
import type { TrialFailure } from './result.ts';

const topology = await readSnapshot({ 'dump.json': SMALL_DUMP });
const tryFault = (failure: TrialFailure, target: string) =>
  runTrial({ failure, target, topology: JSON.stringify(topology), seed: 1 });

it.each([
  ['drain', 'spare', 'passed', 'No workload went down.'],
  ['drain', 'guarded', 'failed', 'PodDisruptionBudget shop/ledger blocks the drain'],
  ['drain', 'bare', 'failed', "kubectl won't drain bare without --force, because shop/debug has no controller."],
  ['drain', 'operated', 'not-judged', 'whether shop/kafka would recover'],
  ['machine', 'single', 'warning', 'solo was down for a while'],
  ['zone', 'east-1', 'failed', 'debug is down'],
] as const)('judges %s %s as %s', async (failure, target, status, outcome) => {
  expect(await tryFault(failure, target)).toMatchObject({ status, outcome: expect.stringContaining(outcome) });
});

it('records a run that replays with the shared topology', async () => {
  const { run } = await tryFault('drain', 'single');
  const replayed = await replayRecording({ ...must(run), topology }, createInThread(programs));
  expect(replayed.hash).toBe(run?.hash);
});
