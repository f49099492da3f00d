import { expect, it } from 'vitest';
import { machinesOf } from '../cluster/machines.ts';
import { parseTopology, topologyJson } from '../cluster/topology.ts';
import { deploymentWith, yamlStream } from './application/manifests.testing.ts';
import { readApplication } from './application/read.ts';
import { newDrillRun } from './cluster.ts';

it('keeps larger workers in a saved run', async () => {
  const files = { 'a.yaml': yamlStream(deploymentWith('shop', { resources: { requests: { cpu: 6 } } })) };
  const saved = topologyJson(newDrillRun(await readApplication({ files }), 1).topology);
  const worker = machinesOf(parseTopology(saved)).hosts.find(({ role }) => role === 'worker');
  expect(JSON.stringify(worker)).toContain('--capacity-cpu=16 --capacity-memory=8Gi');
});
