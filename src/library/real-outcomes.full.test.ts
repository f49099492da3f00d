// Each case was recorded on Kubernetes 1.34: a snapshot, a fault, and the state of every Pod afterwards.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { isPodReady } from '../api/pods.ts';
import type { Pod } from '../api/types.gen.ts';
import { drainCommand } from '../contracts/drain-command.ts';
import { createCluster } from './index.ts';

interface Case {
  readonly snapshot: object;
  readonly fault: 'power-off' | 'drain';
  readonly node: string;
  readonly drained?: boolean;
  readonly pods: readonly string[];
}

const file = readFileSync(new URL('./fixtures/real-outcomes.json.gz', import.meta.url));
const cases = JSON.parse(gunzipSync(file).toString()) as Case[];

function stateOf(pod: Pod): string {
  if (pod.metadata.deletionTimestamp !== undefined) return 'Terminating';
  if (pod.spec.nodeName === undefined) return 'Pending';
  return isPodReady(pod) ? 'Ready' : 'NotReady';
}

it.each(cases)('case %#, $fault of $node, ends as on a real cluster @sweep', async (real) => {
  const cluster = await createCluster({ snapshot: real.snapshot });
  if (real.fault === 'drain') {
    const output = await cluster.type(`${drainCommand(real.node)} --timeout=70s`);
    expect(output.includes(`node/${real.node} drained`)).toBe(real.drained);
  } else await cluster.fault(`power-off ${real.node}`);
  await cluster.runFor('180s');
  const { items } = JSON.parse(await cluster.type('kubectl get pods -A -o json')) as { items: Pod[] };
  await cluster.stop();
  expect(items.map((pod) => `${pod.metadata.labels?.['app']} ${stateOf(pod)}`).sort()).toEqual(real.pods);
});
