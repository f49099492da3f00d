// Runs processes on one thread: it takes deliveries from the kernel and returns their effects.
import { assert, AssertionError } from '../../lib/assert.ts';
import { createChoices } from '../choices.ts';
import type { Child, Choices, ProgramTable } from '../env.ts';
import { createCollector } from '../placement/collector.ts';
import type { Arrival, Effect, EventResult, StartInfo } from '../wire.ts';
import { createChild } from './children.ts';
import { createEnv, type EnvHost } from './create-env.ts';
import { dispatch, setEventCause } from './dispatch.ts';
import { digestOf } from './effect-digest.ts';
import { FileMirror } from './file-mirror.ts';
import { changeUsage } from './resources.ts';
import type { ChildState, ProcessState, UsageMirror } from './state.ts';

/** Waits until all pending microtasks have run. */
export type Hop = () => Promise<void>;

/** A result that is still collecting effects. */
type OpenResult = { -readonly [Key in keyof EventResult]: EventResult[Key] };

interface Mirror {
  readonly files: FileMirror;
  readonly usage: UsageMirror;
}

/** Runs the processes of one worker, or all processes in a single-threaded run. */
export class ProcessRunner {
  readonly #programs: ProgramTable;
  readonly #hop: Hop;
  readonly #processes = new Map<number, ProcessState>();
  /** Each worker group's copy of its host's files and counters, shared by the group's processes. */
  readonly #mirrors = new Map<string, Mirror>();
  /** Processes with pending microtasks. */
  readonly #unsettled = new Set<ProcessState>();
  readonly #envHost: EnvHost;
  readonly #collect: (work: number) => void;
  #observed = true;
  #choices: Choices = {};

  /** `collectEvery`: the number of deliveries between two garbage collections. */
  constructor(programs: ProgramTable, hop: Hop, collectEvery = 10_000) {
    this.#programs = programs;
    this.#hop = hop;
    this.#collect = createCollector(collectEvery);
    this.#envHost = {
      observed: () => this.#observed,
      unsettled: (state) => this.#unsettled.add(state),
      crashed: (state, error) => this.#crash(state, error),
      ended: (state) => this.#forget(state),
    };
  }

  /** Handles one window's deliveries in time order. Returns a promise only if a process has pending tasks. */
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

  /** Handles the deliveries that can run now, and returns those whose process still has pending microtasks. */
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

  /** Computes the digests once all effects are known, and releases the effects so that idle processes don't keep them in memory. */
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
    this.#openResult(state, at, 'cause' in event ? event.cause : undefined, results);
    try {
      dispatch(state, event, this.#envHost);
    } catch (error) {
      this.#crash(state, error);
    }
    this.#closeResult(state, results);
  }

  #start(delivery: Arrival, start: StartInfo, results: OpenResult[]): void {
    const { to: uid, at } = delivery;
    const { files, usage } = this.#mirror(start);
    const state = createState(uid, start, usage);
    this.#processes.set(uid, state);
    this.#openResult(state, at, start.cause, results);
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
    this.#closeResult(state, results);
  }

  #mirror({ group, files, attachedDisks }: StartInfo): Mirror {
    const shared = this.#mirrors.get(group);
    if (shared !== undefined && files === undefined) return shared;
    const usage = { before: new Map(), latest: new Map(), from: 0 };
    const made = { files: new FileMirror(files ?? {}, attachedDisks), usage };
    this.#mirrors.set(group, made);
    return made;
  }

  #openResult(state: ProcessState, at: number, cause: string | undefined, results: OpenResult[]): void {
    assert(at >= state.at, 'a process gets its events out of order');
    const effects: Effect[] = [];
    state.at = at;
    setEventCause(state, cause);
    state.effects = effects;
    results.push({ process: state.uid, at, effects, digest: 0 });
  }

  /** Discards the result of an event that had no effects, unless pending tasks may still add some. */
  #closeResult(state: ProcessState, results: OpenResult[]): void {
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
  setEventCause(state, next.cause);
  next.release();
}

/** Waits for the oldest requested module. A failed load counts as a lost worker, not as a crash of the process. */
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

/** Describes a crash without any text that depends on the JavaScript engine. */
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
