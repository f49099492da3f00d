// Figures without a browser. `npm run bench` repeats them, takes medians and adds the figures of the gateway and the page. Prints one JSON
// line per figure. Arguments: the parts to measure.
import { performance } from 'node:perf_hooks';
import type { Node, Pod } from '../api/types.gen.ts';
import { EtcdPaths } from '../api/protocols/etcd.ts';
import { Ports } from '../api/ports.ts';
import type { RestClient } from '../client/contract.ts';
import { tlsIn } from '../client/kube-config.ts';
import { LAPTOP_CONFIG } from '../cli/terminal/home.ts';
import { createRestClient } from '../client/rest-client.ts';
import { ConfigMaps, Pods } from '../client/resources.ts';
import { SchedulerCache } from '../control-plane/kube-scheduler/cache.ts';
import { fakeHandle } from '../control-plane/kube-scheduler/fake-handle.ts';
import { createPlugins } from '../control-plane/kube-scheduler/plugins/index.ts';
import { schedulePod } from '../control-plane/kube-scheduler/schedule-pod.ts';
import { MINUTE, SECOND, type Env, type Program } from '../sim/env.ts';
import { createHttpClient } from '../sim/net/http-client.ts';
import type { HttpClientOptions } from '../sim/net/http.ts';
import { Kernel } from '../sim/kernel/kernel.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { tapNotes, type NoteTap } from '../sim/placement/tap.ts';
import { createChoices } from '../sim/choices.ts';
import { areNodesReady, Cluster, DEFAULT_EPOCH } from '../cluster/cluster.ts';
import { programs } from '../cluster/programs.ts';
import { prove } from '../proof/prove.ts';
import { provision } from '../cluster/provision.ts';
import { defaultTopology, Endpoint, topologyJson, type Topology } from '../cluster/topology.ts';
import type { HostSpec } from '../sim/host-spec.ts';

/** The control plane is certainly up at this virtual time. */
const UP = 20 * SECOND;
const IDLE_SECONDS = 120;
const MANY_NODES = 1_000;
const MOST_NODES = 5_000;
const SCHEDULED_NODES = 100;
const SCHEDULED_PODS = 1_000;
const MOST_PODS = 10_000;
/** Writes under way at once. */
const CLIENTS = 64;

const parts: Readonly<Record<string, () => unknown>> = {
  cycles,
  etcd,
  writes,
  idle: bootAndIdle,
  proof,
  scheduled: () => pods(SCHEDULED_NODES, SCHEDULED_PODS),
  deployment: () => deployment(500, 10, false),
  service: () => deployment(500, 10, true),
  light: lightAndFull,
  'tenfold-pods': () => tenfold('Pods', [100, 10], [1_000, 10]),
  'tenfold-workers': () => tenfold('workers', [100, 10], [100, 100]),
  nodes: () => nodes(MANY_NODES, '≤ 12'),
  'most-nodes': () => nodes(MOST_NODES, '≤ 60'),
  'most-pods': () => pods(MANY_NODES, MOST_PODS),
};

/** Prints a figure. `goal` is for the reader. */
function report(name: string, value: number, unit: string, goal?: string): void {
  console.log(JSON.stringify({ name, value, unit, ...(goal === undefined ? {} : { goal }) }));
}

interface Cost {
  /** Seconds of the wall clock and of all processors. */
  readonly wall: number;
  readonly cpu: number;
}

async function measured(action: () => Promise<unknown>): Promise<Cost> {
  const began = { wall: performance.now(), cpu: process.cpuUsage() };
  await action();
  const { user, system } = process.cpuUsage(began.cpu);
  return { wall: (performance.now() - began.wall) / 1_000, cpu: (user + system) / 1_000_000 };
}

/** A ten-minute run with six pods, in which a worker loses power near the end. */
async function proof(): Promise<void> {
  const line = JSON.stringify({
    session: 1,
    kind: 'line',
    text: 'kubectl create deployment web --image=nginx --replicas=6',
  });
  const at = 10 * MINUTE - 15 * SECOND;
  const inputs = [
    { at: UP, kind: 'text', process: 'laptop/terminal', text: line },
    { at: at - MINUTE, kind: 'fault', command: 'power-off worker-2' },
  ] as const;
  const bare = async (until: number): Promise<void> => {
    const { kernel } = new Cluster({ inputs });
    kernel.world.trace.observed = false;
    await kernel.runUntil(until);
  };
  // The engine compiles the programs in the first run.
  await bare(10 * MINUTE);
  const run = { seed: 1, epoch: DEFAULT_EPOCH, topology: topologyJson(defaultTopology), inputs };
  const effect = { kind: 'symptom', key: '/registry/minions/worker-2', at } as const;
  const { cpu } = await measured(() => prove(run, effect, { only: inputs[1] }));
  const replay = await measured(() => bare(10 * MINUTE));
  report('proof: CPU of one run of ten minutes', cpu / 2, 's');
  report('proof: one run : bare replay', cpu / 2 / replay.cpu, '×', '≤ 1.3');
}

async function bootAndIdle(): Promise<void> {
  const cluster = new Cluster({ seed: 1 });
  const { kernel } = cluster;
  const boot = await measured(() => cluster.boot());
  kernel.world.trace.observed = false;
  await kernel.runUntil(kernel.horizon + 30 * SECOND);
  const before = { windows: kernel.windows, events: kernel.events };
  const { wall, cpu } = await measured(() => kernel.runUntil(kernel.horizon + IDLE_SECONDS * SECOND));
  report('in-thread: boot to six Ready nodes', boot.wall, 's');
  report('in-thread: idle cluster, virtual : wall', IDLE_SECONDS / wall, '×', '≥ 100');
  report('in-thread: idle cluster, CPU per virtual second', (cpu * 1_000) / IDLE_SECONDS, 'ms');
  report('in-thread: windows', (kernel.windows - before.windows) / wall, '1/s');
  report('in-thread: events', (kernel.events - before.events) / wall, '1/s');
}

/** Rolls out nginx with kubectl, and returns the seconds that this took. */
async function deployment(
  replicas: number,
  workers: number,
  hasService: boolean,
  print = report,
  more: Partial<Topology> = {},
): Promise<number> {
  const cluster = new Cluster({ topology: { workers, ...more } });
  const boot = await measured(() => cluster.boot());
  await cluster.runFor(5 * SECOND);
  if (hasService) await cluster.type('kubectl create service clusterip web --tcp=80:80');
  const heapBefore = liveHeap();
  const { wall, cpu } = await measured(async () => {
    await cluster.type(`kubectl create deployment web --image=nginx --replicas=${replicas}`);
    const output = await cluster.type('kubectl rollout status deployment/web', 10 * MINUTE);
    if (!output.includes('successfully rolled out')) throw new Error(`${replicas} Pods were not Ready in time`);
  });
  const name = `${replicas} Pods ${hasService ? 'behind a Service ' : ''}on ${workers} ${more.nodes === 'light' ? 'light ' : ''}workers`;
  print(`${name}: boot`, boot.wall, 's');
  print(`${name}: Ready`, wall, 's');
  print(`${name}: CPU`, cpu, 's');
  print(`${name}: heap per Pod`, (liveHeap() - heapBefore) / replicas / 1_000, 'KB');
  // Reading the cluster here also keeps it alive during the collection above.
  print(`${name}: virtual time`, cluster.now / SECOND, 's');
  return wall;
}

/** With one control plane machine. The light nodes go first, so they bear the cost of compiling it. */
async function lightAndFull(): Promise<void> {
  const light = await deployment(500, 10, false, report, { controlPlanes: 1, nodes: 'light' });
  const full = await deployment(500, 10, false, () => undefined, { controlPlanes: 1 });
  report('500 Pods until Ready, full : light workers', full / light, '×');
}

type Size = readonly [replicas: number, workers: number];

async function tenfold(what: string, small: Size, large: Size): Promise<void> {
  // The first run only lets the engine compile the programs.
  await deployment(...small, true, () => undefined);
  const base = await deployment(...small, true);
  report(`ten times the ${what}: time until Ready`, (await deployment(...large, true)) / base, '×', '≤ 10');
}

function liveHeap(): number {
  if (globalThis.gc === undefined) throw new Error('Start Node with --expose-gc.');
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

/** Boots a cluster with many machines. Hears only notes, as `serve` does. */
async function nodes(workers: number, goal: string): Promise<void> {
  const began = performance.now();
  const notes: NoteTap = { hear: undefined };
  const cluster = new Cluster({
    topology: { workers },
    placement: tapNotes(createInThread(programs), notes),
  });
  const { kernel, topology, view } = cluster;
  kernel.world.trace.observed = false;
  notes.hear = (note) => {
    if (note.type === 'etcd.apply') view.hear(note);
  };
  const { cpu } = await measured(async () => {
    while (!areNodesReady(view, topology) && kernel.horizon < 5 * MINUTE)
      await kernel.runUntil(kernel.horizon + SECOND / 100);
  });
  if (!areNodesReady(view, topology)) throw new Error(`${workers} nodes were not Ready in time`);
  const name = `in-thread: ${workers} nodes Ready`;
  report(name, (performance.now() - began) / 1_000, 's', goal);
  report(`${name}, CPU`, cpu, 's');
  report(`${name}, virtual time`, cluster.now / SECOND, 's');
  report(`${name}, memory`, process.memoryUsage().rss / 1_000_000, 'MB');
}

/** A program on the laptop that keeps `width` writes in flight until `count` are acknowledged. */
function writer(
  count: number,
  width: number,
  write: (env: Env) => (index: number) => Promise<unknown>,
  done: () => void,
): Program {
  return (env) => {
    const one = write(env);
    let started = 0;
    let acknowledged = 0;
    for (let lane = 0; lane < width; lane++) {
      env.spawn(async () => {
        await env.sleep(UP);
        while (started < count) {
          await one(started++);
          acknowledged++;
          if (acknowledged === count) done();
        }
      });
    }
  };
}

function apiClient(env: Env): RestClient {
  return createRestClient(env, {
    servers: [Endpoint],
    ...tlsIn(env.disk, LAPTOP_CONFIG),
    userAgent: 'bench',
  });
}

const load: HostSpec = {
  name: 'load',
  // No worker has this address.
  ip: '10.0.0.250',
  role: 'laptop',
  init: [{ program: 'load', name: 'load', args: {} }],
};

/** Measures writes that a program sends from its own machine. `servers`: the role of the machines beside it. */
async function costOfWrites(
  count: number,
  servers: 'etcd' | 'control-plane',
  write: (env: Env) => (index: number) => Promise<unknown>,
): Promise<{ readonly rate: number; readonly microseconds: number }> {
  let finished = false;
  const etcd = servers === 'etcd' ? 'external' : 'stacked';
  const topology = { ...defaultTopology, etcd, workers: 0, controlPlaneNodes: false } as const;
  const machines = provision(topology, 1, DEFAULT_EPOCH, [load]);
  const table = { ...programs, load: writer(count, CLIENTS, write, () => (finished = true)) };
  const roles = servers === 'etcd' ? ['etcd'] : ['control-plane', 'balancer'];
  const kernel = new Kernel({
    seed: 1,
    epoch: DEFAULT_EPOCH,
    machines: {
      ...machines,
      hosts: machines.hosts.filter(({ name, role }) => name === load.name || roles.includes(role ?? '')),
    },
    placement: createInThread(table),
  });
  await kernel.runUntil(UP - 1);
  const { wall, cpu } = await measured(async () => {
    while (!finished) await kernel.runUntil(kernel.horizon + SECOND / 10);
  });
  return { rate: count / wall, microseconds: (cpu * 1_000_000) / count };
}

/** Retries for up to a minute, while the control plane may still elect its leaders. */
async function persist<T>(env: Env, attempt: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await attempt();
    } catch (error) {
      if (tries === 60) throw error;
      await env.sleep(SECOND);
    }
  }
}

const value = 'x'.repeat(200);

/** Three members alone. Each client has its own connection, and a third of them talks to each member. */
async function etcd(): Promise<void> {
  const write = (env: Env) => {
    const clients = Array.from({ length: CLIENTS }, (_, index) =>
      createHttpClient(env, `10.0.0.${4 + (index % 3)}:${Ports.etcdClient}`, { protocol: 'etcd', ...etcdTls(env) }),
    );
    return (index: number) =>
      persist(env, async () => {
        const body = JSON.stringify({ key: `/bench/${index}`, value });
        const response = await clients[index % CLIENTS]?.request({ method: 'POST', path: EtcdPaths.put, body });
        if (response?.status !== 200) throw new Error(`etcd answered ${response?.status}`);
      });
  };
  await costOfWrites(5_000, 'etcd', write);
  const { rate, microseconds } = await costOfWrites(20_000, 'etcd', write);
  report(`etcd, three members: puts of ${CLIENTS} clients`, rate, '1/s');
  report('etcd, three members: CPU for a put', microseconds, 'µs');
}

/** The certificates of etcdctl. Earlier commits had a header instead, and this file must measure them, too. */
function etcdTls({ disk }: Env): HttpClientOptions {
  const read = (name: string): string => disk.read(`/home/user/.etcd/${name}`) ?? '';
  const credentials = { certificate: read('healthcheck-client.crt'), key: read('healthcheck-client.key') };
  const headers = { 'x-client-certificate': JSON.stringify({ subject: 'bench', issuer: 'etcd-ca' }) };
  return credentials.key === '' ? { headers } : { credentials, authorities: read('ca.crt') };
}

async function writes(): Promise<void> {
  const creates = await costOfWrites(3_000, 'control-plane', (env) => {
    const client = apiClient(env);
    return (index) =>
      persist(env, () =>
        client.create(ConfigMaps, {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: `bench-${index}`, namespace: 'default' },
          data: { value },
        }),
      );
  });
  report('in-thread: kube-apiserver creates', creates.rate, '1/s');
  report('in-thread: kube-apiserver create, CPU', creates.microseconds, 'µs');
}

/** Creates pods on an input. Tells when all are bound and when all run. */
function podCreator(count: number, reached: (milestone: 'bound' | 'running') => void): Program {
  return (env) => {
    const client = apiClient(env);
    let next = 0;
    const lane = async (): Promise<void> => {
      while (next < count) {
        const created = pod(next++);
        await persist(env, () => client.create(Pods, created));
      }
    };
    const noneIs = async (fieldSelector: string): Promise<void> => {
      for (;;) {
        await env.sleep(SECOND / 4);
        const { items } = await persist(env, () =>
          client.list(Pods, { fieldSelector, namespace: 'default', limit: 1 }),
        );
        if (items.length === 0 && next >= count) return;
      }
    };
    env.onInput(() => {
      for (let i = 0; i < 64; i++) env.spawn(lane);
      env.spawn(async () => {
        await noneIs('spec.nodeName=');
        reached('bound');
        // Pods without probes are Ready as soon as they run.
        await noneIs('status.phase!=Running');
        reached('running');
      });
    });
  };
}

/** Creates pods on a whole cluster with kubelets and measures until every pod is bound, and then until every pod is Ready. */
async function pods(workers: number, count: number): Promise<void> {
  const reached = new Set<string>();
  const creator = podCreator(count, (milestone) => reached.add(milestone));
  const cluster = new Cluster({
    topology: { workers },
    hosts: [load],
    placement: createInThread({ ...programs, load: creator }),
  });
  if (!(await cluster.boot(5 * MINUTE))) throw new Error(`${workers} nodes were not Ready in time`);
  const { kernel } = cluster;
  kernel.world.trace.observed = false;
  const began = kernel.horizon;
  cluster.input({ kind: 'text', process: 'load/load', text: 'go' });
  const until = (milestone: string): Promise<Cost> =>
    measured(async () => {
      while (!reached.has(milestone)) await kernel.runUntil(kernel.horizon + SECOND / 10);
    });
  const bound = await until('bound');
  const boundAt = kernel.horizon;
  const running = await until('running');
  const name = `whole cluster of ${workers} nodes: ${count} pods`;
  report(`${name} scheduled`, count / bound.wall, '1/s', '≥ 300');
  report(`${name} scheduled, CPU per pod`, (bound.cpu * 1_000) / count, 'ms');
  report(`${name} scheduled, of virtual time`, (count * SECOND) / (boundAt - began), '1/s');
  report(`${name} Ready`, bound.wall + running.wall, 's', ...(count === MOST_PODS ? ['≤ 60'] : []));
  report(`${name} Ready, CPU per pod`, ((bound.cpu + running.cpu) * 1_000) / count, 'ms', '≤ 3');
  report(`${name} Ready, memory`, process.memoryUsage().rss / 1_000_000, 'MB', '≤ 4000');
}

/** Measures scheduling cycles alone, without the network or virtual time. */
function cycles(): void {
  const cache = new SchedulerCache(
    () => [],
    () => [],
  );
  for (let i = 0; i < SCHEDULED_NODES; i++) cache.setNode(node(i));
  const { choices } = createChoices({ seed: 1, incarnation: 'bench' }, {}, () => undefined);
  const plugins = createPlugins(fakeHandle());
  const pods = Array.from({ length: 2 * SCHEDULED_PODS }, (_, i) => pod(i));
  const started = performance.now();
  let start = 0;
  for (const each of pods) {
    const outcome = schedulePod(each, cache.snapshot(), plugins, choices, start);
    start = (start + outcome.examined) % SCHEDULED_NODES;
    if (outcome.kind === 'fits') cache.assume(each, outcome.node);
  }
  const rate = pods.length / ((performance.now() - started) / 1_000);
  report(`scheduling cycles alone, ${SCHEDULED_NODES} nodes`, rate, '1/s', '≥ 300');
}

function node(index: number): Node {
  const name = `node-${index}`;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name } },
    spec: {},
    status: { allocatable: { cpu: '8', memory: '32Gi', pods: '110' } },
  };
}

function pod(index: number): Pod {
  const container = { name: 'c', image: 'nginx', resources: { requests: { cpu: '100m', memory: '100Mi' } } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod-${index}`, namespace: 'default', uid: `uid-${index}`, labels: { app: 'web' } },
    spec: { containers: [container] },
  };
}

const asked = process.argv.slice(2);
for (const [name, part] of Object.entries(parts)) if (asked.length === 0 || asked.includes(name)) await part();
