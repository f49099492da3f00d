// Paces the clusters of an experiment by the wall clock, and keeps the work on them in order.
import type { Lockstep } from '../../course/experiment/lockstep.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { Pace } from '../../sim/pacing.ts';
import type { SessionStatus, Speed } from '../../sim/session.ts';
import { BATCH } from '../session/hub.ts';

export type SharedPace = Pick<SessionStatus, 'running' | 'speed'>;

interface Events {
  /** The clock has started, stopped or changed its speed. */
  paced(pace: SharedPace): Promise<unknown>;
  /** The clusters have advanced, or have taken an input. */
  stepped(): void;
  failed(error: unknown): void;
}

/** A pause or an input waits for the present step, so steps are short even at full speed. */
const MAX_STEP = 2 * SECOND;

export class SharedClock {
  pace: SharedPace = { running: false, speed: 1 };
  /** The clock has stopped by itself, after the setup or an action, so the user's next move starts it again. */
  isWaiting = true;
  readonly #lockstep: Lockstep;
  readonly #events: Events;
  readonly #target = new Pace({ now: () => performance.now() });
  #queue: Promise<unknown> = Promise.resolve();
  #isTicking = false;
  /** The clock runs at full speed until this holds. */
  #skip: { readonly isDone: () => boolean; readonly before: SharedPace } | undefined;

  constructor(lockstep: Lockstep, events: Events) {
    this.#lockstep = lockstep;
    this.#events = events;
  }

  get isSkipping(): boolean {
    return this.#skip !== undefined;
  }

  /** Runs a task between two steps. */
  between(task: () => Promise<unknown>): Promise<void> {
    const done = this.#queue.then(task).then(this.#events.stepped, (error: unknown) => {
      this.pace = { ...this.pace, running: false };
      this.#events.failed(error);
    });
    this.#queue = done;
    return done;
  }

  /** Ends a skip, too. */
  set(change: Partial<SharedPace>): Promise<void> {
    const pace = { ...(this.#skip?.before ?? this.pace), ...change };
    this.#skip = undefined;
    return this.#change(pace);
  }

  skipUntil(isDone: () => boolean): Promise<void> {
    this.#skip = { isDone, before: this.#skip?.before ?? this.pace };
    return this.#change({ running: true, speed: Infinity });
  }

  #change(pace: SharedPace): Promise<void> {
    this.pace = pace;
    if (pace.running) this.isWaiting = false;
    this.#target.anchor(this.#lockstep.now, pace.speed);
    const told = this.between(() => this.#events.paced(this.pace));
    if (!this.#isTicking) void this.#tick();
    return told;
  }

  async #tick(): Promise<void> {
    const lockstep = this.#lockstep;
    this.#isTicking = true;
    while (this.pace.running && lockstep.live.length > 0) {
      const started = performance.now();
      await this.between(() => this.#step());
      this.#target.forgive(lockstep.now);
      const rest = this.pace.speed === Infinity ? 0 : started + BATCH - performance.now();
      if (rest > 0) await new Promise((resolve) => setTimeout(resolve, rest));
    }
    this.#isTicking = false;
  }

  async #step(): Promise<void> {
    const lockstep = this.#lockstep;
    if (!this.pace.running) return;
    const wasActing = lockstep.acting !== undefined;
    const hasEnded = (): boolean => wasActing && lockstep.acting === undefined;
    await lockstep.runTo(Math.min(this.#target.due(), lockstep.now + stepAt(this.pace.speed)), hasEnded);
    // The result of an action stays on the screen.
    if (hasEnded()) {
      void this.set({ running: false, speed: 1 });
      this.isWaiting = true;
    } else if (this.#skip?.isDone() === true) void this.set({});
  }
}

/** A paced clock may have to catch up after a slow timer. */
const stepAt = (speed: Speed): Micros => (speed === Infinity ? MAX_STEP : Math.max(MAX_STEP, speed * 0.2 * SECOND));
