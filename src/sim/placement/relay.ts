import { MILLISECOND, type Micros } from '../env.ts';
import type { PlacementName } from '../session.ts';
import type { Delivery } from '../wire.ts';
import { Backlog } from './backlog.ts';
import type { Follower, PlacedWorker, Placement, WindowOutcome } from './placement.ts';

export interface Relay {
  /** Starts the run at once, and runs it whenever it hurries. */
  readonly first: Follower;
  /** Runs it while users watch. */
  readonly next: () => Follower;
  /** Default: `MAX_BACKLOG_BYTES`. */
  readonly maxBacklogBytes?: number;
}

/** Workers that lack more than this give up, and the run stays in one thread. From half of it on, they work even if the run has no rest. */
const MAX_BACKLOG_BYTES = 384_000_000;
/** A batch cannot be stopped, so a larger one would take the processors from a run that begins to hurry. */
const MAX_BATCH_WINDOWS = 1_000;
/** The thread repeats about two seconds of an idle cluster at once, because many small batches cost more. */
const THREAD_BATCH_WINDOWS = 300;
/** If the thread lacks more steps, the workers leave no time for it. The computer is then too busy for workers. */
const MAX_THREAD_BACKLOG = 5_000;
/** A single step or an input to a paused run stays with the workers. */
const HURRY_AFTER: Micros = 500 * MILLISECOND;

/**
 * Keeps two copies of all processes: one in this thread, and one in workers. One copy leads the run. The other repeats its steps in the
 * background, as long as the run leaves time for it. Processes are deterministic, so both reach the same state.
 *
 * The workers lead while users watch. The thread leads during the boot, because workers first have to load their code. It also leads at
 * high speeds, because it never waits for a message. Workers start only when users watch, so a run in the background has none.
 */
export function createRelay(relay: Relay): Placement {
  return new PlacementInTurns(relay);
}

class PlacementInTurns implements Placement {
  readonly #thread: Follower;
  readonly #createWorkers: () => Follower;
  readonly #maxBytes: number;
  #leader: Follower;
  #follower: Follower | undefined;
  /** The steps that the follower lacks. Undefined: the run stays where it is. */
  #backlog: Backlog | undefined = new Backlog();
  #repeating: Promise<void> | undefined;
  #watched = false;
  #resting = false;
  #inWindow = false;
  #lastWatched: Micros = 0;

  constructor({ first, next, maxBacklogBytes = MAX_BACKLOG_BYTES }: Relay) {
    this.#thread = this.#leader = first;
    this.#createWorkers = next;
    this.#maxBytes = maxBacklogBytes;
  }

  get name(): PlacementName {
    return this.#leader.name;
  }

  run(deliveries: readonly Delivery[], observed: boolean): WindowOutcome | Promise<WindowOutcome> {
    this.#resting = false;
    const now = deliveries[0]?.at ?? 0;
    if (this.#watched) this.#lastWatched = now;
    if (this.#backlog === undefined) return this.#leader.run(deliveries, observed);
    if (this.#watched && this.#follower === undefined) {
      this.#follower = this.#createWorkers();
      this.#follower.paced?.(true);
    }
    this.#inWindow = true;
    const hurries = now - this.#lastWatched > HURRY_AFTER || this.#backlog.length > MAX_THREAD_BACKLOG;
    const outcome =
      hurries && this.#leader !== this.#thread
        ? this.#returnToThread().then(() => this.#leader.run(deliveries, observed))
        : this.#leader.run(deliveries, observed);
    return outcome instanceof Promise
      ? outcome.then((settled) => this.#record(deliveries, settled))
      : this.#record(deliveries, outcome);
  }

  paced(watched: boolean): void {
    this.#watched = watched;
    this.#leader.paced?.(watched);
  }

  rested(): void {
    this.#resting = true;
    this.#follow();
  }

  end(group: string): void {
    this.#backlog?.addEnd(group);
    this.#leader.end(group);
  }

  workers(): readonly PlacedWorker[] {
    return this.#leader.workers();
  }

  terminate(worker: string): readonly string[] {
    const groups = this.#leader.terminate(worker);
    for (const group of groups) this.#backlog?.addEnd(group);
    return groups;
  }

  stop(): void {
    this.#stay();
    this.#leader.stop();
  }

  /** The follower never gets the deliveries of a lost group, because they may be what made it hang. */
  #record(deliveries: readonly Delivery[], outcome: WindowOutcome): WindowOutcome {
    this.#inWindow = false;
    const backlog = this.#backlog;
    if (backlog === undefined) return outcome;
    const lost = outcome.lost?.map(({ group }) => group);
    backlog.addWindow(lost === undefined ? deliveries : deliveries.filter(({ group }) => !lost.includes(group)));
    for (const group of lost ?? []) backlog.addEnd(group);
    if (backlog.bytes > this.#maxBytes) this.#stay();
    else if (backlog.bytes * 2 > this.#maxBytes) this.#follow();
    return outcome;
  }

  /** Starts the follower's next batch if there is time for it. Workers that have caught up take a watched run over. */
  #follow(): void {
    const backlog = this.#backlog;
    if (backlog === undefined || this.#follower === undefined || this.#repeating !== undefined) return;
    const inThread = this.#follower === this.#thread;
    if (backlog.length === 0) {
      if (!inThread && this.#watched && !this.#inWindow) this.#swap();
      return;
    }
    const hasTime = this.#resting || backlog.bytes * 2 > this.#maxBytes;
    if (hasTime && (!inThread || backlog.length >= THREAD_BATCH_WINDOWS)) void this.#repeat();
  }

  #repeat(): Promise<void> {
    const follower = this.#follower;
    if (this.#repeating !== undefined) return this.#repeating;
    if (follower === undefined || this.#backlog === undefined) return Promise.resolve();
    const { ended, windows } = this.#backlog.take(follower === this.#thread ? THREAD_BATCH_WINDOWS : MAX_BATCH_WINDOWS);
    for (const group of ended) follower.end(group);
    this.#repeating = follower.repeat(windows).then((repeated) => {
      this.#repeating = undefined;
      if (repeated) this.#follow();
      else this.#stay();
    });
    return this.#repeating;
  }

  async #returnToThread(): Promise<void> {
    while (this.#backlog !== undefined && (this.#backlog.length > 0 || this.#repeating !== undefined))
      await this.#repeat();
    this.#swap();
  }

  #swap(): void {
    const follower = this.#follower;
    if (follower === undefined) return;
    this.#follower = this.#leader;
    this.#leader = follower;
    // A follower leaves a processor to the leader.
    this.#follower.paced?.(true);
  }

  #stay(): void {
    const follower = this.#follower;
    this.#backlog = undefined;
    this.#follower = undefined;
    follower?.stop();
  }
}
