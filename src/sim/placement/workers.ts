import { assert } from '../../lib/assert.ts';
import type { PlacementName } from '../session.ts';
import type { Delivery, EventResult } from '../wire.ts';
import type { Follower, LostGroup, PlacedWorker, WindowOutcome } from './placement.ts';
import { decodeAnswer, encodeRequest, type Texts } from './wire-format.ts';

/** The hub's connection to a worker. Each window sends one message in each direction. */
export interface WorkerPort {
  post(texts: Texts): void;
  onMessage(handler: (texts: Texts) => void): void;
  onError(handler: (reason: string) => void): void;
  terminate(): void;
}

/** Creates a group's worker. `program` is the first that it will run, and selects the worker's entry point. */
export type WorkerFactory = (worker: string, program: string) => WorkerPort;

/** Collects responses from workers that share memory with the hub. */
export interface Answers {
  /** Blocks until a response arrives, and passes it on. Returns false if that takes too long, and the event loop then delivers it. */
  wait(): boolean;
  /** Passes on the responses that have arrived, without blocking, and leaves the rest to the event loop. Returns whether there were any. */
  sleep(): boolean;
}

export interface WorkersOptions {
  readonly create: WorkerFactory;
  /** By default, all responses come through the event loop. */
  readonly answers?: Answers | undefined;
  /** The wall milliseconds allowed for one window. A slower worker is considered lost. */
  readonly deadline?: number;
  /** How many workers may run at once. Having more than there are cores would only add delay. */
  readonly parallel?: number;
  /** The same limit while users watch the run, which leaves a core free for the page. */
  readonly parallelWatched?: number;
}

const DEADLINE_MS = 10_000;
/** The first response includes the time to load the worker's code. Virtual time stands still meanwhile. */
const LOAD_DEADLINE_MS = 60_000;
/** Deadlines are polled, because one timer per message would cost too much. */
const CHECKS_PER_DEADLINE = 10;

/** One worker per group. A group is either a process with `ownWorker`, or all the other processes of a host. */
export function createWorkers(options: WorkersOptions): Follower {
  return new PlacementOverWorkers('workers', options, (group) => group);
}

/** Several groups per worker, assigned in the order of arrival. */
export function createPool(options: WorkersOptions & { readonly size: number }): Follower {
  const homes = new Map<string, string>();
  return new PlacementOverWorkers('pool', options, (group) => {
    const home = homes.get(group) ?? `pool-${(homes.size % options.size) + 1}`;
    homes.set(group, home);
    return home;
  });
}

interface Placed {
  readonly port: WorkerPort;
  readonly groups: Map<string, number>;
  /** Groups that ended since the last request. */
  ended: string[];
  answered: boolean;
  /** The deadline checks left before a busy worker is considered lost. Undefined while it is idle. */
  checksLeft: number | undefined;
}

class PlacementOverWorkers implements Follower {
  readonly name: PlacementName;
  readonly #create: WorkerFactory;
  readonly #answers: Answers | undefined;
  readonly #deadline: number;
  readonly #parallel: number;
  readonly #parallelWatched: number;
  #watched = false;
  #suspended = false;
  #observed = false;
  readonly #home: (group: string) => string;
  readonly #placed = new Map<string, Placed>();
  /** The windows that each worker has yet to be sent, whether live or for a replay. */
  readonly #waiting = new Map<string, Delivery[][]>();
  /** How many workers are busy with the current window. */
  #working = 0;
  #results: EventResult[] = [];
  /** Groups whose workers failed since the last window ended. */
  #lost: LostGroup[] = [];
  #finish: ((outcome: WindowOutcome) => void) | undefined;
  readonly #setTimeout = globalThis.setTimeout;
  #isCheckScheduled = false;

  constructor(name: PlacementName, options: WorkersOptions, home: (group: string) => string) {
    this.name = name;
    this.#create = options.create;
    this.#answers = options.answers;
    this.#deadline = options.deadline ?? DEADLINE_MS;
    this.#parallel = options.parallel ?? Infinity;
    this.#parallelWatched = options.parallelWatched ?? this.#parallel;
    this.#home = home;
  }

  run(deliveries: readonly Delivery[], observed: boolean): WindowOutcome | Promise<WindowOutcome> {
    this.#observed = observed;
    this.#assign(deliveries);
    this.#dispatch();
    while (this.#working > 0 && this.#answers?.wait() === true);
    return this.#working === 0 ? this.#outcome() : this.#finished();
  }

  async repeat(windows: readonly (readonly Delivery[])[]): Promise<boolean> {
    this.#observed = false;
    for (const deliveries of windows) this.#assign(deliveries);
    this.#dispatch();
    // The real run continues meanwhile, so this thread must not block.
    while (this.#working > 0 && this.#answers?.sleep() === true);
    const outcome = this.#isDone ? this.#outcome() : await this.#finished();
    return outcome.lost === undefined;
  }

  /** Adds a window for the workers of its deliveries. */
  #assign(deliveries: readonly Delivery[]): void {
    const added = new Map<string, Delivery[]>();
    for (const delivery of deliveries) {
      const worker = this.#home(delivery.group);
      const window = added.get(worker);
      if (window !== undefined) {
        window.push(delivery);
        continue;
      }
      const first = [delivery];
      added.set(worker, first);
      const windows = this.#waiting.get(worker);
      if (windows === undefined) this.#waiting.set(worker, [first]);
      else windows.push(first);
    }
  }

  #finished(): Promise<WindowOutcome> {
    return new Promise((resolve) => {
      this.#finish = resolve;
    });
  }

  paced(watched: boolean): void {
    this.#watched = watched;
  }

  suspend(isSuspended: boolean): void {
    if (isSuspended === this.#suspended) return;
    this.#suspended = isSuspended;
    this.#continue();
  }

  get #isDone(): boolean {
    return this.#working === 0 && this.#waiting.size === 0;
  }

  end(group: string): void {
    const worker = this.#home(group);
    const placed = this.#placed.get(worker);
    if (placed === undefined || !placed.groups.delete(group)) return;
    if (placed.groups.size === 0) this.#discard(worker, placed);
    else placed.ended.push(group);
  }

  workers(): readonly PlacedWorker[] {
    return [...this.#placed].map(([worker, { groups }]) => {
      let events = 0;
      for (const count of groups.values()) events += count;
      return { worker, groups: [...groups.keys()], events };
    });
  }

  terminate(worker: string): readonly string[] {
    const placed = this.#placed.get(worker);
    if (placed === undefined) return [];
    if (placed.checksLeft !== undefined || this.#waiting.has(worker)) {
      // The next window with this worker reports the loss.
      this.#lose(worker, placed, 'terminated');
      return [];
    }
    this.#discard(worker, placed);
    return [...placed.groups.keys()];
  }

  stop(): void {
    this.#waiting.clear();
    for (const [worker, placed] of [...this.#placed]) this.#lose(worker, placed, 'stopped');
    this.#lost = [];
  }

  /** Gives work to as many workers as may run at once. */
  #dispatch(): void {
    const most = this.#watched ? this.#parallelWatched : this.#parallel;
    for (const [worker, windows] of this.#waiting) {
      if (this.#suspended || this.#working >= most) return;
      this.#waiting.delete(worker);
      const placed = this.#place(worker, windows);
      if (placed === undefined) continue;
      // A shared line has room for only one request.
      assert(placed.checksLeft === undefined, 'a worker gets a request before it has responded to the last one');
      this.#working++;
      const deadline =
        placed.answered && windows.length === 1 ? this.#deadline : Math.max(this.#deadline, LOAD_DEADLINE_MS);
      placed.checksLeft = Math.ceil((deadline * CHECKS_PER_DEADLINE) / this.#deadline);
      const { ended } = placed;
      placed.ended = [];
      placed.port.post(encodeRequest({ observed: this.#observed, ended, windows }));
      if (!this.#isCheckScheduled) this.#scheduleCheck();
    }
  }

  /** Returns the worker for these windows, creating it if they start a process there. */
  #place(worker: string, windows: readonly (readonly Delivery[])[]): Placed | undefined {
    let placed = this.#placed.get(worker);
    if (placed === undefined) {
      // The worker is gone, so the message has no receiver.
      const first = windows.flat().find(({ event }) => event.kind === 'start');
      if (first?.event.kind !== 'start') return undefined;
      placed = this.#make(worker, first.event.start.program);
    }
    for (const window of windows)
      for (const { group } of window) placed.groups.set(group, (placed.groups.get(group) ?? 0) + 1);
    return placed;
  }

  #make(worker: string, program: string): Placed {
    const port = this.#create(worker, program);
    const placed: Placed = { port, groups: new Map(), ended: [], answered: false, checksLeft: undefined };
    this.#placed.set(worker, placed);
    port.onMessage((texts) => {
      if (placed.checksLeft === undefined) return;
      placed.answered = true;
      const answer = decodeAnswer(texts);
      if ('lost' in answer) this.#lose(worker, placed, answer.lost);
      else this.#settle(placed, answer);
    });
    port.onError((reason) => this.#lose(worker, placed, reason));
    return placed;
  }

  #scheduleCheck(): void {
    this.#isCheckScheduled = true;
    const setTimer = this.#setTimeout;
    setTimer(() => this.#checkDeadlines(), this.#deadline / CHECKS_PER_DEADLINE);
  }

  /** Drops workers that have missed their deadline, and keeps polling while any response is outstanding. */
  #checkDeadlines(): void {
    this.#isCheckScheduled = false;
    let awaited = false;
    for (const [worker, placed] of [...this.#placed]) {
      if (placed.checksLeft === undefined) continue;
      if (placed.checksLeft-- <= 0) this.#lose(worker, placed, 'missed its deadline');
      else awaited = true;
    }
    if (awaited) this.#scheduleCheck();
  }

  /** The worker has finished its part of the window, or is lost. */
  #settle(placed: Placed, results: readonly EventResult[]): void {
    placed.checksLeft = undefined;
    for (const result of results) this.#results.push(result);
    this.#working--;
    this.#continue();
  }

  #continue(): void {
    this.#dispatch();
    if (!this.#isDone || this.#finish === undefined) return;
    const finish = this.#finish;
    this.#finish = undefined;
    finish(this.#outcome());
  }

  #outcome(): WindowOutcome {
    const results = this.#results;
    const lost = this.#lost;
    this.#results = [];
    if (lost.length === 0) return { results };
    this.#lost = [];
    return { results, lost };
  }

  #lose(worker: string, placed: Placed, reason: string): void {
    if (this.#placed.get(worker) !== placed) return;
    this.#discard(worker, placed);
    for (const group of placed.groups.keys()) this.#lost.push({ group, reason });
    if (placed.checksLeft !== undefined) this.#settle(placed, []);
  }

  #discard(worker: string, placed: Placed): void {
    this.#placed.delete(worker);
    placed.port.terminate();
  }
}
