import type { Lease, Node, Pod } from '../api/types.gen.ts';
import { isConditionTrue } from '../api/conditions.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import { UsageError } from '../faults/index.ts';
import type { HostSpec } from '../sim/host-spec.ts';
import { Kernel } from '../sim/kernel/kernel.ts';
import { drainTrace } from '../sim/kernel/trace.ts';
import { createInThread } from '../sim/placement/in-thread.ts';
import type { Placement } from '../sim/placement/placement.ts';
import type { Choices, Input, InputAction } from '../sim/session.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { GodView } from '../observe/god-view.ts';
import { hasSnapshotStarted } from '../observe/store/snapshot-start.ts';
import { programs } from './programs.ts';
import { provisionRestored } from './snapshot/restore.ts';
import { defaultTopology, type Topology } from './topology.ts';

/** 2026-01-01T00:00:00Z: the default start of virtual time. */
export const DEFAULT_EPOCH: Micros = 1_767_225_600 * SECOND;

export interface ClusterOptions {
  readonly topology?: Partial<Topology>;
  readonly seed?: number;
  readonly epoch?: Micros;
  readonly inputs?: readonly Input[];
  readonly choices?: Choices | undefined;
  readonly placement?: Placement;
  /** Additional machines, such as clients of a test. */
  readonly hosts?: readonly HostSpec[];
  /** Called with every record after the view has it. */
  readonly onTrace?: (events: readonly TraceEvent[]) => void;
}

/** A whole cluster in this thread for tests, scenarios, random runs and benchmarks. */
export class Cluster {
  readonly kernel: Kernel;
  readonly view = new GodView();
  /** Files by URL, which commands on the laptop can download. */
  readonly internet = new Map<string, string>();
  readonly topology: Topology;
  readonly #onTrace: ((events: readonly TraceEvent[]) => void) | undefined;

  constructor(options: ClusterOptions = {}) {
    this.topology = { ...defaultTopology, ...options.topology };
    this.#onTrace = options.onTrace;
    const { seed = 1, epoch = DEFAULT_EPOCH } = options;
    const machines = provisionRestored(this.topology, seed, epoch, options.hosts);
    this.kernel = new Kernel({
      seed,
      epoch,
      machines,
      choices: options.choices,
      placement: options.placement ?? createInThread(programs),
      ...(options.inputs === undefined ? {} : { inputs: options.inputs }),
    });
    this.kernel.world.trace.observed = true;
  }

  /** Virtual time so far. */
  get now(): Micros {
    return this.kernel.horizon;
  }

  /** Runs window by window and checks `done` after new records. Resolves to true when it holds. */
  async #run(to: Micros, done?: () => boolean): Promise<boolean> {
    for (;;) {
      const more = this.kernel.window(to);
      const going = typeof more === 'boolean' ? more : await more;
      const events = drainTrace(this.kernel.world.trace, this.kernel.horizon);
      if (events.length > 0) {
        this.view.fold(events);
        this.#onTrace?.(events);
        if (done?.() === true) return true;
      }
      if (!going) return done?.() ?? false;
    }
  }

  async runFor(duration: Micros): Promise<void> {
    await this.#run(this.now + duration);
  }

  async runUntilTime(at: Micros): Promise<void> {
    await this.#run(at);
  }

  /** Returns false if the condition does not hold within `limit`. */
  async runUntil(condition: (view: GodView) => boolean, limit: Micros): Promise<boolean> {
    if (condition(this.view)) return true;
    return this.#run(this.now + limit, () => condition(this.view));
  }

  input(action: InputAction): Input {
    const input: Input = { ...action, at: this.now };
    this.kernel.addInput(input);
    return input;
  }

  /** Runs a `fault` command: `power-off worker-2`, `heal all`. */
  fault(command: string): void {
    this.input({ kind: 'fault', command });
  }

  /** Types a line into a terminal of the laptop and runs until the next prompt. Returns the output. */
  async type(line: string, limit: Micros = 120 * SECOND, session = 1): Promise<string> {
    if (!this.view.sessions.has(session)) {
      this.#send({ session, kind: 'open' });
      await this.runUntil((view) => view.sessions.get(session)?.prompt === true, 5 * SECOND);
    }
    this.view.sessions.set(session, { text: '', prompt: false });
    this.#send({ session, kind: 'line', text: line });
    const end = this.now + limit;
    const waits = (view: GodView): boolean => {
      const { prompt = false, wants, fault } = view.sessions.get(session) ?? {};
      return prompt || wants !== undefined || fault !== undefined;
    };
    let done: boolean;
    do done = await this.runUntil(waits, end - this.now);
    while (done && (this.#answerDownload(session) || this.#answerFault(session)));
    const text = this.view.sessions.get(session)?.text ?? '';
    if (done) return text;
    this.#send({ session, kind: 'interrupt' });
    await this.runFor(SECOND);
    return `${text}^C`;
  }

  /** As `runUntil`, and does the page's part for the commands of all terminals. */
  async runAnswering(done: () => boolean, limit: Micros): Promise<boolean> {
    const end = this.now + limit;
    const answers = (): boolean =>
      [...this.view.sessions.keys()].some((session) => this.#answerDownload(session) || this.#answerFault(session));
    while (await this.runUntil(() => done() || answers(), end - this.now)) if (done()) return true;
    return false;
  }

  /** Runs given inputs up to this time. They contain the answers to the commands' requests. */
  async replayUntil(at: Micros): Promise<void> {
    if (at > this.now) await this.#run(at);
    for (const [session, { text, prompt }] of this.view.sessions) this.view.sessions.set(session, { text, prompt });
  }

  /** Does the page's part if a command wants a file: the real internet has only those of `internet`. Returns false if none does. */
  #answerDownload(session: number): boolean {
    const { wants, ...rest } = this.view.sessions.get(session) ?? { text: '', prompt: false };
    if (wants === undefined) return false;
    this.view.sessions.set(session, rest);
    const body = this.internet.get(wants);
    const text = body === undefined ? undefined : JSON.stringify({ status: 200, statusText: '200 OK', body });
    this.#send({ session, kind: 'answer', ...(text === undefined ? {} : { text }) });
    return true;
  }

  /** Does the page's part of the command `fault`. Returns false if no such command waits. */
  #answerFault(session: number): boolean {
    const { fault, ...rest } = this.view.sessions.get(session) ?? { text: '', prompt: false };
    if (fault === undefined) return false;
    this.view.sessions.set(session, rest);
    try {
      this.kernel.faults.check(fault);
      this.fault(fault);
      this.#send({ session, kind: 'answer' });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.#send({ session, kind: 'answer', text: error.message });
    }
    return true;
  }

  /** Writes a file on the laptop, as the editor does. */
  async save(path: string, text: string): Promise<void> {
    this.#send({ session: 1, kind: 'file', path, text });
    await this.runFor(10_000);
  }

  #send(message: {
    readonly session: number;
    readonly kind: string;
    readonly text?: string;
    readonly path?: string;
  }): void {
    this.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify(message) });
  }

  /** Opens a URL from the internet and resolves to the answer. */
  async visit(url: string, limit: Micros = 60 * SECOND): Promise<GodView['visits'][number] | undefined> {
    const before = this.view.visits.length;
    this.input({ kind: 'text', process: 'internet/internet', text: JSON.stringify({ url }) });
    await this.runUntil((view) => view.visits.length > before, limit);
    return this.view.visits[before];
  }

  /** Boots until every node is Ready. */
  async boot(limit: Micros = 180 * SECOND): Promise<boolean> {
    let checked = -1;
    return this.runUntil((view) => {
      const changed = this.topology.snapshot ? view.revision : view.changedAt(NODES);
      if (changed === checked) return false;
      checked = changed;
      return areNodesReady(view, this.topology);
    }, limit);
  }

  hash(): string {
    return this.kernel.hash();
  }
}

const NODES = '/registry/minions/';

function isReadyNode(node: Node): boolean {
  return isConditionTrue(node.status?.conditions, 'Ready');
}

export function nodeCount({ workers, controlPlanes, controlPlaneNodes, empty }: Topology): number {
  if (empty) return 0;
  return workers + (controlPlaneNodes ? controlPlanes : 0);
}

/** Whether every node is Ready, or for a snapshot, whether all its machines have started. */
export function areNodesReady(view: GodView, topology: Topology): boolean {
  if (topology.snapshot) return hasSnapshotStarted(view, topology.machines ?? []);
  return view.isEvery(NODES, nodeCount(topology), isReadyNode);
}

export function readyNodes(view: GodView): string[] {
  return view
    .list<Node>(NODES)
    .filter(isReadyNode)
    .map((node) => node.metadata.name);
}

export function podsOf(view: GodView, namespace: string): Pod[] {
  return view.list<Pod>(`/registry/pods/${namespace}/`);
}

export function isReady(pod: Pod): boolean {
  return isConditionTrue(pod.status?.conditions, 'Ready') && pod.metadata.deletionTimestamp === undefined;
}

/** The machine that holds a lease of kube-system, such as `kube-scheduler`. */
export function holderOf(view: GodView, lease: string): string | undefined {
  return view.get<Lease>(`/registry/leases/kube-system/${lease}`)?.spec?.holderIdentity?.split('_')[0];
}
