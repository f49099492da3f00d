import { expect, test } from 'vitest';
import { Cluster } from '../../../cluster/cluster.ts';
import { RunObserver } from '../../../observe/model/observer.ts';
import { inputsWithout } from '../../../proof/actions.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Input } from '../../../sim/session.ts';
import { skippedFaults } from './skipped-faults.ts';

/** A resize and the monkey's own faults use no number. */
const LATER = ['monkey control-plane only duplicate', 'loss 1% worker-1 for 1m', 'resize 5 2%'];

function observed(inputs: readonly Input[]) {
  const observer = new RunObserver();
  const topology = { controlPlanes: 1, workers: 1, controlPlaneNodes: false, cloud: true };
  const cluster = new Cluster({ topology, inputs, onTrace: (events) => events.forEach((one) => observer.see(one)) });
  return { cluster, skipped: () => skippedFaults('B', cluster.kernel.inputs, observer.history, cluster.now) };
}

test('a branch without a machine names the fault that it had to skip', async () => {
  const { cluster, skipped } = observed([]);
  await cluster.boot();
  await cluster.runFor(5 * SECOND);
  expect(await cluster.type('cloud machine create')).toContain('worker-2');
  const creation = [...cluster.kernel.inputs.keys()];
  await cluster.runUntilTime(60 * SECOND);
  for (const fault of ['latency 5ms cp-1', 'heal 1', 'power-off worker-2', 'pause worker-1', ...LATER]) {
    cluster.fault(fault);
    await cluster.runFor(SECOND);
  }
  expect(skipped()).toBe('');
  const branch = observed(inputsWithout(cluster.kernel.inputs, creation));
  await branch.cluster.runUntilTime(cluster.now);
  expect(branch.skipped()).toMatch(/^B skipped “power-off worker-2” at 1:02: the target does not exist/);
}, 60_000);
