// A search asks for one trial at a time. While it runs that one, other threads run those that it will probably ask for next.
// It only ever sees the results that it asks for, so its answer doesn't depend on the number of threads.
import { MINUTE, type Micros } from '../sim/env.ts';

/** Other threads, which run jobs with `runTrial`. */
export interface SpareThreads<Job> {
  /** How many could start a job now. */
  idle(): Promise<number>;
  run(job: Job): Promise<unknown>;
}

/** A new thread has to load and warm up the simulator, which isn't worth it for a search that ends within this much virtual time. */
const MIN_REPLAYED = 5 * MINUTE;

type Listener = (now: Micros) => void;

export class Lookahead<Job, Result> {
  readonly #runHere: (job: Job, onSecond: Listener) => Promise<Result>;
  readonly #threads: SpareThreads<Job> | undefined;
  readonly #started = new Map<string, Promise<unknown>>();
  #replayed: Micros = 0;

  constructor(runHere: (job: Job, onSecond: Listener) => Promise<Result>, threads: SpareThreads<Job> | undefined) {
    this.#runHere = runHere;
    this.#threads = threads;
  }

  /** `upcoming`: the jobs that may follow, the most likely first. */
  async run(job: Job, upcoming: () => Promise<readonly Job[]>, onSecond: Listener): Promise<Result> {
    const known = await this.#started.get(JSON.stringify(job));
    if (known !== undefined) return known as Result;
    if (this.#threads && this.#replayed >= MIN_REPLAYED) await this.#start(this.#threads, upcoming);
    const earlier = this.#replayed;
    return this.#runHere(job, (now) => {
      this.#replayed = earlier + now;
      onSecond(now);
    });
  }

  async #start(threads: SpareThreads<Job>, upcoming: () => Promise<readonly Job[]>): Promise<void> {
    let idle = await threads.idle();
    for (const job of idle > 0 ? await upcoming() : []) {
      const id = JSON.stringify(job);
      if (this.#started.has(id)) continue;
      // If the thread fails, for example because its heap is smaller, the job runs here once it is needed.
      const result = threads.run(job).catch(() => undefined);
      this.#started.set(id, result);
      if (--idle === 0) return;
    }
  }
}

/** Counts the jobs of a pool with `size` threads, so that none has to wait in its queue. */
export function spareThreads<Job>(size: number, run: (job: Job) => Promise<unknown>): SpareThreads<Job> {
  let busy = 0;
  return {
    idle: async () => size - busy,
    run(job) {
      busy++;
      return run(job).finally(() => busy--);
    },
  };
}
