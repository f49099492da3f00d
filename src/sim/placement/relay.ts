import { MILLISECOND, MINUTE, type Micros } from '../env.ts';
import { createWallClock } from '../pacing.ts';
import type { PlacementName } from '../session.ts';
import type { Delivery } from '../wire.ts';
import { Backlog } from './backlog.ts';
import { createTurn } from './hop.ts';
import type { Follower, PlacedWorker, Placement, WindowOutcome } from './placement.ts';
import type { Rerun } from './rerun.ts';
import { tapSteps } from './tap.ts';

export interface Relay {
  /** The first one starts the run immediately, and leads whenever it is fast-forwarding. Each rerun gets another. */
  readonly inThread: () => Follower;
  /** Leads the run while users watch. */
  readonly inWorkers: () => Follower;
  /** New workers need all steps since the start of the run. */
  readonly rerun: (placement: Placement) => Rerun;
  /** The run is on screen, so it will soon need workers. Keeping the steps of its boot saves them a rerun. */
  readonly keepsBoot?: boolean;
  readonly listener?: (state: WorkersState) => void;
  /** Default: `MAX_BACKLOG_BYTES`. */
  readonly maxBacklogBytes?: number;
}

/** `following`: the workers lead, or only need steps that are in the backlog. `failed`: they restart only on request. */
export type WorkersState =
  | { readonly kind: 'off' | 'waiting' | 'following' }
  | { readonly kind: 'rerunning'; readonly percent: number }
  | { readonly kind: 'failed'; readonly reason: string };

export interface RelayPlacement extends Placement {
  readonly state: WorkersState;
  /** With false, the workers are stopped and the run stays in this thread. */
  allowWorkers(isAllowed: boolean): void;
}

/** The workers are stopped if their backlog exceeds this size, or if the run has been fast-forwarding for longer than MAX_HURRY. */
const MAX_BACKLOG_BYTES = 96_000_000;
export const MAX_HURRY: Micros = 10 * MINUTE;
/** About two seconds of a typical idle run. Smaller batches have more overhead, and a larger one would block the thread for too long. */
const BATCH_WINDOWS = 300;
/** If the thread falls this many steps behind, the workers are leaving it no time, so the computer is too busy for workers. */
const MAX_THREAD_BACKLOG = 5_000;
/** Shorter advances, such as a single step or an input to a paused run, stay with the workers. */
const HURRY_AFTER: Micros = 500 * MILLISECOND;
/** How long a rerun may hold up the real run at a time. */
const RERUN_SLICE_MS = 4;

/**
 * Keeps two copies of every process: one in this thread, and one in workers. One copy leads the run, and the other replays its steps in the
 * background whenever the run is idle. Processes are deterministic, so both reach the same state.
 *
 * The workers lead while users watch. The thread leads during boot, while the workers are still loading, and at high speeds, because it never
 * waits for a message. Workers only start once users watch, and are stopped during a long fast-forward, whose backlog would fill the memory.
 */
export function createRelay(relay: Relay): RelayPlacement {
  return new RelayedPlacement(relay);
}

/** The copy that isn't leading. */
interface Second {
  placement: Follower;
  /** The steps that it has yet to replay. They come from the leader, or from a rerun until that has caught up. */
  readonly backlog: Backlog;
  rerun?: Rerun | undefined;
  /** The work that it is doing now. */
  work?: Promise<void> | undefined;
}

class RelayedPlacement implements RelayPlacement {
  readonly #relay: Relay;
  readonly #thread: Follower;
  readonly #clock = createWallClock(createTurn());
  #leader: Follower;
  #second: Second | undefined;
  #state: WorkersState = { kind: 'waiting' };
  #watched = false;
  #resting = false;
  #inWindow = false;
  #hasBegun = false;
  #lastWatched: Micros = 0;

  constructor(relay: Relay) {
    this.#relay = relay;
    this.#thread = this.#leader = relay.inThread();
  }

  get name(): PlacementName {
    return this.#leader.name;
  }

  get state(): WorkersState {
    return this.#state;
  }

  allowWorkers(isAllowed: boolean): void {
    const workersLead = this.#leader !== this.#thread;
    // If the workers are leading, they stop at the next window, because the thread has to catch up first.
    if (!isAllowed && !workersLead) this.#dropSecond();
    if (!isAllowed) this.#setState({ kind: 'off' });
    else if (workersLead) this.#setState({ kind: 'following' });
    else if (this.#second === undefined) this.#setState({ kind: 'waiting' });
  }

  run(deliveries: readonly Delivery[], observed: boolean): WindowOutcome | Promise<WindowOutcome> {
    this.#resting = false;
    const now = deliveries[0]?.at ?? 0;
    if (this.#watched) this.#lastWatched = now;
    const hurried = now - this.#lastWatched;
    const isFromStart = !this.#hasBegun && this.#relay.keepsBoot === true;
    this.#hasBegun = true;
    if ((this.#watched || isFromStart) && this.#state.kind === 'waiting') this.#startWorkers(isFromStart);
    else if (this.#leader === this.#thread && this.#second !== undefined && (hurried > MAX_HURRY || this.#isFull())) {
      this.#dropSecond();
      this.#setState({ kind: 'waiting' });
    }
    this.#inWindow = true;
    const outcome = this.#needsThread(hurried)
      ? this.#returnToThread().then(() => this.#leader.run(deliveries, observed))
      : this.#leader.run(deliveries, observed);
    return outcome instanceof Promise
      ? outcome.then((settled) => this.#record(deliveries, settled))
      : this.#record(deliveries, outcome);
  }

  paced(watched: boolean): void {
    this.#watched = watched;
    this.#leader.paced?.(watched);
    this.#second?.placement.suspend?.(!watched);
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
    this.#state = { kind: 'off' };
    this.#dropSecond();
    this.#leader.stop();
  }

  /** The backlog, unless a rerun is still filling it in place of the leader. */
  get #backlog(): Backlog | undefined {
    return this.#second?.rerun === undefined ? this.#second?.backlog : undefined;
  }

  #isFull(): boolean {
    return (this.#backlog?.bytes ?? 0) > (this.#relay.maxBacklogBytes ?? MAX_BACKLOG_BYTES);
  }

  #needsThread(hurried: Micros): boolean {
    if (this.#second?.placement !== this.#thread) return false;
    const isBusy = (this.#backlog?.length ?? 0) > MAX_THREAD_BACKLOG || this.#isFull();
    return hurried > HURRY_AFTER || isBusy || this.#state.kind === 'off';
  }

  /** Each worker is created when it gets its first step. */
  #startWorkers(isFromStart: boolean): void {
    const { inThread, inWorkers, rerun } = this.#relay;
    const [placement, backlog] = [inWorkers(), new Backlog()];
    placement.paced?.(true);
    this.#second = { placement, backlog, rerun: isFromStart ? undefined : rerun(tapSteps(inThread(), backlog)) };
    this.#setState(isFromStart ? { kind: 'following' } : { kind: 'rerunning', percent: 0 });
  }

  /** The second copy never gets the deliveries of a lost group, because they may be what made it hang. */
  #record(deliveries: readonly Delivery[], outcome: WindowOutcome): WindowOutcome {
    this.#inWindow = false;
    const backlog = this.#backlog;
    if (backlog === undefined) return outcome;
    const lost = outcome.lost?.map(({ group }) => group);
    backlog.addWindow(lost === undefined ? deliveries : deliveries.filter(({ group }) => !lost.includes(group)));
    for (const group of lost ?? []) backlog.addEnd(group);
    return outcome;
  }

  /** Gives the second copy more work if there is time for it. Workers that have caught up take over a watched run. */
  #follow(): void {
    const second = this.#second;
    if (second === undefined || second.work !== undefined) return;
    const { backlog, rerun } = second;
    const isThread = second.placement === this.#thread;
    const hasTime = this.#resting && (isThread ? backlog.length >= BATCH_WINDOWS : this.#watched);
    if (rerun !== undefined && backlog.length < BATCH_WINDOWS) {
      if (hasTime) this.#startWork(second, this.#rerun(second, rerun));
    } else if (backlog.length > 0) {
      if (hasTime) this.#startWork(second, this.#repeat(second));
    } else if (!isThread && this.#watched && !this.#inWindow) this.#swap(second);
  }

  #startWork(second: Second, work: Promise<void>): void {
    second.work = work.then(
      () => {
        second.work = undefined;
        this.#follow();
      },
      (error: unknown) => {
        // Dropping a copy stops its workers, so this error is expected.
        if (second !== this.#second) return;
        this.#dropSecond();
        this.#setState({ kind: 'failed', reason: error instanceof Error ? error.message : String(error) });
      },
    );
  }

  async #rerun(second: Second, rerun: Rerun): Promise<void> {
    await this.#clock.turn();
    const end = this.#clock.now() + RERUN_SLICE_MS;
    while (second === this.#second && this.#clock.now() < end) {
      if (await rerun.step()) continue;
      if (second !== this.#second || this.#inWindow) return;
      if (!rerun.hasArrived()) continue;
      second.rerun = undefined;
      return this.#setState({ kind: 'following' });
    }
    if (second === this.#second) this.#setState({ kind: 'rerunning', percent: Math.floor(rerun.progress * 100) });
  }

  async #repeat({ placement, backlog }: Second): Promise<void> {
    const { ended, windows } = backlog.take(BATCH_WINDOWS);
    for (const group of ended) placement.end(group);
    if (!(await placement.repeat(windows))) throw new Error('A worker failed, or some code could not be loaded.');
  }

  async #returnToThread(): Promise<void> {
    for (let second = this.#second; second !== undefined; second = this.#second) {
      if (second.work === undefined && second.backlog.length > 0) this.#startWork(second, this.#repeat(second));
      if (second.work !== undefined) await second.work;
      else return this.#swap(second);
    }
  }

  #swap(second: Second): void {
    [this.#leader, second.placement] = [second.placement, this.#leader];
    // A follower leaves a core free for the leader.
    second.placement.paced?.(true);
    if (this.#state.kind === 'off') this.#dropSecond();
  }

  #dropSecond(): void {
    const second = this.#second;
    this.#second = undefined;
    second?.placement.stop();
  }

  #setState(state: WorkersState): void {
    if (JSON.stringify(state) === JSON.stringify(this.#state)) return;
    this.#state = state;
    this.#relay.listener?.(state);
  }
}
