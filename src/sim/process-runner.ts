import { AssertionError } from '../lib/assert.ts';
import { createChoices } from './choices.ts';
import { digestOf } from './effect-digest.ts';
import type { Child, Choices, ConnectionHandlers, ProgramTable } from './env.ts';
import { FileMirror } from './file-mirror.ts';
import { createCollector } from './placement/collector.ts';
import { createChild, createEnd, createEnv, tellChild, type EnvHost } from './process-env.ts';
import { changeUsage } from './process-resources.ts';
import { MISSED_LIMIT, type ChildState, type ProcessState, type UsageMirror, type Waiting } from './process-state.ts';
import type { Arrival, Effect, EventResult, MissedEvent, ProcessEvent, StartInfo } from './wire.ts';

/** Waits until all pending microtasks have run. */
export type Hop = () => Promise<void>;

/** A result that still gets effects. */
type OpenResult = { -readonly [Key in keyof EventResult]: EventResult[Key] };

interface Mirror {
  readonly files: FileMirror;
  readonly usage: UsageMirror;
}

/** Runs the processes of a worker, or of a whole cluster in one thread. Takes events and returns effects. */
export class ProcessRunner {
  readonly #programs: ProgramTable;
  readonly #hop: Hop;
  readonly #processes = new Map<number, ProcessState>();
  /** Each group's copy of its host's files and counters. The group's processes share it. */
  readonly #mirrors = new Map<string, Mirror>();
  /** Processes with pending microtasks. */
  readonly #unsettled = new Set<ProcessState>();
  readonly #envHost: EnvHost;
  readonly #collect = createCollector(10_000);
  #observed = true;
  #choices: Choices = {};

  constructor(programs: ProgramTable, hop: Hop) {
    this.#programs = programs;
    this.#hop = hop;
    this.#envHost = {
      observed: () => this.#observed,
      unsettled: (state) => this.#unsettled.add(state),
      crashed: (state, error) => this.#crash(state, error),
      ended: (state) => this.#forget(state),
    };
  }

  /** Handles one window's deliveries in the order of time. Asynchronous only if a process has running tasks. */
  run(deliveries: readonly Arrival[], observed: boolean): EventResult[] | Promise<EventResult[]> {
    this.#observed = observed;
    this.#collect(deliveries.length);
    const results: OpenResult[] = [];
    const held = this.#pass(deliveries, results);
    return this.#unsettled.size === 0 ? this.#seal(results) : this.#settle(held, results);
  }

  /** Drops a group whose worker is lost. */
  drop(group: string): void {
    for (const state of [...this.#processes.values()]) if (state.group === group) this.#forget(state);
    this.#mirrors.delete(group);
  }

  /** Handles the deliveries that can run now. Returns those of processes with pending microtasks. */
  #pass(deliveries: readonly Arrival[], results: OpenResult[]): Arrival[] {
    const held: Arrival[] = [];
    for (const delivery of deliveries) {
      const state = this.#processes.get(delivery.to);
      if (state !== undefined && this.#unsettled.has(state)) held.push(delivery);
      else this.#handle(delivery, state, results);
    }
    return held;
  }

  async #settle(deliveries: readonly Arrival[], results: OpenResult[]): Promise<EventResult[]> {
    let held = deliveries;
    while (this.#unsettled.size > 0) {
      for (const state of this.#unsettled) releaseNext(state);
      await this.#hop();
      let quiescent = false;
      for (const state of this.#unsettled) {
        state.spawned = false;
        if (!state.dead && state.ready.length === 0) await takeLoad(state);
        if (state.dead || state.ready.length === 0) {
          this.#unsettled.delete(state);
          quiescent = true;
        }
      }
      if (quiescent && held.length > 0) held = this.#pass(held, results);
    }
    return this.#seal(results);
  }

  /** All effects are known now. An idle process must not keep those of its last event in memory. */
  #seal(results: OpenResult[]): EventResult[] {
    for (const result of results) {
      result.digest = digestOf(result.effects);
      const state = this.#processes.get(result.process);
      if (state !== undefined) state.effects = [];
    }
    return results;
  }

  #handle(delivery: Arrival, existing: ProcessState | undefined, results: OpenResult[]): void {
    const { event, at } = delivery;
    if (event.kind === 'start') {
      this.#start(delivery, event.start, results);
      return;
    }
    if (event.kind === 'usage') {
      const mirror = this.#mirrors.get(event.group);
      if (mirror !== undefined) changeUsage(mirror.usage, event.changes, at);
      return;
    }
    const state = existing;
    if (state === undefined || state.dead) return;
    if (event.kind === 'stop') {
      this.#forget(state);
      return;
    }
    if (event.kind === 'skew') {
      state.skew = event.skew;
      return;
    }
    if (event.kind === 'disk-full') {
      state.diskFull = event.full;
      return;
    }
    this.#open(state, at, 'cause' in event ? event.cause : undefined, results);
    try {
      dispatch(state, event, this.#envHost);
    } catch (error) {
      this.#crash(state, error);
    }
    this.#shut(state, results);
  }

  #start(delivery: Arrival, start: StartInfo, results: OpenResult[]): void {
    const { to: uid, at } = delivery;
    const { group } = start;
    const { files, usage } = this.#mirror(group, start.files);
    const state = createState(uid, start, usage);
    this.#processes.set(uid, state);
    this.#open(state, at, start.cause, results);
    const adopted = adopt(state, start);
    this.#choices = start.choices ?? this.#choices;
    const choices = createChoices(start, this.#choices, (subject, value) => {
      if (!state.dead) state.effects.push({ kind: 'choice', subject, value });
    });
    const program = Object.hasOwn(this.#programs, start.program) ? this.#programs[start.program] : undefined;
    try {
      if (program === undefined) {
        const error = `exec: "${start.program}": executable file not found in $PATH`;
        state.effects.push({ kind: 'exit', code: 127, error });
        this.#forget(state);
      } else program(createEnv(state, choices, start.args, files, adopted, this.#envHost));
    } catch (error) {
      this.#crash(state, error);
    }
    this.#shut(state, results);
  }

  #mirror(group: string, files: Readonly<Record<string, string>> | undefined): Mirror {
    const shared = this.#mirrors.get(group);
    if (shared !== undefined && files === undefined) return shared;
    const usage = { before: new Map(), latest: new Map(), from: 0 };
    const made = { files: new FileMirror(files ?? {}), usage };
    this.#mirrors.set(group, made);
    return made;
  }

  #open(state: ProcessState, at: number, cause: string | undefined, results: OpenResult[]): void {
    const effects: Effect[] = [];
    state.at = at;
    handleUnder(state, cause);
    state.effects = effects;
    results.push({ process: state.uid, at, effects, digest: 0 });
  }

  /** An event without effects has no result. Running tasks may still add effects. */
  #shut(state: ProcessState, results: OpenResult[]): void {
    if (state.effects.length === 0 && !this.#unsettled.has(state)) results.pop();
  }

  #crash(state: ProcessState, error: unknown): void {
    if (state.dead || state.onError?.(error) === true) return;
    const { cause } = state;
    state.effects.push({ kind: 'exit', code: 2, error: neutralReason(error), detail: detailOf(error), cause });
    this.#forget(state);
  }

  #forget(state: ProcessState): void {
    if (state.dead) return;
    state.dead = true;
    state.ready.length = 0;
    state.loads.length = 0;
    this.#processes.delete(state.uid);
  }
}

function releaseNext(state: ProcessState): void {
  // A new task runs its first microtasks with the event's cause, before any promise resolves.
  if (state.spawned || state.dead) return;
  const next = state.ready.shift();
  if (next === undefined) return;
  handleUnder(state, next.cause);
  next.release();
}

/** Waits for the first requested module. If it fails, the worker is lost, not the process. */
async function takeLoad(state: ProcessState): Promise<void> {
  const load = state.loads.shift();
  if (load !== undefined) (await load.fetched).deliver();
}

function createState(uid: number, start: StartInfo, usage: UsageMirror): ProcessState {
  return {
    uid,
    group: start.group,
    name: start.name,
    host: start.host,
    pid: start.pid,
    ip: start.ip,
    epoch: start.epoch,
    bootedAt: start.bootedAt,
    skew: start.skew,
    diskFull: start.diskFull ?? false,
    cpu: { isShort: false, limit: start.cgroup?.limits.cpu },
    idleMemory: start.cgroup?.idle.memory ?? 0,
    usage,
    at: 0,
    cause: undefined,
    startCause: start.cause,
    base: undefined,
    dead: false,
    effects: [],
    ready: [],
    loads: [],
    spawned: false,
    nextId: 1,
    nextStep: 1,
    timers: new Map(),
    callbacks: new Map(),
    rereads: new Map(),
    saves: new Map(),
    inspections: new Map(),
    computing: new Map(),
    listeners: new Map(),
    sockets: new Map(),
    ends: new Map(),
    children: new Map(),
    onSignal: undefined,
    onSystemOom: undefined,
    onInput: undefined,
    onError: undefined,
  };
}

function adopt(state: ProcessState, start: StartInfo): Child[] {
  return start.adopted.map(({ pid, name, program, args, missed }) => {
    const exit = missed.find((event) => event.kind === 'exit');
    const exited = exit?.kind === 'exit' ? exit.status : undefined;
    const entry: ChildState = { pid, name, program, args, handlers: undefined, missed: [...missed], exited };
    state.children.set(pid, entry);
    return createChild(state, entry);
  });
}

function dispatch(
  state: ProcessState,
  event: Exclude<ProcessEvent, { kind: 'start' | 'stop' | 'skew' | 'disk-full' | 'usage' }>,
  host: EnvHost,
): void {
  switch (event.kind) {
    case 'timer':
      return take(state, state.timers, event.id)?.fire();
    case 'fsynced':
    case 'folder-changed':
      return take(state, state.callbacks, event.id)?.fire();
    case 'files':
      return take(state, state.rereads, event.id)?.done(event);
    case 'computed':
      return take(state, state.computing, event.id)?.done(event.delay);
    case 'cpu':
      state.cpu = event;
      return;
    case 'system-oom':
      return state.onSystemOom?.(event.victim);
    case 'message':
      return state.ends.get(event.end)?.handlers.message?.(event.payload);
    case 'accept':
      return accept(state, event);
    case 'open': {
      const end = state.ends.get(event.end);
      if (end === undefined) return;
      end.certificate = event.certificate;
      handleUnder(state, end.cause);
      return end.handlers.open?.();
    }
    case 'close':
      return closeEnd(state, event);
    case 'refused':
      return state.listeners.get(event.listener)?.refused?.(event.remote, event.error);
    case 'datagram':
      return state.sockets.get(event.socket)?.message(event.payload, event.from);
    case 'datagram-refused':
      return state.sockets.get(event.socket)?.refused?.(event.by);
    case 'bind-error':
      return state.sockets.get(event.socket)?.error?.(event.reason);
    case 'listen-error': {
      const listener = state.listeners.get(event.listener);
      state.listeners.delete(event.listener);
      return listener?.error?.(event.reason);
    }
    case 'child-exit':
      return childEvent(state, event.pid, { kind: 'exit', status: event.status });
    case 'child-output':
      return childEvent(state, event.pid, { kind: 'output', text: event.text, stream: event.stream });
    case 'signal':
      if (state.onSignal !== undefined) return state.onSignal(event.signal);
      state.effects.push({ kind: 'exit', code: 128 + SIGNAL_NUMBERS[event.signal], signal: event.signal });
      return host.ended(state);
    case 'input':
      return state.onInput?.(event.text);
    case 'network':
      return take(state, state.saves, event.id)?.done(event.state);
    case 'machine':
      return take(state, state.inspections, event.id)?.done(event.machine);
  }
}

/** Handles the event and its tasks with this cause. */
function handleUnder(state: ProcessState, cause: string | undefined): void {
  state.cause = cause;
  state.base = cause;
}

const SIGNAL_NUMBERS = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGPWR: 30, SIGTERM: 15 } as const;

/** Removes a waiting callback, and continues under its cause. */
function take<T extends Pick<Waiting, 'cause'>>(
  state: ProcessState,
  waiting: Map<number, T>,
  id: number,
): T | undefined {
  const entry = waiting.get(id);
  waiting.delete(id);
  handleUnder(state, entry?.cause);
  return entry;
}

const NO_HANDLERS: ConnectionHandlers = {};

function accept(state: ProcessState, event: Extract<ProcessEvent, { kind: 'accept' }>): void {
  const { end, id, local, remote } = event;
  const entry = createEnd(state, end, id, local, remote, NO_HANDLERS, event.cause);
  entry.certificate = event.certificate;
  const listener = state.listeners.get(event.listener);
  // The listener was closed before it accepted the connection.
  if (listener === undefined) return entry.connection.close();
  state.ends.set(end, entry);
  entry.handlers = listener.accept(entry.connection);
}

function closeEnd(state: ProcessState, event: Extract<ProcessEvent, { kind: 'close' }>): void {
  const end = state.ends.get(event.end);
  if (end === undefined) return;
  end.closed = true;
  state.ends.delete(event.end);
  handleUnder(state, event.cause ?? end.cause);
  end.handlers.close?.(event.reason, event.tls);
}

function childEvent(state: ProcessState, pid: number, event: MissedEvent): void {
  const child = state.children.get(pid);
  if (child === undefined) return;
  if (event.kind === 'exit') {
    child.exited = event.status;
    state.children.delete(pid);
  }
  if (child.handlers !== undefined) return tellChild(child, event);
  child.missed.push(event);
  if (child.missed.length > MISSED_LIMIT) child.missed.shift();
}

/** The reason of a crash without engine-specific text. */
function neutralReason(error: unknown): string {
  if (!(error instanceof Error)) return 'panic';
  const ours = error instanceof AssertionError || !ENGINE_ERRORS.has(error.name);
  return ours ? `panic: ${error.message}` : `panic: ${error.name}`;
}

const ENGINE_ERRORS = new Set([
  'TypeError',
  'RangeError',
  'ReferenceError',
  'SyntaxError',
  'EvalError',
  'InternalError',
]);

function detailOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
