import { beforeAll, describe, expect, it } from 'vitest';
import type { Node, Pod } from '../api/types.gen.ts';
import { InvariantChecks } from '../observe/invariants/index.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { readSnapshot } from '../snapshot/read.ts';
import { Cluster, isReady, podsOf, readyNodes } from './cluster.ts';
import { parseTopology, type Topology } from './topology.ts';

const LIGHT = 'is a light node';

async function booted(topology: Partial<Topology>, checks?: InvariantChecks): Promise<Cluster> {
  const cluster = new Cluster({
    topology: { controlPlanes: 1, controlPlaneNodes: false, ...topology },
    onTrace: (events) => checks?.see(events),
  });
  expect(await cluster.boot()).toBe(true);
  await cluster.runFor(5 * SECOND);
  return cluster;
}

const apply = (cluster: Cluster, ...items: readonly object[]): Promise<string> =>
  cluster.type(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}' | kubectl apply -f -`);

const pod = (name: string, spec: object = {}, container: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { nodeName: 'worker-1', containers: [{ name: 'main', image: 'nginx', ...container }], ...spec },
});

it('ends with the same Pods on the same nodes as full nodes, after a power cut and a drain', async () => {
  const placements = async (topology: Partial<Topology>): Promise<string[][]> => {
    const cluster = await booted({ workers: 4, ...topology });
    const placement = (): string[] =>
      podsOf(cluster.view, 'default').map((pod) => {
        const state = pod.metadata.deletionTimestamp ? 'Terminating' : pod.status?.phase;
        return `${pod.metadata.name} ${pod.spec.nodeName} ${state} ${isReady(pod)}`;
      });
    // The add-ons take room on whichever node is Ready first.
    await cluster.type('kubectl -n kube-system delete deployments --all --cascade=foreground');
    await cluster.type('kubectl create deployment web --image=nginx --replicas=0');
    await cluster.type('kubectl set resources deployment/web --requests=cpu=900m');
    const tolerations = [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', tolerationSeconds: 10 }];
    const patch = JSON.stringify({ spec: { template: { spec: { tolerations } } } });
    await cluster.type(`kubectl patch deployment/web -p '${patch}'`);
    await cluster.type('kubectl scale deployment/web --replicas=10 && kubectl rollout status deployment/web');
    cluster.fault('power-off worker-1');
    await cluster.runFor(100 * SECOND);
    const afterCut = placement();
    expect(await cluster.type('kubectl drain worker-2 --ignore-daemonsets --delete-emptydir-data')).toContain(
      'drained',
    );
    await cluster.runFor(30 * SECOND);
    return [afterCut, placement()];
  };
  const light = await placements({ nodes: 'light' });
  expect(light).toEqual(await placements({}));
  for (const state of ['Terminating false', 'Running true', 'Pending false']) expect(light[1]?.join()).toContain(state);
});

it('is rejected without a ready-made cluster', () => {
  expect(() => parseTopology({ nodes: 'light', bare: true })).toThrow('Light nodes need a ready-made cluster');
  expect(() => parseTopology({ nodes: 'light', empty: true })).toThrow('Light nodes need a ready-made cluster');
  expect(() => parseTopology({ nodes: 'thin' })).toThrow('nodes must be full or light: got "thin"');
  expect(parseTopology({ nodes: 'full' })).toEqual(parseTopology({}));
});

it('leaves what was broken in a snapshot as it was, also after a power cut', async () => {
  const allocatable = { cpu: '2', memory: '4Gi', pods: '10' };
  const conditions = (status: string): object[] => [{ type: 'Ready', status }];
  const node = (name: string, ready: string): object => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    status: { allocatable, capacity: allocatable, conditions: conditions(ready) },
  });
  const running = (name: string, ready: string): object => ({
    ...pod(name, { nodeName: 'up' }),
    status: { phase: 'Running', conditions: conditions(ready) },
  });
  const items = [node('up', 'True'), running('good', 'True'), running('bad', 'False')];
  const cluster = await booted(parseTopology(await readSnapshot({ list: JSON.stringify({ kind: 'List', items }) })));
  const state = (): unknown => [readyNodes(cluster.view), podsOf(cluster.view, 'default').map(isReady)];
  await cluster.runFor(15 * SECOND);
  expect(state()).toEqual([['up'], [false, true]]);
  expect(await cluster.type('kubectl get pod good -o yaml')).not.toContain('light://');
  for (const fault of ['power-off up', 'heal all']) {
    cluster.fault(fault);
    await cluster.runFor(5 * SECOND);
  }
  expect(state()).toEqual([['up'], [false, true]]);
});

describe('a light node', () => {
  const checks = new InvariantChecks();
  let cluster: Cluster;
  const get = (name: string): Pod | undefined => cluster.view.get(`/registry/pods/default/${name}`);
  const ready = (): string[] =>
    podsOf(cluster.view, 'default').flatMap((pod) => (isReady(pod) ? pod.metadata.name : []));
  const inUse = (node: string): unknown => cluster.view.get<Node>(`/registry/minions/${node}`)?.status?.volumesInUse;
  beforeAll(async () => {
    cluster = await booted({ workers: 2, nodes: 'light', cloud: true, controlPlaneNodes: true }, checks);
  });

  it('waits for probes, passes readiness gates and rejects a Pod that does not fit', async () => {
    await apply(
      cluster,
      pod('gated', { readinessGates: [{ conditionType: 'example.com/registered' }] }),
      pod('huge', {}, { resources: { requests: { cpu: '100' } } }),
      pod('job', { restartPolicy: 'Never' }),
      pod('probed', {}, { readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 15 } }),
    );
    await cluster.runFor(20 * SECOND);
    expect(ready()).toEqual(['gated', 'job']);
    expect(get('huge')?.status).toMatchObject({ phase: 'Failed', reason: 'OutOfcpu' });
    await cluster.runFor(2 * SECOND);
    expect(ready()).toEqual(['gated', 'job', 'probed']);
  });

  it('says that it is light', async () => {
    expect(await cluster.type('kubectl get node worker-1 -o wide')).toContain('Light node');
    await cluster.type('kubectl label pod gated app=gated && kubectl expose pod gated --port=80 && sleep 2');
    for (const line of [
      'kubectl logs gated',
      'kubectl exec gated -- ls',
      'ssh worker-1 sudo crictl ps',
      'ssh cp-1 curl -s $(kubectl get service gated -o jsonpath={.spec.clusterIP})',
    ])
      expect(await cluster.type(line)).toContain(`worker-1 ${LIGHT}`);
  });

  it('makes its Pods Ready again after a partition, and restarts them only after a power cut', async () => {
    const restarts = (): unknown => get('gated')?.status?.containerStatuses?.[0]?.restartCount;
    cluster.fault('partition worker-1');
    await cluster.runFor(MINUTE);
    expect(ready()).toEqual([]);
    cluster.fault('heal all');
    await cluster.runFor(45 * SECOND);
    await cluster.type('ssh worker-1 sudo systemctl restart kubelet && sleep 3');
    expect([ready(), restarts()]).toEqual([['gated', 'job', 'probed'], 0]);
    cluster.fault('power-off worker-1');
    await cluster.runFor(SECOND);
    cluster.fault('power-on worker-1');
    await cluster.runFor(5 * SECOND);
    expect([ready(), restarts(), get('job')?.status?.phase]).toEqual([['gated'], 1, 'Failed']);
  });

  it('keeps a disk in use until its Pod has stopped', async () => {
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    await apply(
      cluster,
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: claim },
      pod(
        'db',
        { nodeName: '', nodeSelector: { 'kubernetes.io/hostname': 'worker-2' }, volumes },
        { lifecycle: { preStop: { sleep: { seconds: 15 } } } },
      ),
    );
    await cluster.type('kubectl wait --for=condition=Ready pod/db --timeout=60s');
    expect(await cluster.type('kubectl get volumeattachments')).toMatch(/worker-2 +true/);
    await cluster.type('kubectl delete pod db --wait=false && sleep 14');
    expect(inUse('worker-2')).toHaveLength(1);
    await cluster.runFor(15 * SECOND);
    expect([get('db'), inUse('worker-2')]).toEqual([undefined, undefined]);
  });

  it('is what the cloud adds, and ends its Pods when the cloud reclaims it', async () => {
    await cluster.type('cloud machine create spot');
    expect(await cluster.runUntil((view) => readyNodes(view).includes('spot'), 2 * MINUTE)).toBe(true);
    await apply(cluster, pod('guest', { nodeName: 'spot' }));
    await cluster.runFor(5 * SECOND);
    expect(await cluster.type('kubectl logs guest')).toContain(`spot ${LIGHT}`);
    await cluster.type('cloud machine preempt spot && sleep 5');
    expect(get('guest')?.status).toMatchObject({ phase: 'Failed', reason: 'Terminated' });
    expect(checks.violations).toEqual([]);
  });
});
