import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GatewayHost, gatewayInputText } from '../api/protocols/gateway.ts';
import type { GatewayPki } from '../api/protocols/page-gateway.ts';
import { LATEST_VERSION } from '../api/releases.ts';
import { Cluster as Simulation, DEFAULT_EPOCH, nodeCount, readyNodes } from '../cluster/cluster.ts';
import { parseCondition } from '../observe/conditions/index.ts';
import { programs } from '../cluster/programs.ts';
import { gatewayPkiOf } from '../cluster/provision.ts';
import { StoryObserver } from '../observe/story/observer.ts';
import { parseTopology, topologyJson } from '../cluster/topology.ts';
import { parseDuration } from '../lib/duration.ts';
import { MILLISECOND } from '../lib/time.ts';
import { withNeededFormat } from '../recording/format.ts';
import { BUILD } from '../sim/build.ts';
import { SECOND, type JsonObject, type Micros } from '../sim/env.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import { tapOutput } from '../sim/placement/tap.ts';
import type { Recording } from '../sim/session.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { GatewayServer } from '../gateway/gateway-server.ts';
import { newSecret } from '../gateway/guard.ts';
import { checkClusterFits, createHeapCheck, HeapLimitError, rescueRun } from '../gateway/heap-limit.ts';
import { kubeconfigOf, writeKubeconfig } from '../gateway/kubeconfig.ts';
import { listenLocally } from '../gateway/listen.ts';
import { Upgrades } from '../gateway/upgrade.ts';
import type { Cluster, ClusterOptions, Duration, Kubeconfig, TimeoutOptions } from './types.ts';

const DEFAULT_TIMEOUT = '10m';
const MAX_SEED = 0xffffffff;
/** After the boot, the load balancer needs this time for its first health checks. */
const SETTLE_TIME = 5 * SECOND;
/** A served cluster follows real time in steps. It does not catch up with more than MAX_STEP_MS. */
const STEP_INTERVAL_MS = 2;
const MAX_STEP_MS = 100;
const STOPPED = 'the cluster was stopped';
const SHAPE_OPTIONS = ['controlPlanes', 'workers', 'zones', 'cloud', 'bare'] as const;

export class RunningCluster implements Cluster {
  readonly #simulation: Simulation;
  readonly #pki: GatewayPki;
  readonly #start: Pick<Recording, 'seed' | 'topology' | 'epoch'>;
  readonly #observer = new StoryObserver();
  /** The end of the last call. */
  #queue: Promise<unknown> = Promise.resolve();
  #gateway: GatewayServer | undefined;
  #kubeconfig: Kubeconfig | undefined;
  /** The temporary folder of the kubeconfig. */
  #folder: string | undefined;
  /** The reason why the cluster takes no more calls. */
  #ended: unknown;
  /** Called after each batch of the trace until the cluster has booted. */
  #whileBooting: (() => void) | undefined;

  static async boot({ signal, onProgress, snapshot, ...options }: ClusterOptions): Promise<RunningCluster> {
    signal?.throwIfAborted();
    const conflict = options.empty === true && SHAPE_OPTIONS.find((name) => (options[name] ?? false) !== false);
    if (conflict)
      throw new Error(`empty cannot be combined with ${conflict}: the command that creates the cluster decides`);
    const cluster = new RunningCluster(options, snapshot === undefined ? {} : await describedBy(snapshot, options));
    const simulation = cluster.#simulation;
    let reportedAt = -SECOND;
    const report = (): void => {
      reportedAt = simulation.now;
      onProgress?.({ readyNodes: readyNodes(simulation.view).length, nodes: nodeCount(simulation.topology) });
    };
    cluster.#whileBooting = () => {
      signal?.throwIfAborted();
      if (simulation.now - reportedAt >= SECOND) report();
    };
    if (options.bare !== true && !(await simulation.boot())) throw new Error('not every node became Ready');
    await simulation.runFor(SETTLE_TIME);
    cluster.#whileBooting = undefined;
    report();
    return cluster;
  }

  private constructor(
    {
      seed = 1,
      startTime,
      version = LATEST_VERSION,
      controlPlanes = 3,
      workers = 3,
      nodes = 'full',
      zones = 1,
      cloud = false,
      bare = false,
      empty = false,
      ...rest
    }: ClusterOptions,
    described: JsonObject,
  ) {
    const [unknown] = Object.keys(rest);
    if (unknown !== undefined) throw new Error(`unknown option ${unknown}`);
    if (!Number.isInteger(seed) || seed < 0 || seed > MAX_SEED)
      throw new Error(`seed must be a whole number up to ${MAX_SEED}: got ${seed}`);
    if (startTime !== undefined && !(startTime instanceof Date && startTime.getTime() >= 0))
      throw new Error('startTime must be a valid Date in 1970 or later');
    const epoch = startTime === undefined ? DEFAULT_EPOCH : startTime.getTime() * MILLISECOND;
    const topology = parseTopology({
      version,
      controlPlanes,
      workers,
      nodes,
      zones,
      cloud,
      bare,
      empty,
      ...described,
      door: true,
      secret: newSecret(),
    });
    checkClusterFits(topology);
    const checkHeap = createHeapCheck();
    const placement = tapOutput(createInThread(programs), GatewayHost.program, (text) => this.#gateway?.hear(text));
    const onTrace = (events: readonly TraceEvent[]): void => {
      this.#observer.see(events);
      // This check also ends a call that is under way.
      this.#checkRunning();
      this.#whileBooting?.();
      checkHeap();
    };
    this.#simulation = new Simulation({ topology, seed, epoch, placement, onTrace });
    this.#start = { seed, topology: topologyJson(topology), epoch };
    this.#pki = gatewayPkiOf(topology, seed, epoch);
  }

  type(line: string, { timeout = DEFAULT_TIMEOUT }: TimeoutOptions = {}): Promise<string> {
    return this.#inTurn(async (simulation) => {
      const limit = microsOf(timeout);
      const end = simulation.now + limit;
      const output = await simulation.type(line, limit);
      if (simulation.now > end) throw new Error(`"${line}" did not finish within ${textOf(timeout)}:\n${output}`);
      return output;
    });
  }

  writeFile(path: string, text: string): Promise<void> {
    return this.#inTurn(async (simulation) => {
      if (typeof path !== 'string' || typeof text !== 'string')
        throw new TypeError('writeFile needs a path and the file contents, both as strings');
      await simulation.save(path, text);
    });
  }

  fault(command: string): Promise<void> {
    return this.#inTurn(async (simulation) => {
      simulation.kernel.faults.check(command);
      simulation.fault(command);
      await simulation.runFor(1);
    });
  }

  runFor(duration: Duration): Promise<void> {
    return this.#inTurn((simulation) => simulation.runFor(microsOf(duration)));
  }

  async runUntil(
    condition: string | (() => boolean | Promise<boolean>),
    { timeout = DEFAULT_TIMEOUT }: TimeoutOptions = {},
  ): Promise<number> {
    const limit = microsOf(timeout);
    const start = await this.#inTurn(async ({ now }) => now);
    const isText = typeof condition === 'string';
    const holds = await (isText ? this.#untilText(condition, limit) : this.#untilTrue(condition, start + limit));
    if (!holds) throw new Error(`${isText ? `"${condition}"` : 'the condition'} was not met within ${textOf(timeout)}`);
    return (this.#simulation.now - start) / MILLISECOND;
  }

  #untilText(condition: string, limit: Micros): Promise<boolean> {
    const holds = parseCondition(condition);
    let checked = -1;
    return this.#inTurn((simulation) =>
      simulation.runUntil((view) => {
        if (view.revision === checked) return false;
        checked = view.revision;
        return holds(view);
      }, limit),
    );
  }

  /** The function may call the cluster, so it runs between turns. */
  async #untilTrue(holds: () => boolean | Promise<boolean>, end: Micros): Promise<boolean> {
    while (!(await holds())) {
      if (this.#simulation.now >= end) return false;
      await this.#inTurn((simulation) => simulation.runUntilTime(Math.min(simulation.now + SECOND, end)));
    }
    return true;
  }

  serve({ port = 0 }: { readonly port?: number } = {}): Promise<Kubeconfig> {
    return this.#inTurn(async () => (this.#kubeconfig ??= await this.#openGateway(port)));
  }

  async #openGateway(port: number): Promise<Kubeconfig> {
    const gateway = new GatewayServer({
      send: (input) =>
        void this.#simulation.input({ kind: 'text', process: GatewayHost.process, text: gatewayInputText(input) }),
      closed: () => (this.#ended === undefined ? undefined : STOPPED),
    });
    new Upgrades(gateway);
    gateway.serve(this.#pki);
    const server = `https://127.0.0.1:${await listenLocally(gateway.server, port)}`;
    this.#gateway = gateway;
    this.#folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
    const kubeconfig = { server, path: join(this.#folder, 'kubeconfig'), text: kubeconfigOf(server, this.#pki) };
    writeKubeconfig(kubeconfig.path, kubeconfig.text);
    // The next call reports an error of the run.
    this.#followRealTime().catch((error: unknown) => (this.#ended ??= error));
    return kubeconfig;
  }

  async #followRealTime(): Promise<void> {
    for (let last = performance.now(); this.#ended === undefined;) {
      await sleep(STEP_INTERVAL_MS);
      const now = performance.now();
      await this.runFor(Math.min(now - last, MAX_STEP_MS));
      last = now;
    }
  }

  save(): Promise<string> {
    return this.#queue.then(() => {
      if (!(this.#ended instanceof HeapLimitError)) this.#checkRunning();
      return this.#recordingText();
    });
  }

  #recordingText(): string {
    const { kernel, now } = this.#simulation;
    const results = { until: now, hash: kernel.hash(), choices: kernel.choices.all(), story: this.#observer.story() };
    const recording: Recording = {
      format: 'kubarium/2',
      build: BUILD,
      ...this.#start,
      inputs: kernel.inputs,
      ...results,
    };
    return JSON.stringify(withNeededFormat(recording));
  }

  async stop(): Promise<void> {
    this.#ended = new Error(STOPPED);
    await this.#queue;
    const gateway = this.#gateway;
    this.#gateway = undefined;
    await gateway?.close();
    if (this.#folder !== undefined) rmSync(this.#folder, { recursive: true, force: true });
  }

  /** Only one call at a time may run the simulation. */
  #inTurn<T>(call: (simulation: Simulation) => Promise<T>): Promise<T> {
    const result = this.#queue.then(async () => {
      this.#checkRunning();
      try {
        return await call(this.#simulation);
      } catch (error) {
        if (!(error instanceof HeapLimitError)) throw error;
        this.#ended = new HeapLimitError(`${error.message} ${rescueRun(this.#recordingText())}`);
        throw this.#ended;
      }
    });
    // The caller gets the error. The next call must still run.
    this.#queue = result.catch(() => undefined);
    return result;
  }

  #checkRunning(): void {
    if (this.#ended !== undefined) throw this.#ended;
  }
}

async function describedBy(snapshot: unknown, options: ClusterOptions): Promise<JsonObject> {
  const names = [...SHAPE_OPTIONS, 'empty', 'version', 'nodes'] as const;
  const conflict = names.find((name) => ![undefined, false, 'light'].some((harmless) => options[name] === harmless));
  if (conflict) throw new Error(`snapshot cannot be combined with ${conflict}: the snapshot decides`);
  return (await import('./read-snapshot.ts')).readSnapshotOption(snapshot);
}

function microsOf(duration: Duration): Micros {
  const micros = typeof duration === 'string' ? parseDuration(duration) : Math.round(duration * MILLISECOND);
  if (!Number.isSafeInteger(micros) || micros < 0)
    throw new Error(
      `a duration must be a string such as "90s" or a number of milliseconds, and cannot be negative: got ${duration}`,
    );
  return micros;
}

function textOf(duration: Duration): string {
  return typeof duration === 'string' ? duration : `${duration}ms`;
}
