import { beforeAll, expect, it } from 'vitest';
import { samplesFor } from '../../cli/terminal/samples/index.ts';
import { Cluster } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { pictureAt } from '../stores/past.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { actionsOf, imageCommand } from '../selectors/command-lines.ts';
import { appsOf, type AppsChoice } from './apps.ts';
import { arrange, densityOf, fitName } from './arrangement.ts';
import { travelsOf } from './travels.ts';
import { columnsOf } from './columns.ts';
import { podsOfRow } from './model.ts';

/** One cluster, to which things happen one after another. */
const topology = parseTopology({ controlPlanes: 1, workers: 2, cloud: true });
const machines = machinesOf(topology).hosts;
const model = createModel();
const { world, history } = model;
const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });

const apps = (choice: Partial<AppsChoice> = {}) =>
  appsOf(world, history, machines, { namespaces: {}, believer: undefined, ...choice });
const row = (name: string, all = apps()) => all.rows.find((one) => one.name === name) ?? expect.fail(`no row ${name}`);
const card = (name: string) =>
  apps()
    .services.find((one) => one.name === name)
    ?.lines.map(({ text }) => text);
const column = (host: string) =>
  columnsOf({ world, objects: apps().objects, machines, belief: false }, apps().pods).find(({ id }) => id === host);

async function type(seconds: number, ...lines: string[]): Promise<void> {
  for (const line of lines) expect(await cluster.type(line, MINUTE)).not.toMatch(/error/i);
  await cluster.runFor(seconds * SECOND);
}

/** Presses a button of the inspector. */
async function press(key: string, label: string): Promise<void> {
  const button = actionsOf(world, machines, { kind: 'object', key })?.buttons.find((one) => one.label === label);
  await type(5, ...(button?.commands ?? expect.fail(`no button ${label}`)));
}

const SHOP = '/registry/deployments/default/shop';

beforeAll(async () => {
  await cluster.boot();
  const storefront = samplesFor('1.35')['storefront/self-healing.yaml'] ?? '';
  const nginx = storefront.replace('registry.example.com/shop:1.0', 'nginx:1.27').replace('/healthz', '/');
  const tolerations = 'tolerations: [{ key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 5 }]';
  const impatient = nginx.replace(/^( +)containers:/m, `$1${tolerations}\n$&`);
  await cluster.save('shop.yaml', impatient.replace('replicas: 3', 'replicas: 4'));
  await type(25, 'kubectl apply -f shop.yaml');
});

it('folds the system pods away, and shows every kind of owner when asked', () => {
  expect(apps().rows.map(({ name }) => name)).toEqual(['shop']);
  const kinds = apps({ namespaces: { 'kube-system': true, default: false } }).rows.map(
    (one) => `${one.kind} ${one.name}`,
  );
  expect(kinds).toEqual(expect.arrayContaining(['Deployment coredns', 'DaemonSet kube-proxy', 'Static Pod etcd']));
  expect(kinds).not.toContain('Deployment shop');
});

it('leads visitors through the load balancer and the Service to the pod that answered', async () => {
  await press('/registry/services/specs/default/shop', 'Send visitors');
  const travels = travelsOf(world, history, apps(), 0).slice(0, -1);
  expect(travels.length).toBeGreaterThan(5);
  const kinds = travels[0]?.way.map((id) => apps().cards.find((one) => one.id === id)?.kind);
  expect(kinds).toEqual(['visitors', 'balancer', 'service']);
  const last = travels.at(-1);
  const pod = apps().pods.find(({ uid }) => uid === last?.pod);
  expect(await cluster.type(`kubectl logs ${pod?.name}`)).toContain('curl/');
  expect(travels.filter(({ failed }) => failed)).toEqual([]);
  await press('/registry/services/specs/default/shop', 'Stop the visitors');
  expect(world.visitors).toEqual([]);
});

it('shows a broken image as a stuck line of another colour, and its undo', async () => {
  const before = world.now;
  await type(20, imageCommand({ kind: 'Deployment', name: 'shop' }, 'shop', 'nginx:typo'));
  const cannotPull: unknown = expect.stringMatching(/^(ErrImagePull|ImagePullBackOff)$/);
  const { state, bad, lines } = row('shop');
  expect([state, bad]).toEqual(['rollout stuck', true]);
  expect(lines.map(({ title, detail, pods }) => [title, detail, pods.map(({ word }) => word)])).toEqual([
    ['nginx:1.27', '3 of 3 Ready', ['', '', '']],
    ['nginx:typo', '0 of 2 Ready', [cannotPull, cannotPull]],
  ]);
  // Blue, and then purple.
  expect(lines).toMatchObject([
    { revision: 1, colour: 1 },
    { revision: 2, colour: 3 },
  ]);
  expect(card('shop')).toEqual(['3 endpoints', '2 excluded: not Ready']);
  const past = pictureAt(model, before, 1);
  const then = appsOf(past.world, past.history, machines, { namespaces: {}, believer: undefined });
  expect(row('shop', then).lines.map(({ colour }) => colour)).toEqual([lines[0]?.colour]);
  await press(SHOP, 'Undo the rollout');
  await cluster.runFor(15 * SECOND);
  expect(row('shop').state).toBe('4 of 4 Ready');
});

it('names the objects around a row, and says when a selector matches nothing', async () => {
  await type(
    3,
    'kubectl create poddisruptionbudget keep --selector=app=shop --min-available=4',
    'kubectl autoscale deployment shop --cpu=50% --min=4 --max=6',
    'kubectl create configmap colours --from-literal=a=b',
    'kubectl create deployment paint --image=nginx --replicas=0',
    'kubectl set env deployment/paint --from=configmap/colours',
    'kubectl delete configmap colours',
    'kubectl set selector service/shop app=shoop',
  );
  expect(row('shop').notes.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^Autoscaler: CPU (unknown|\d+ %), target 50 % · 4 to 6 Pods$/),
    'PodDisruptionBudget: minAvailable 4 · 0 evictable',
  ]);
  expect(row('paint').notes).toMatchObject([{ text: 'ConfigMap colours is missing', bad: true }]);
  expect(card('shop')).toEqual(['No Pod has the label app=shoop']);
  await type(1, 'kubectl set selector service/shop app=shop');
});

it('gives pods without a node their reason, and pods of any other owner a row', async () => {
  const uid = await cluster.type('kubectl get service shop -o jsonpath={.metadata.uid}');
  const owned = {
    metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'Service', name: 'shop', uid: uid.trim() }] },
  };
  const huge = { spec: { containers: [{ name: 'huge', image: 'nginx', resources: { requests: { cpu: '99' } } }] } };
  await type(
    3,
    `kubectl run helper --image=nginx --overrides='${JSON.stringify(owned)}'`,
    `kubectl run huge --image=nginx --overrides='${JSON.stringify(huge)}'`,
  );
  expect(podsOfRow(row('no owner'))).toMatchObject([{ name: 'huge', node: '', word: 'Insufficient cpu' }]);
  expect(
    apps()
      .rows.filter(({ kind }) => kind === 'Service')
      .flatMap(podsOfRow),
  ).toMatchObject([{ name: 'helper' }]);
});

it('notes the policy that guards a row', async () => {
  await type(15, 'kubectl apply -f examples/callers.yaml', 'kubectl apply -f examples/policy.yaml');
  expect(row('api').notes[0]?.text).toBe('NetworkPolicy protect-api: only from app=frontend');
});

it('has the requested and used resources, the cordon and the taints in the heads of columns', async () => {
  await type(1, 'kubectl cordon worker-1', 'kubectl taint node worker-1 team=a:NoSchedule');
  expect(column('worker-1')?.remarks).toEqual(['cordoned', 'taint team=a:NoSchedule']);
  const described = await cluster.type('kubectl describe node worker-1');
  const [, , , , top] = (await cluster.type('kubectl top node worker-1 --no-headers')).trim().split(/\s+/);
  const { cpu, memory } = column('worker-1')?.load ?? expect.fail('no load');
  expect(described).toMatch(new RegExp(`cpu +\\S+ \\(${Math.floor(cpu.requested * 100)}%\\)`));
  expect(cpu.blocks.filter(({ name }) => name.startsWith('shop-'))).toHaveLength(
    podsOfRow(row('shop')).filter(({ node }) => node === 'worker-1').length,
  );
  expect(`${Math.floor((memory.used ?? 0) * 100)}%`).toBe(top);
});

it('stacks the cards in a narrow pane, so that the machines stay in sight', async () => {
  await press('/registry/services/specs/default/shop', 'Send visitors');
  const columns = columnsOf({ world, objects: apps().objects, machines, belief: false }, apps().pods);
  const lanesAt = (width: number, height = 15) =>
    arrange(apps(), columns, { width, height }).lanes.map((lane) => lane.join('+'));
  expect(lanesAt(80)).toEqual(['visitors', 'balancer', 'service']);
  expect(lanesAt(50)).toEqual(['visitors+balancer', 'service']);
  expect([lanesAt(62).length, lanesAt(62, 30).length]).toEqual([2, 1]);
  expect(lanesAt(41)).toEqual(['visitors+balancer+service']);
});

it('marks endpoints on a dead machine, which the scheduler still believes to run', async () => {
  cluster.fault('power-off worker-2');
  await cluster.runFor(10 * SECOND);
  const there = (all = apps()) => podsOfRow(row('shop', all)).filter(({ node }) => node === 'worker-2');
  expect(there().length).toBeGreaterThan(0);
  expect(new Set(there().map(({ shape, endpoint }) => `${shape} ${endpoint}`))).toEqual(new Set(['unknown dead']));
  expect(card('shop')).toEqual(['4 endpoints', `${there().length} not responding`]);
  expect(column('worker-2')).toMatchObject({ look: 'off', remarks: ['The API still says Ready'] });
  const believed = there(apps({ believer: { host: 'cp-1', program: 'kube-scheduler' } }));
  expect(new Set(believed.map(({ shape, endpoint }) => `${shape} ${endpoint}`))).toEqual(new Set(['running live']));
});

it('marks the replacements of lost pods as new, and says why the lost ones stay', async () => {
  const lost = podsOfRow(row('shop')).filter(({ node }) => node === 'worker-2');
  // A cordon and a taint keep the pods Pending. They are new all the same.
  await type(0, 'visit stop all');
  await cluster.runFor(2.5 * MINUTE);
  const pods = podsOfRow(row('shop'));
  expect(pods.filter(({ isNew }) => isNew).map(({ node }) => node)).toEqual(lost.map(() => ''));
  expect(pods.flatMap(({ waits }) => waits ?? [])).toEqual(
    lost.map(() => 'waiting for worker-2 to confirm it stopped'),
  );
});

it('shows names while there is room, then marks, then counts', () => {
  expect([6, 7, 32, 33].map((pods) => densityOf(pods, 13, false))).toEqual(['names', 'marks', 'marks', 'counts']);
  expect(densityOf(25, 2.6, false)).toBe('counts');
});

it('leaves out whole words of a name that is too long for its column', () => {
  expect(fitName('shop-archive', 13)).toBe('shop-archive');
  expect(fitName('shop-archive', 7.4)).toBe('archive');
  expect(fitName('shop-545c76889-xb9f4', 10)).toBe('shop-…xb9f4');
  expect(fitName('payments-545c76889-xb9f4', 10)).toBe('…xb9f4');
  expect(fitName('…-archive-10', 7.4, 1)).toBe('…-10');
  expect(fitName('…zj9nw', 6.1, 1)).toBe('zj9nw');
});
