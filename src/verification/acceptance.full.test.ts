import { beforeAll, describe, expect, it } from 'vitest';
import type { Deployment } from '../api/types.gen.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Cluster, holderOf, isReady, podsOf, readyNodes } from '../cluster/cluster.ts';
import { InvariantChecks } from '../observe/invariants/index.ts';

/** The main paths of a user on one cluster in this thread. The invariants check every record. */
const web = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 6
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports:
        - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  selector: {app: web}
  ports:
  - port: 80
    nodePort: 30080
`;

function start(seed: number): { cluster: Cluster; checks: InvariantChecks } {
  const checks = new InvariantChecks();
  return { cluster: new Cluster({ seed, onTrace: (events) => checks.see(events) }), checks };
}

async function withWeb(seed: number): Promise<{ cluster: Cluster; checks: InvariantChecks }> {
  const started = start(seed);
  const { cluster } = started;
  expect(await cluster.boot()).toBe(true);
  await cluster.save('web.yaml', web);
  expect(await cluster.type('kubectl apply -f web.yaml')).toBe('deployment.apps/web created\nservice/web created\n');
  expect(await cluster.runUntil((view) => podsOf(view, 'default').filter(isReady).length === 6, MINUTE)).toBe(true);
  await cluster.runFor(5 * SECOND);
  return started;
}

const runs = (cluster: Cluster, machine: string, program: string) =>
  [...cluster.view.processes].some(([process, what]) => process.startsWith(`${machine}/`) && what === program);

describe('the boot of a highly available cluster', () => {
  it.each([1, 2, 3])(
    'keeps three API servers behind the load balancer during the boot (seed %i) @sweep',
    async (seed) => {
      const down: string[] = [];
      const cluster = new Cluster({
        seed,
        onTrace(events) {
          for (const event of events)
            if (event.kind === 'note' && event.note.type === 'balancer.backend' && !event.note.healthy)
              down.push(event.note.backend);
        },
      });
      await cluster.runFor(20 * SECOND);
      expect(down).toEqual([]);
    },
  );

  it('repeats the same run for the same seed only, whether or not it is observed', async () => {
    const [first, same, other] = [start(5).cluster, new Cluster({ seed: 5 }), start(6).cluster];
    same.kernel.world.trace.observed = false;
    for (const cluster of [first, same, other]) await cluster.runFor(SECOND);
    expect(other.hash()).not.toBe(first.hash());
    for (const cluster of [first, same]) await cluster.runUntilTime(20 * SECOND);
    expect(same.hash()).toBe(first.hash());
  });
});

describe('a highly available cluster with an application', () => {
  let cluster: Cluster;
  let checks: InvariantChecks;
  beforeAll(async () => {
    ({ cluster, checks } = await withWeb(2));
  });

  it('has six Ready nodes, the mirror pods of the control plane, and kube-proxy on every node', () => {
    expect(readyNodes(cluster.view)).toEqual(['cp-1', 'cp-2', 'cp-3', 'worker-1', 'worker-2', 'worker-3']);
    const pods = podsOf(cluster.view, 'kube-system');
    const mirrors = pods.map((pod) => pod.metadata.name);
    for (const component of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
      for (const machine of ['cp-1', 'cp-2', 'cp-3']) expect(mirrors).toContain(`${component}-${machine}`);
    const proxies = pods.filter((pod) => pod.metadata.labels?.['k8s-app'] === 'kube-proxy').filter(isReady);
    expect(proxies.map((pod) => pod.spec.nodeName).sort()).toEqual(readyNodes(cluster.view));
    expect(checks.violations).toEqual([]);
  });

  it('spreads the pods over the workers, and a NodePort reaches several of them', async () => {
    const nodes = new Set(podsOf(cluster.view, 'default').map((pod) => pod.spec.nodeName));
    expect([...nodes].sort()).toEqual(['worker-1', 'worker-2', 'worker-3']);
    const answers = [];
    for (let i = 0; i < 6; i++) answers.push(await cluster.visit('http://10.0.0.21:30080/'));
    expect(answers.map((answer) => answer?.status)).toEqual(Array(6).fill(200));
    expect(answers[0]?.body).toContain('Welcome to nginx!');
    const logs = await cluster.type('kubectl logs -l app=web --prefix');
    expect(logs.split('\n').filter((line) => line.includes('"GET / HTTP/1.1" 200')).length).toBeGreaterThanOrEqual(6);
    const serving = new Set(logs.split('\n').flatMap((line) => (line.includes('"GET / ') ? [line.split(' ')[0]] : [])));
    expect(serving.size).toBeGreaterThan(1);
  });

  it('stops a rolling update to a broken image where upstream does, and rollout undo repairs it', async () => {
    expect(await cluster.type('kubectl set image deployment/web nginx=nginx:no-such-tag')).toBe(
      'deployment.apps/web image updated\n',
    );
    await cluster.runFor(30 * SECOND);
    const ready = podsOf(cluster.view, 'default').filter(isReady);
    // maxUnavailable 25 % of 6 rounds down to 1, and maxSurge 25 % rounds up to 2. So five old pods stay and three new ones cannot start.
    expect(ready.length).toBe(5);
    const waiting = podsOf(cluster.view, 'default').filter((pod) => !isReady(pod));
    expect(waiting.length).toBe(3);
    expect(['ImagePullBackOff', 'ErrImagePull']).toContain(
      waiting[0]?.status?.containerStatuses?.[0]?.state?.waiting?.reason,
    );
    expect(await cluster.type('kubectl rollout undo deployment/web')).toBe('deployment.apps/web rolled back\n');
    expect(
      await cluster.runUntil(
        (view) =>
          view.get<Deployment>('/registry/deployments/default/web')?.status?.availableReplicas === 6 &&
          podsOf(view, 'default').length === 6,
        2 * MINUTE,
      ),
    ).toBe(true);
    expect(checks.violations).toEqual([]);
  });

  it('loses its NodePort on a node with a flushed nat table until kube-proxy syncs it', async () => {
    expect((await cluster.visit('http://10.0.0.23:30080/'))?.status).toBe(200);
    await cluster.type('ssh worker-3 iptables -t nat -F');
    expect((await cluster.visit('http://10.0.0.23:30080/'))?.status).toBeUndefined();
    expect((await cluster.visit('http://10.0.0.21:30080/'))?.status).toBe(200);
    cluster.fault('kill worker-3/kube-proxy');
    await cluster.runFor(15 * SECOND);
    expect((await cluster.visit('http://10.0.0.23:30080/'))?.status).toBe(200);
  });

  it('survives the loss of the machine with all leaders', async () => {
    const leader = cluster.view.leader ?? '';
    for (const lease of ['kube-scheduler', 'kube-controller-manager']) {
      for (let tries = 0; tries < 6 && holderOf(cluster.view, lease) !== leader; tries++) {
        const holder = holderOf(cluster.view, lease) ?? '';
        cluster.fault(`kill ${holder}/${lease}`);
        await cluster.runUntil((view) => holderOf(view, lease) !== holder, 25 * SECOND);
      }
    }
    const term = cluster.view.members.get(leader)?.term ?? 0;
    const off = cluster.now;
    cluster.fault(`power-off ${leader}`);
    expect(
      await cluster.runUntil(
        (view) =>
          [...view.members].some(([name, member]) => name !== leader && member.role === 'leader' && member.term > term),
        10 * SECOND,
      ),
    ).toBe(true);
    expect(cluster.now - off).toBeLessThan(4 * SECOND);
    expect(await cluster.type('kubectl get nodes -o name')).toContain('node/worker-1');
    await cluster.runFor(40 * SECOND);
    expect(holderOf(cluster.view, 'kube-scheduler')).not.toBe(leader);
    expect(holderOf(cluster.view, 'kube-controller-manager')).not.toBe(leader);
    expect(await cluster.type('kubectl scale deployment web --replicas=8')).toBe('deployment.apps/web scaled\n');
    expect(await cluster.runUntil((view) => podsOf(view, 'default').filter(isReady).length === 8, MINUTE)).toBe(true);
    cluster.fault(`power-on ${leader}`);
    expect(await cluster.runUntil((view) => readyNodes(view).length === 6, 2 * MINUTE)).toBe(true);
    expect(checks.violations).toEqual([]);
  });
});

describe('the control plane', () => {
  it('without a quorum refuses writes while pods keep serving, and recovers afterwards @sweep', async () => {
    const { cluster, checks } = await withWeb(4);
    const acknowledged = await cluster.type('kubectl create configmap before --from-literal=a=1');
    expect(acknowledged).toBe('configmap/before created\n');
    cluster.fault('partition cp-1');
    cluster.fault('partition cp-2');
    await cluster.runFor(5 * SECOND);
    const refused = await cluster.type('kubectl create configmap during --from-literal=a=1', 3 * MINUTE);
    expect(refused).toMatch(
      /etcdserver: (request timed out|no leader|leader changed)|Timeout: request did not complete|Unable to connect|i\/o timeout|context deadline exceeded|ServiceUnavailable|connection refused|EOF/,
    );
    expect((await cluster.visit('http://10.0.0.21:30080/'))?.status).toBe(200);
    cluster.fault('heal all');
    expect(
      await cluster.runUntil(
        (view) => readyNodes(view).length === 6 && podsOf(view, 'default').filter(isReady).length === 6,
        5 * MINUTE,
      ),
    ).toBe(true);
    await cluster.runFor(20 * SECOND);
    expect(await cluster.type('kubectl get configmap before -o name')).toBe('configmap/before\n');
    expect(checks.violations).toEqual([]);
  });

  it('behaves as the real one with a killed API server, a killed load balancer, a slow disk and a one-way cut @sweep', async () => {
    const { cluster, checks } = await withWeb(5);
    cluster.fault('kill cp-2/kube-apiserver');
    expect(await cluster.type('kubectl get nodes -o name')).toContain('node/cp-2');
    expect(runs(cluster, 'cp-2', 'kube-apiserver')).toBe(false);
    expect(await cluster.runUntil(() => runs(cluster, 'cp-2', 'kube-apiserver'), MINUTE)).toBe(true);
    cluster.fault('kill balancer/load-balancer');
    expect(await cluster.type('kubectl get nodes')).toMatch(
      /^The connection to the server 10\.0\.0\.10:6443 was refused/,
    );
    await cluster.runFor(15 * SECOND);
    expect(await cluster.type('kubectl get nodes -o name')).toContain('node/cp-2');
    cluster.fault(`slow-disk ${cluster.view.leader ?? ''} 300ms`);
    expect(await cluster.type('kubectl create configmap slow --from-literal=a=1')).toBe('configmap/slow created\n');
    cluster.fault('heal all');
    cluster.fault('partition worker-3 -> balancer');
    expect(await cluster.runUntil((view) => !readyNodes(view).includes('worker-3'), 90 * SECOND)).toBe(true);
    cluster.fault('heal all');
    expect(await cluster.runUntil((view) => readyNodes(view).length === 6, 2 * MINUTE)).toBe(true);
    expect(checks.violations).toEqual([]);
  });
});
