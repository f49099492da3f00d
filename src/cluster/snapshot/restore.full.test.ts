import { beforeAll, describe, expect, it } from 'vitest';
import { FIRST_REVISION } from '../../api/protocols/etcd.ts';
import type { Pod } from '../../api/types.gen.ts';
import { Watched } from '../../explain/headline/watched.testing.ts';
import { stepsOf } from '../../explain/why.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { controlPlanesOf } from '../../observe/model/local-cluster.ts';
import { StoryObserver } from '../../observe/story/observer.ts';
import { MINUTE, SECOND, type JsonObject } from '../../sim/env.ts';
import { readSnapshot } from '../../snapshot/read.ts';
import { Cluster, isReady, podsOf, readyNodes } from '../cluster.ts';
import { parseTopology, type Topology } from '../topology.ts';
import { mixedList } from './mixed-list.testing.ts';

let topology: Topology;
beforeAll(async () => void (topology = parseTopology(await readSnapshot({ list: JSON.stringify(mixedList()) }))));

const placeOf = ({ metadata, spec }: Pod): string => `${metadata.name} ${metadata.uid} ${spec.nodeName}`;

describe('a cluster from a snapshot', () => {
  const checks = new InvariantChecks();
  const observer = new StoryObserver();
  const db = (): Pod | undefined => cluster.view.get<Pod>('/registry/pods/shop/db-0');
  const notices = () => observer.story().notices.map(({ text }) => text);
  let watched: Watched;
  let cluster: Cluster;
  beforeAll(async () => {
    watched = new Watched(topology);
    watched.listener = (events) => {
      checks.see(events);
      observer.see(events);
    };
    cluster = watched.cluster;
    expect(await cluster.boot()).toBe(true);
  });

  it('can be drained as soon as it has booted', async () => {
    expect(await cluster.type('kubectl get pdb -n shop --no-headers')).toMatch(/^web +1 +N\/A +1 /);
  });

  it('moves nothing and announces nothing old in 11 minutes', async () => {
    await cluster.runFor(11 * MINUTE);
    const given = topology.snapshot?.objects.filter(({ kind }) => kind === 'Pod') as unknown as Pod[];
    expect(cluster.view.list<Pod>('/registry/pods/').map(placeOf)).toEqual(given.map(placeOf).sort());
    const written = [...cluster.view.objects.values()].filter(
      ({ key, version }) => key.includes('/shop/') && version > 1,
    );
    const others = written.map(({ key }) => key).filter((key) => !key.includes('/shop/pending'));
    expect(others).toEqual(['/registry/poddisruptionbudgets/shop/web']);
    expect(notices()).toEqual([]);
    expect(cluster.view.changedAt('/registry/volumeattachments/')).toBe(FIRST_REVISION);
    expect(await cluster.type('kubectl get pod db-0 -n shop -o wide --no-headers')).toMatch(
      /1\/1 +Running +0 +24h +10\.244\.1\.\d/,
    );
  });

  it('explains objects that have no history, and reports only the Pod that was Pending', () => {
    const [origin] = stepsOf(watched.model.history, '/registry/pods/shop/db-0', undefined, cluster.now);
    expect(origin?.says.does).toBe('It came from the snapshot');
    expect(controlPlanesOf(watched.model.world)).toEqual(['cp-1-managed']);
    expect(watched.text).toMatch(/Pod pending|pending .*Pending/);
  });

  it('gives a disk to another Node of its zone six minutes after its Pod has left a lost Node', async () => {
    cluster.fault('power-off a1.example.com');
    await cluster.runFor(MINUTE);
    await cluster.type('kubectl delete pod db-0 -n shop --force');
    const deletedAt = cluster.now;
    await cluster.runFor(5 * SECOND);
    expect(await cluster.runUntil(() => isReady(db() as Pod), 7 * MINUTE)).toBe(true);
    expect(db()?.spec.nodeName).toBe('a2.example.com');
    expect(cluster.now - deletedAt).toBeGreaterThan(6 * MINUTE);
    expect(notices()).toContain('A disk was detached from a1.example.com and attached to a2.example.com.');
    cluster.fault('heal all');
  });

  it("provisions a StatefulSet's new claim", async () => {
    await cluster.type('kubectl scale statefulset db -n shop --replicas=2');
    const isScaled = (): boolean =>
      podsOf(cluster.view, 'shop').some((pod) => pod.metadata.name === 'db-1' && isReady(pod));
    expect(await cluster.runUntil(isScaled, MINUTE)).toBe(true);
  });

  it("keeps its own control plane apart from the snapshot's names and zones", async () => {
    for (const fault of ['zone-outage Rack_1', 'zone-outage east', 'partition laptop-node']) cluster.fault(fault);
    await cluster.runFor(MINUTE);
    expect([...cluster.view.hostsOff].sort()).toEqual(['a1.example.com', 'a2.example.com', 'cp-1']);
    expect(readyNodes(cluster.view)).not.toContain('laptop-node');
    expect(await cluster.type('etcdctl endpoint health')).toMatch(/^\S*10\.0\.0\.11:2379 is healthy.*\n$/);
    cluster.fault('heal all');
    await cluster.runFor(30 * SECOND);
    expect(readyNodes(cluster.view)).toEqual(expect.arrayContaining(['a1.example.com', 'cp-1', 'laptop-node']));
    expect(checks.violations).toEqual([]);
  });
});

it('registers a machine that has no Node in the snapshot, also with three control planes', async () => {
  const spare = { name: 'spare', zone: 'east', labels: { gpu: 'yes' }, taints: [], allocatable: { pods: '10' } };
  const machines = [...(topology.machines ?? []), spare];
  const cluster = new Cluster({
    topology: parseTopology({ ...topology, machines, controlPlanes: 3 } as unknown as JsonObject),
  });
  expect(await cluster.boot()).toBe(true);
  await cluster.runFor(15 * SECOND);
  const onSpare = podsOf(cluster.view, 'shop').filter((pod) => pod.spec.nodeName === 'spare' && isReady(pod));
  expect(onSpare.map(({ metadata }) => metadata.labels?.['app'])).toEqual(['agent', 'pending']);
});

it.each([
  [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' }, spec: { containers: 7 } }, 'cannot unmarshal number'],
  [{ apiVersion: 'v9', kind: 'Pod', metadata: { name: 'x' } }, 'v9 has no such kind'],
])('names an object of an edited link that it cannot restore', (object, message) => {
  const snapshot = { objects: [object], hasBudgets: true, notes: [] };
  expect(() => new Cluster({ topology: { ...topology, snapshot } })).toThrow(
    new RegExp(`Pod x can't be restored: .*${message}`),
  );
});
