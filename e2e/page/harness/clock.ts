// The event loop of a page test. Pages and workers take all their timers and messages from it, so a test runs the same way on every
// machine and never waits for the wall clock.
import { Heap } from '../../../src/lib/heap.ts';

/** A loaded page or a worker. Its tasks end with it. */
export interface Realm {
  isAlive: boolean;
  reportError(error: unknown): void;
}

interface Task {
  readonly id: number;
  readonly at: number;
  readonly realm: Realm | undefined;
  readonly run: () => void;
}

/** How long a test waits for something, on this clock. */
const TIMEOUT_MS = 60_000;
const MIN_RETRY_MS = 10;
const MAX_RETRY_MS = 500;

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export class Clock {
  /** Milliseconds since the test began. */
  now = 0;
  /** The date at which the test began, in milliseconds since the Unix epoch. */
  epoch = Date.UTC(2027, 2, 1, 9);
  /** While this is set, the date stands still and timers keep firing. */
  fixedDate: number | undefined;
  /** Every task takes this many milliseconds, so that timers still fire while a worker is busy. */
  taskMs = 0.1;
  /** The owner of the running task and of the microtasks that follow it. */
  current: Realm | undefined;
  readonly #tasks = new Heap<Task>((a, b) => a.at - b.at || a.id - b.id);
  readonly #pending = new Set<number>();
  readonly #realWork = new Set<Promise<unknown>>();
  #lastId = 0;
  #waiting = 0;
  #isDriving = false;
  #isStopped = false;

  after(realm: Realm | undefined, milliseconds: number, run: () => void): number {
    const id = ++this.#lastId;
    this.#pending.add(id);
    this.#tasks.push({ id, at: this.now + Math.max(0, milliseconds || 0), realm, run });
    return id;
  }

  cancel(id: number): void {
    this.#pending.delete(id);
  }

  /** Stops time until work outside the clock has finished, such as a request to a real server. */
  hold<T>(work: Promise<T>): Promise<T> {
    const release = (): boolean => this.#realWork.delete(settled);
    const settled: Promise<unknown> = work.then(release, release);
    this.#realWork.add(settled);
    return work;
  }

  /** Runs tasks until the promise settles. Time only passes while a test waits like this. */
  async wait<T>(promise: Promise<T>, what: string, timeout = TIMEOUT_MS): Promise<T> {
    const error = new Error(`Timed out waiting for ${what}`);
    let timer = 0;
    const expired = new Promise<never>((_, reject) => (timer = this.after(undefined, timeout, () => reject(error))));
    this.#waiting++;
    void this.#drive();
    try {
      return await Promise.race([promise, expired]);
    } finally {
      this.#waiting--;
      this.cancel(timer);
    }
  }

  pass(milliseconds: number): Promise<void> {
    const passed = new Promise<void>((resolve) => this.after(undefined, milliseconds, resolve));
    return this.wait(passed, 'time to pass', milliseconds + TIMEOUT_MS);
  }

  /** Lets time pass until `attempt` no longer throws. */
  async retry<T>(attempt: () => T | Promise<T>, timeout = TIMEOUT_MS): Promise<T> {
    const start = this.now;
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (this.now - start >= timeout) throw error;
      }
      await this.pass(Math.min(MAX_RETRY_MS, MIN_RETRY_MS + (this.now - start) / 2));
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#tasks.clear();
  }

  async #drive(): Promise<void> {
    if (this.#isDriving) return;
    this.#isDriving = true;
    for (await nextTurn(); this.#waiting > 0 && !this.#isStopped; await nextTurn()) {
      if (this.#realWork.size > 0) await Promise.all(this.#realWork);
      else this.#runNext();
    }
    this.#isDriving = false;
  }

  #runNext(): void {
    const isCancelled = ({ id, realm }: Task): boolean => !this.#pending.has(id) || realm?.isAlive === false;
    let task = this.#tasks.peek();
    for (; task && isCancelled(task); task = this.#tasks.peek()) this.#tasks.pop();
    // fake-indexeddb works in Node's own immediates, which must finish before time jumps ahead.
    if (task === undefined || (task.at > this.now && process.getActiveResourcesInfo().includes('Immediate'))) return;
    this.#tasks.pop();
    this.#pending.delete(task.id);
    this.now = Math.max(this.now, task.at) + this.taskMs;
    this.current = task.realm;
    try {
      task.run();
    } catch (error) {
      if (task.realm === undefined) throw error;
      task.realm.reportError(error);
    }
  }
}

/** The clock of the running test. */
export let clock = new Clock();

export function resetClock(): void {
  clock.stop();
  clock = new Clock();
}

type Callback = (...args: unknown[]) => void;

/** The timer functions and `Date` for the realm that `owner` returns. */
export function timersOf(owner: () => Realm | undefined) {
  const date = (): number => clock.fixedDate ?? Math.floor(clock.epoch + clock.now);
  const intervals = new Map<number, number>();
  const clear = (id: number): void => {
    clock.cancel(intervals.get(id) ?? id);
    intervals.delete(id);
  };
  return {
    setTimeout: (run: Callback, ms = 0, ...args: unknown[]) => clock.after(owner(), ms, () => run(...args)),
    setImmediate: (run: Callback) => clock.after(owner(), 0, run),
    setInterval(run: Callback, ms = 0): number {
      const realm = owner();
      const tick = (): void => {
        intervals.set(id, clock.after(realm, ms, tick));
        run();
      };
      const id = clock.after(realm, ms, tick);
      return id;
    },
    clearTimeout: clear,
    clearInterval: clear,
    Date: dateClassOf(date),
  };
}

/** A separate function, so that code which replaces `Date.now` can't change the date for Node and the tests that follow. */
function dateClassOf(now: () => number): object {
  function TestDate(...args: unknown[]): Date {
    return Reflect.construct(Date, args.length === 0 ? [now()] : args);
  }
  return Object.assign(TestDate, { prototype: Date.prototype, now, parse: Date.parse, UTC: Date.UTC });
}
