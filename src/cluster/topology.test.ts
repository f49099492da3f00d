import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Cluster, readyNodes } from './cluster.ts';
import { machinesOf } from './machines.ts';
import { defaultTopology, parseTopology, topologyJson } from './topology.ts';

const MACHINE = { name: 'cp-1', labels: {}, taints: [], allocatable: {} };
const SNAPSHOT = { objects: [], hasBudgets: true, notes: [] };

describe('the topology in a recording or link', () => {
  test('has defaults and is read as it was written', () => {
    expect(parseTopology({})).toEqual(defaultTopology);
    const external = parseTopology({ etcd: 'external', etcdMembers: 5, controlPlanes: 1 });
    expect(parseTopology(topologyJson(external))).toEqual(external);
    const described = parseTopology({ machines: [MACHINE], snapshot: SNAPSHOT, workers: 9, cloud: true });
    expect(described).toMatchObject({ workers: 1, nodes: 'light', controlPlaneNodes: false, cloud: false });
    expect(parseTopology(topologyJson(described))).toEqual(described);
  });
  test.each([
    [{ etcd: 'elsewhere' }, 'etcd must be stacked or external: got "elsewhere"'],
    [{ bare: true, etcd: 'external' }, "External etcd isn't simulated on bare machines"],
    [{ bare: true, controlPlaneNodes: false }, 'Bare machines need controlPlaneNodes'],
    [{ etcdMembers: 2 }, 'etcdMembers must be one of 1, 3, 5: got 2'],
    [{ workerPrefix: 'etcd-' }, 'workerPrefix "etcd-" names other machines'],
    [{ snapshot: SNAPSHOT }, 'machines must be a list'],
    [{ machines: [{ ...MACHINE, name: 'a/b' }] }, 'each needs a Node name'],
    [{ machines: [{ ...MACHINE, zone: 'a b' }] }, 'each needs a Node name'],
    [{ machines: [{ ...MACHINE, taints: [{ key: 'gpu' }] }] }, 'each needs a Node name'],
    [{ machines: [MACHINE, MACHINE] }, 'another machine is already named cp-1'],
    [{ machines: [{ ...MACHINE, name: 'cloud' }] }, 'another machine is already named cloud'],
    [{ machines: [], snapshot: { ...SNAPSHOT, objects: [{ kind: 'Pod' }] } }, 'snapshot needs named objects'],
    [{ machines: [], bare: true }, 'cannot be bare or empty'],
    [{ controlPlanes: 4 }, 'controlPlanes must be one of 1, 3, 5, 7: got 4'],
  ])('%j is rejected', (value, message) => {
    expect(() => parseTopology(value)).toThrow(message);
  });
});

test('gives all machines of the largest external cluster different names and addresses', () => {
  const { hosts } = machinesOf(parseTopology({ etcd: 'external', etcdMembers: 5, controlPlanes: 7, door: true }));
  expect(new Set(hosts.map(({ name }) => name)).size).toBe(hosts.length);
  expect(new Set(hosts.map(({ ip }) => ip)).size).toBe(hosts.length);
});

test(
  'with external etcd survives the loss of an etcd machine, whose service restarts',
  async () => {
    const topology = { controlPlanes: 1, workers: 1, etcd: 'external', etcdMembers: 3 } as const;
    const cluster = new Cluster({ topology });
    expect(await cluster.boot()).toBe(true);
    await cluster.runFor(5 * SECOND);
    expect(readyNodes(cluster.view)).toEqual(['cp-1', 'worker-1']);
    expect(await cluster.type('kubectl get nodes -o name')).toBe('node/cp-1\nnode/worker-1\n');
    expect(await cluster.type('kubectl get pods -n kube-system -o name')).not.toContain('etcd');
    expect((await cluster.type('etcdctl member list')).match(/etcd-\d/g)).toEqual(expect.arrayContaining(['etcd-1']));

    const leader = cluster.view.leader ?? '';
    expect(leader).toMatch(/^etcd-/);
    cluster.fault(`power-off ${leader}`);
    await cluster.runFor(10 * SECOND);
    expect(await cluster.type('kubectl create configmap after --from-literal=a=b')).toBe('configmap/after created\n');
    cluster.fault(`power-on ${leader}`);
    cluster.fault('kill etcd-1/etcd');
    await cluster.runFor(10 * SECOND);
    const status = await cluster.type('etcdctl endpoint status');
    expect(status).toMatch(/10\.0\.0\.4.*\n.*10\.0\.0\.5.*\n.*10\.0\.0\.6/);
  },
  MINUTE,
);
