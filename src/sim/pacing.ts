/** The wall clock, used only for pacing. A run must not depend on it. It is captured before worker-main removes the globals. */
export interface WallClock {
  /** Milliseconds. */
  now(): number;
  /** One turn of the event loop, in which other messages are handled. */
  turn(): Promise<void>;
  /** Calls `fire` after the given milliseconds. Returns a function that cancels it. */
  after(milliseconds: number, fire: () => void): () => void;
}

export function createWallClock(turn: () => Promise<void>): WallClock {
  const { performance, setTimeout, clearTimeout } = globalThis;
  return {
    now: () => performance.now(),
    turn,
    after(milliseconds, fire) {
      const timer = setTimeout(fire, milliseconds);
      return () => clearTimeout(timer);
    },
  };
}

/** The target of virtual time: a number of virtual seconds per wall second since the anchor. */
export class Pace {
  readonly #clock: Pick<WallClock, 'now'>;
  readonly #realTime: (() => number) | undefined;
  #speed = 1;
  #wall = 0;
  #virtual = 0;

  /** At speed 1, the target is never before `realTime`. */
  constructor(clock: Pick<WallClock, 'now'>, realTime?: () => number) {
    this.#clock = clock;
    this.#realTime = realTime;
  }

  get speed(): number {
    return this.#speed;
  }

  /** Continues from this virtual time at this speed. */
  anchor(virtual: number, speed: number): void {
    this.#speed = speed;
    this.#virtual = virtual;
    this.#wall = this.#clock.now();
  }

  /** The present target in whole microseconds. Infinity at full speed. */
  due(): number {
    if (this.#speed === Infinity) return Infinity;
    const paced = this.#virtual + Math.floor((this.#clock.now() - this.#wall) * 1_000 * this.#speed);
    return this.#speed === 1 ? Math.max(paced, this.#realTime?.() ?? 0) : paced;
  }

  /** Milliseconds of wall time until the target reaches this virtual time. */
  until(virtual: number): number {
    return (virtual - this.due()) / (1_000 * this.#speed);
  }

  /** If the run is too slow, it continues from here instead of hurrying later, unless it follows real time. Returns whether it is. */
  forgive(horizon: number): boolean {
    const isLate = this.due() - horizon > MAX_LAG_MS * 1_000 * this.#speed;
    if (isLate) this.anchor(horizon, this.#speed);
    return isLate;
  }
}

/** Well above the hub's sleep between two batches. Otherwise every wake-up would count as lag, and the run would lose that time. */
const MAX_LAG_MS = 500;
