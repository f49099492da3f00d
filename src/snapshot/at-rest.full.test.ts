import { expect, it } from 'vitest';
import { Cluster } from '../cluster/cluster.ts';
import { parseTopology } from '../cluster/topology.ts';
import { MINUTE } from '../lib/time.ts';
import { AWKWARD_CLUSTER, listOf } from './dump.testing.ts';
import { readSnapshot } from './read.ts';

it('moves nothing without a fault, and replaces the Pods that a drain evicts', async () => {
  const cluster = new Cluster({ topology: parseTopology(await readSnapshot({ dump: listOf(...AWKWARD_CLUSTER) })) });
  const pods = async (columns: string): Promise<string[]> => {
    const text = await cluster.type(`kubectl get pods -n shop --no-headers -o 'custom-columns=${columns}'`);
    return text
      .trim()
      .split(/\s*\n/)
      .map((line) => line.replace(/ +/g, ' '));
  };
  await cluster.runFor(2 * MINUTE);
  expect(await pods('A:.metadata.name,B:.spec.nodeName')).toEqual([
    ...['agent-a a', 'agent-b b', 'argo-1-x b', 'db-0 b', 'etcd-a a', 'kafka-0 a', 'lost-9-x b', 'report-1-x a'],
    ...['web-b2-x a', 'web-b2-y b', 'web-c3-z a'],
  ]);
  expect(await cluster.type('kubectl get events -n shop')).toContain('No resources found');

  expect(await cluster.type('kubectl drain a --ignore-daemonsets --timeout 60s')).toContain('node/a drained');
  const replaced = await pods('A:.metadata.labels.app,B:.spec.nodeName,C:.spec.priority,D:.spec.containers[*].name');
  expect(new Set(replaced.filter((line) => line.startsWith('web')))).toEqual(new Set(['web b 900 app,injected']));
  expect(replaced.filter((line) => line.startsWith('web')).length).toBeGreaterThan(1);
});

it("finishes its boot with a budget whose Pods the disruption controller can't count", async () => {
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'agents', namespace: 'shop' },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'agent' } } },
  };
  const topology = parseTopology(await readSnapshot({ dump: listOf(...AWKWARD_CLUSTER, budget) }));
  const cluster = new Cluster({ topology });
  expect(await cluster.boot(MINUTE)).toBe(true);
  expect(await cluster.type('kubectl get pdb agents -n shop -o yaml')).toContain('reason: SyncFailed');
});
