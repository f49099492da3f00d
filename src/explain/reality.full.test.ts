import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '../cluster/cluster.ts';
import { machinesOf } from '../cluster/machines.ts';
import { SECOND } from '../sim/env.ts';
import { podsInApi, podsOf, type PodView } from '../observe/model/pods.ts';
import { createModel, foldEvent } from '../ui/stores/trace-store.ts';
import type { Target } from '../observe/model/target.ts';
import { factsOf } from '../ui/inspector/facts.ts';
import type { MachineInfo, Role } from '../ui/stores/map-layout.ts';
import { pathOf } from './request-path.ts';
import { purposeOf } from '../ui/inspector/purpose.ts';
import { linksOf } from '../ui/selectors/map-links.ts';
import { subjectOf } from './subject.ts';

// The page's own projection of a run, beside the answers of the tools inside it.
const model = createModel();
const paths = new Set<string>();
const cluster = new Cluster({
  topology: { controlPlanes: 1, workers: 2, cloud: true },
  onTrace: (events) => {
    for (const event of events) {
      foldEvent(model, event);
      if (event.kind === 'packet' && event.protocol === 'pod') paths.add(event.path.join(' '));
    }
  },
});

const shapes = (pods: readonly PodView[], node: string): Record<string, string> =>
  Object.fromEntries(
    pods
      .filter((pod) => pod.node === node && pod.namespace === 'default')
      .map((pod): [string, string] => [pod.name, pod.shape]),
  );
const drawnAsRunning = (node: string): string[] =>
  Object.entries(shapes(podsOf(model.world), node)).flatMap(([name, shape]) => (shape === 'running' ? [name] : []));

/** Names of the user's pods whose containers `crictl ps` lists. */
async function listedByRuntime(node: string): Promise<string[]> {
  const printed = await cluster.type(`ssh ${node} crictl ps`);
  const rows = printed
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s{2,}/));
  return rows.flatMap((row) => (row.at(-1) === 'default' ? [row.at(-2) ?? ''] : []));
}

beforeAll(async () => {
  expect(await cluster.boot()).toBe(true);
  await cluster.type('kubectl create deployment web --image=nginx --replicas=4 --port=80');
  await cluster.type('kubectl expose deployment web --port=80 --type=NodePort');
  expect(await cluster.type('kubectl rollout status deployment web')).toContain('successfully rolled out');
}, 120_000);

test('a request to one worker that ends on the other crosses both, and so does its answer', async () => {
  const port = /80:(\d+)/.exec(await cluster.type('kubectl get service web'))?.[1] ?? '';
  await cluster.runFor(2 * SECOND);
  for (let i = 0; i < 10; i++) await cluster.visit(`http://10.0.0.21:${port}/`);
  expect([...paths]).toEqual(
    expect.arrayContaining(['internet worker-1 worker-2', 'worker-2 worker-1 internet', 'internet worker-1']),
  );
});

let url = '';

/** The page's account of the newest request, as text. */
function told(id = model.history.answers.items.at(-1)?.cause ?? ''): string {
  const path = pathOf(model.world, model.history, id);
  const steps = path?.steps.map(({ who, does, detail = '' }) => `${who} ${does} ${detail}`) ?? [];
  return [path?.says, ...steps].join('\n');
}

test('the path of a visit names the rules, the machines and the pod', async () => {
  const service = await cluster.type('kubectl get service web');
  url = `http://10.0.0.21:${/80:(\d+)/.exec(service)?.[1] ?? ''}/`;
  await cluster.type(`visit ${url} every 500ms`);
  await cluster.runFor(SECOND);
  await cluster.type('visit stop all');
  expect(told()).toMatch(
    /^It was served by web-\S+ on worker-\d\.\n.*connected to 10\.0\.0\.21:\d+ \nworker-1 forwarded it to 10\.244\.\d+\.\d+:80 \(default\/web\) PREROUTING → KUBE-SERVICES → KUBE-NODEPORTS → [^\n]*KUBE-SEP-\w+\npackets travelled internet → worker-1[^\n]*\nweb-\S+ on worker-\d accepted the connection \nthe visitor got 200/,
  );
  await cluster.type('kubectl create service nodeport empty --tcp=80 --node-port=30999');
  await cluster.runFor(2 * SECOND);
  await cluster.visit('http://10.0.0.21:30999/');
  expect(told()).toContain('Service default/empty:80 has no ready endpoints, so worker-1 rejects connections to it.');
});

test('the path of a visit goes on behind a load balancer', async () => {
  await cluster.type('kubectl expose deployment web --name=front --port=80 --type=LoadBalancer');
  await cluster.runFor(15 * SECOND);
  const [ip = ''] = /203\.0\.113\.\d+/.exec(await cluster.type('kubectl get service front')) ?? [];
  await cluster.visit(`http://${ip}/`);
  expect(told()).toMatch(
    /cloud-load-balancer on cloud accepted the connection[^]*\nweb-\S+ on worker-\d accepted the connection/,
  );
  const cause = model.history.answers.items.at(-1)?.cause ?? '';
  const times = pathOf(model.world, model.history, cause)?.steps.map(({ at }) => at) ?? [];
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  await cluster.type('kubectl delete service front');
});

test('a machine of the cloud is on the map while it starts and while it is taken away', async () => {
  const changing = (): string | undefined => model.world.changing.get('worker-3');
  expect(await cluster.type('cloud machine create')).toContain('worker-3');
  expect(changing()).toBe('starting');
  await cluster.runFor(12 * SECOND);
  expect([changing(), model.world.machines.get('worker-3')?.state]).toEqual([undefined, 'on']);
  await cluster.type('cloud machine delete worker-3');
  expect(changing()).toBe('stopping');
  await cluster.runFor(32 * SECOND);
  expect([changing(), model.world.machines.get('worker-3')?.state]).toEqual([undefined, undefined]);
});

test('the path of a request between pods begins with its DNS queries', async () => {
  await cluster.type('kubectl exec deploy/web -- curl -s web');
  const trip = model.history.trips.items.findLast(
    ({ from, rules }) => !from.startsWith('internet') && rules.length > 0,
  );
  expect(told(trip?.connection)).toMatch(
    /^It was served by web-\S+ on worker-\d\.\nresolver asked coredns-\S+ on \S+ for web\.default\.svc\.cluster\.local\. NOERROR[^]*forwarded it to 10\.244/,
  );
});

test('a request that a policy or a missing route stops names the machine', async () => {
  const worker = (n: number): string => JSON.stringify({ spec: { nodeName: `worker-${n}` } });
  await cluster.type(`kubectl run client --image=busybox --overrides='${worker(1)}' -- sleep 1d`);
  await cluster.type(`kubectl run server --image=nginx --overrides='${worker(2)}'`);
  await cluster.type('kubectl wait --for=condition=ready pod client server');
  const ip = await cluster.type("kubectl get pod server -o jsonpath='{.status.podIP}'");
  const ask = async (): Promise<string> => {
    await cluster.type(`kubectl exec client -- wget -qO- -T 2 ${ip}`);
    return told(model.history.trips.items.findLast(({ dialled }) => dialled === `${ip}:80`)?.connection);
  };
  expect(await ask()).toMatch(/^It was served/);
  await cluster.type(`ssh worker-1 ip route del ${ip.replace(/\.\d+$/, '.0/24')}`);
  expect(await ask()).toMatch(/^Timed out: worker-1 has no route to it\./);
  await cluster.runFor(11 * SECOND);
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'none' } };
  await cluster.save(
    'none.yaml',
    JSON.stringify({ ...policy, spec: { podSelector: { matchLabels: { run: 'server' } } } }),
  );
  await cluster.type('kubectl apply -f none.yaml');
  await cluster.runFor(2 * SECOND);
  expect(await ask()).toMatch(
    /^NetworkPolicy none isolates server, and no rule allows this incoming connection\.[^]*\nworker-2 .*no policy allows this ingress of pod default\/server/,
  );
  await cluster.type('kubectl delete networkpolicy/none pod/client pod/server --now');
});

test('a paused kubelet changes the belief of the API, not what runs', async () => {
  const before = drawnAsRunning('worker-1');
  expect(before.length).toBeGreaterThan(0);
  cluster.fault('pause worker-1/kubelet');
  await cluster.runFor(70 * SECOND);
  expect(new Set(Object.values(shapes(podsInApi(model.world), 'worker-1')))).toEqual(new Set(['unknown']));
  expect(drawnAsRunning('worker-1')).toEqual(before);

  await cluster.type(`kubectl delete pod ${before[0] ?? ''} --force --grace-period=0`);
  expect(Object.keys(shapes(podsInApi(model.world), 'worker-1'))).toHaveLength(before.length - 1);
  expect(drawnAsRunning('worker-1')).toEqual(before);
  expect((await listedByRuntime('worker-1')).sort()).toEqual(before.toSorted());
}, 60_000);

test('every part of the map has a purpose and facts', () => {
  const machines: MachineInfo[] = machinesOf(cluster.topology).hosts.map(({ name, ip, role }) => ({
    name,
    ip,
    role: role as Role,
  }));
  const targets: Target[] = [
    ...machines.map(({ name }): Target => ({ kind: 'machine', host: name })),
    ...linksOf(machines).map(({ a, b }): Target => ({ kind: 'link', a, b })),
    ...[
      'etcd',
      'kube-apiserver',
      'kube-scheduler',
      'kube-controller-manager',
      'kubelet',
      'kube-proxy',
      'containerd',
    ].map((program): Target => ({ kind: 'component', host: 'cp-1', program })),
    ...podsOf(model.world).map(({ uid, key, node }): Target => ({ kind: 'pod', uid, key, host: node })),
    { kind: 'object', key: '/registry/deployments/default/web' },
    { kind: 'object', key: '/registry/services/specs/default/web' },
  ];
  const place = { world: model.world, history: model.history, machines };
  for (const target of targets) {
    const subject = subjectOf(model.world, target);
    expect(purposeOf(target, machines, subject.involved?.kind), subject.title).toMatch(/^[A-Ze].*\.$/);
    const facts = factsOf(place, subject);
    expect(facts[0]?.text, subject.title).toBeTruthy();
    expect(facts.flatMap(({ peers }) => peers ?? []).length, subject.title).toBeGreaterThan(0);
  }
});

test('a machine without power runs nothing and answers nobody', async () => {
  cluster.fault('power-off worker-2');
  await cluster.visit('http://10.0.0.22:30999/');
  expect(told()).toContain('Timed out: worker-2 is down.');
  // Half of the pods are on the dead machine, and the living one still leads visitors there.
  await cluster.type(`visit ${url} every 500ms`);
  await cluster.runFor(15 * SECOND);
  const failed = model.history.answers.items.findLast(({ error }) => error !== undefined);
  expect(told(failed?.cause)).toMatch(/^Timed out: worker-2 is down\.\nthe visitor connected to 10\.0\.0\.21/);
  await cluster.runFor(SECOND);
  expect(Object.values(shapes(podsInApi(model.world), 'worker-2'))).toContain('running');
  expect(new Set(Object.values(shapes(podsOf(model.world), 'worker-2')))).toEqual(new Set(['unknown']));
});
