import { expose, proxy } from 'comlink';
import { GatewayHost } from '../src/api/protocols/gateway.ts';
import { machinesOf } from '../src/cluster/machines.ts';
import { parseTopology, topologyJson } from '../src/cluster/topology.ts';
import { programs } from '../src/cluster/programs.ts';
import { gatewayPkiOf, provision } from '../src/cluster/provision.ts';
import { choicesFor } from '../src/recording/choices.ts';
import { withSampleTexts } from '../src/recording/migrations/earlier-samples.ts';
import { parseRecording } from '../src/recording/recording.ts';
import { createSession } from '../src/sim/hub.ts';
import { createInThread } from '../src/sim/placement/in-thread.ts';
import { createPool } from '../src/sim/placement/pool.ts';
import { createRelay, MAX_HURRY, type RelayPlacement } from '../src/sim/placement/relay.ts';
import { createSharedPorts } from '../src/sim/placement/shared-ports.ts';
import { createSpares, type Spares } from '../src/sim/placement/spares.ts';
import { tapOutput } from '../src/sim/placement/tap.ts';
import { portOf, threadOfWorker } from '../src/sim/placement/thread.ts';
import { createWorkers, type WorkerFactory, type WorkerPort } from '../src/sim/placement/workers.ts';
import type { Follower, Placement } from '../src/sim/placement/placement.ts';
import type { Machines } from '../src/sim/machines.ts';
import type { Session } from '../src/sim/session.ts';
import type { HubSession } from '../src/sim/session-options.ts';
import { serveWorker } from '../src/sim/worker-main.ts';
import { createFlowControl } from '../src/ui/session/flow-control.ts';
import { followLaptop } from '../src/ui/session/laptop-files.ts';
import { connectGateway, GatewayLink } from '../src/ui/session/gateway-link.ts';
import type { GatewayLinkState } from '../src/ui/session/gateway.ts';
import { BATCH, type HubRun, type HubWorker } from '../src/ui/session/hub.ts';
import { hasModuleWorkers } from '../src/ui/session/module-workers.ts';
import { isLarge } from '../src/ui/session/placement.ts';
import { createThinning } from '../src/ui/session/thinning.ts';
import type { Replayer } from '../src/ui/session/replay-pool.ts';

type Start = (name: string) => Worker;

/** The worker file of each program with its own worker. All other programs run in their machine's worker. */
const files: Readonly<Record<string, Start>> = {
  cloud: (name) => new Worker(new URL('./cloud.ts', import.meta.url), { type: 'module', name }),
  'csi-controller': (name) => new Worker(new URL('./cloud.ts', import.meta.url), { type: 'module', name }),
  door: (name) => new Worker(new URL('./cloud.ts', import.meta.url), { type: 'module', name }),
  etcd: (name) => new Worker(new URL('./etcd.ts', import.meta.url), { type: 'module', name }),
  etcdutl: (name) => new Worker(new URL('./etcd.ts', import.meta.url), { type: 'module', name }),
  internet: (name) => new Worker(new URL('./cloud.ts', import.meta.url), { type: 'module', name }),
  'kube-apiserver': (name) => new Worker(new URL('./kube-apiserver.ts', import.meta.url), { type: 'module', name }),
  'kube-controller-manager': (name) =>
    new Worker(new URL('./kube-controller-manager.ts', import.meta.url), { type: 'module', name }),
  'kube-scheduler': (name) => new Worker(new URL('./kube-scheduler.ts', import.meta.url), { type: 'module', name }),
  'load-balancer': (name) => new Worker(new URL('./load-balancer.ts', import.meta.url), { type: 'module', name }),
  registry: (name) => new Worker(new URL('./cloud.ts', import.meta.url), { type: 'module', name }),
  terminal: (name) => new Worker(new URL('./terminal.ts', import.meta.url), { type: 'module', name }),
};
const machine: Start = (name) => new Worker(new URL('./node.ts', import.meta.url), { type: 'module', name });
/** A worker of a large cluster's pool needs every program. This file has them all, and the browser has already loaded it. */
const POOL_WORKER = 'machines: ';
const everything: Start = (name) =>
  new Worker(new URL('./hub.ts', import.meta.url), { type: 'module', name: POOL_WORKER + name });

/** More spares would delay the first machines of a large cluster. */
const MOST_SPARES = 40;

/** Programs that a cluster needs right after power-on, and those of its static pods. */
function programsAtBoot({ hosts }: Machines): string[] {
  const atPowerOn = hosts.flatMap(({ init }) => [
    ...init.filter(({ ownWorker }) => ownWorker === true).map(({ program }) => program),
    ...init
      .filter(({ ownWorker }) => ownWorker !== true)
      .map(({ program }) => program)
      .slice(0, 1),
  ]);
  const masters = hosts.filter(({ files: disk }) =>
    Object.keys(disk ?? {}).some((path) => path.endsWith('/etcd.yaml')),
  );
  return [
    ...atPowerOn,
    ...masters.flatMap(() => ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']),
  ].slice(0, MOST_SPARES);
}

/** The workers of one run. */
function workersFor(): { readonly spares: Spares; readonly dedicated: () => Follower; readonly pool: () => Follower } {
  // An isolated page can still lack shared memory, as in WebKitGTK.
  const answers = crossOriginIsolated && typeof SharedArrayBuffer === 'function' ? createSharedPorts() : undefined;
  const connect = (worker: Worker): WorkerPort => {
    const thread = threadOfWorker(worker);
    return answers?.portOf(thread) ?? portOf(thread);
  };
  const perProcess: WorkerFactory = (worker, program) => connect((files[program] ?? machine)(worker));
  const spares = createSpares(perProcess, (program) => (Object.hasOwn(files, program) ? program : 'machine'));
  const processors = Math.max(1, navigator.hardwareConcurrency);
  const common = { answers, parallel: processors, parallelWatched: Math.max(1, processors - 1) };
  return {
    spares,
    dedicated: () => createWorkers({ create: spares.create, ...common }),
    pool: () => createPool({ create: (name) => connect(everything(name)), size: Math.min(8, processors), ...common }),
  };
}

/** The open runs that can move between the thread and workers. */
const relays = new Set<RelayPlacement>();
/** The user's choice since the last run opened. Its branches have the options from before. */
let allowsWorkers: boolean | undefined;

/** The footprint of each open run, with all its copies. */
const footprints = new Set<() => number>();
const FOOTPRINT_INTERVAL_MS = 500;
/**
 * Web Workers can't share objects, so their copy of the processes is larger than the thread's. A relay has both while the workers follow,
 * and a third while they catch up.
 */
const COPIES = { off: 1, failed: 1, waiting: 1, workersOnly: 1.4, following: 2.4, rerunning: 3.4 } as const;

/** Real clients reach one run of a page at a time. */
let link: GatewayLink | undefined;
let behindGateway: { readonly session: Session; readonly tell: (state: GatewayLinkState) => void } | undefined;

const hub: HubWorker = {
  async open(options, watch, report) {
    const recording = options.recording === undefined ? undefined : parseRecording(options.recording);
    const topology = parseTopology(recording?.topology ?? options.topology);
    const recorded = await (recording === undefined
      ? options.choices && withSampleTexts(options)
      : choicesFor(recording));
    const restoring = topology.snapshot && (await import('../src/cluster/snapshot/restore.ts'));
    const { spares, dedicated, pool } = workersFor();
    if (options.unobserved !== true) allowsWorkers = undefined;
    let relay: RelayPlacement | undefined;
    let placement: Placement;
    if (!hasModuleWorkers()) placement = createInThread(programs);
    else if (options.placement === 'pool') placement = pool();
    else if (options.placement === 'workers' && options.fixed === true) placement = dedicated();
    else {
      placement = relay = createRelay({
        inThread: () => createInThread(programs),
        inWorkers: isLarge(topology) || topology.nodes === 'light' ? pool : dedicated,
        rerun: (other) => session.rerun(other),
        keepsBoot: options.unobserved !== true && (recording?.until ?? 0) < MAX_HURRY,
        listener: (workers) => report({ workers }),
      });
      relay.allowWorkers(allowsWorkers ?? options.placement === 'workers');
      relays.add(relay);
    }
    // The workers start while the certificates are made.
    if (placement.name === 'workers') spares.prepare(programsAtBoot(machinesOf(topology)));
    const { seed, epoch } = recording ?? options;
    const inputs = recording?.inputs ?? [];
    const hear = (text: string): void => {
      if (behindGateway?.session === session) link?.hear(text);
    };
    const machines = (restoring?.provisionRestored ?? provision)(topology, seed, epoch);
    const flow = createFlowControl(watch);
    const choices: (readonly [string, string])[] = [];
    let until = options.unobserved === true ? undefined : recording?.until;
    const session: HubSession = createSession({
      seed,
      epoch,
      topology: topologyJson(topology),
      machines,
      placement: topology.door ? tapOutput(placement, GatewayHost.program, hear) : placement,
      inputs,
      choices: recorded,
      onChoice: (subject, value) => choices.push([subject, value]),
      until,
      onInput: (input) => report({ input }),
      congestion: flow.congestion,
    });
    const changedFiles = followLaptop(machines, () => session.filesOf('laptop'));
    const footprint = (): number =>
      session.footprint() * COPIES[relay?.state.kind ?? (placement.name === 'in-thread' ? 'off' : 'workersOnly')];
    footprints.add(footprint);
    let measuredAt = 0;
    const reportFootprint = (): void => {
      if (performance.now() - measuredAt < FOOTPRINT_INTERVAL_MS) return;
      report({ footprint: { all: [...footprints].reduce((sum, of) => sum + of(), 0), own: session.footprint() } });
      measuredAt = performance.now();
    };
    const observe = async (): Promise<void> => {
      if (relay !== undefined) report({ workers: relay.state });
      const send = createThinning(() => until ?? 0, flow.send);
      await session.observe((batch, status) => {
        const files = changedFiles();
        if (files.size > 0) report({ files });
        if (choices.length > 0) report({ choices: choices.splice(0) });
        if (status.running) reportFootprint();
        send(batch, status);
      }, BATCH);
    };
    const closeGateway = async (): Promise<void> => {
      if (behindGateway?.session !== session) return;
      link?.shut();
      behindGateway = undefined;
    };
    // A new run starts at once, because the page is busy with its first picture now.
    if (options.unobserved !== true) await observe();
    // Bare machines and an empty start have no boot to hurry through.
    await session.setSpeed((topology.bare || topology.empty) && recording === undefined ? 1 : Infinity);
    if (recording === undefined) await session.resume();
    return proxy<HubRun>({
      session,
      observe,
      closeGateway,
      schedule: async (more) => session.schedule(more),
      inject: async (action) => session.inject(action),
      endReplay() {
        until = undefined;
        return session.endReplay();
      },
      async openGateway(offer, tell) {
        if (!topology.door || options.refusesClients === true) {
          link?.leave();
          return tell({ kind: 'without' });
        }
        const { url, token } = offer;
        if (token === undefined) return tell({ kind: 'locked' });
        const { inputs: all } = await session.export();
        if (behindGateway?.session !== session) link?.shut();
        behindGateway = { session, tell };
        link ??= new GatewayLink({
          tell: (state) => behindGateway?.tell(state),
          connect: (handlers) => connectGateway(url, token, handlers),
        });
        link.open(session, all, gatewayPkiOf(topology, seed, epoch));
      },
      async close() {
        footprints.delete(footprint);
        if (relay !== undefined) relays.delete(relay);
        await closeGateway();
        await session.stop();
        spares.stop();
      },
    });
  },
  hasWorkers: async () => hasModuleWorkers(),
  async allowWorkers(isAllowed) {
    allowsWorkers = isAllowed;
    for (const relay of relays) relay.allowWorkers(isAllowed);
  },
  async takeGateway() {
    link?.take();
  },
  async leaveGateway() {
    link?.leave();
  },
};

/** The page starts this file once more for each worker of its pool. */
const replayer: Replayer = {
  prove: async (...args) => (await import('../src/ui/proof/prover.ts')).proveInWorker(...args),
  findChange: async (...args) => (await import('../src/ui/proof/prover.ts')).findChangeInWorker(...args),
  grade: async (task) => (await import('../src/course/homework/replay.ts')).gradeWork(task),
  drill: async (job) => (await import('../src/drill/job.ts')).runJob(job),
  tryFault: async (job) => (await import('../src/drill/snapshot/job.ts')).runTrial(job),
  fix: async (input, before, drill, onProgress) =>
    (await import('../src/drill/fix/fix.ts')).fixDrill(input, drill, { before, onProgress }),
  checkLesson: async (...args) => (await import('../src/course/check/check.ts')).checkLesson(...args),
  playSeed: async (...args) => (await import('../src/course/experiment/runner.ts')).playSeed(...args),
  findNeeded: async (...args) => (await import('../src/course/check/needed.ts')).findNeeded(...args),
};

if (self.name.startsWith(POOL_WORKER)) serveWorker(programs);
else {
  // The page shows it. An `error` event would end all runs.
  addEventListener('unhandledrejection', ({ reason }) => postMessage({ unhandled: String(reason) }));
  expose({ ...hub, ...replayer });
}
