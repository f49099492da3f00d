import { MILLISECOND, SECOND, type Env, type Micros } from '../sim/env.ts';

/** A step is about one line of text or one turn of a loop. */
const STEP_TIME: Micros = 2;
/** Work of this length takes no virtual time, so ordinary commands answer at once. */
const BURST = SECOND;
const MIN_PAUSE = 5 * MILLISECOND;
const MAX_PAUSE = 2 * SECOND;
/** Work that lasts longer is probably endless. It gets fewer steps, so that the rest of the cluster stays fast. */
const LONG = 30 * SECOND;
const SLOWDOWN = 10;

/** Turns the steps of a container's processes into virtual time. Signals arrive in the pauses. */
export class Throttle {
  readonly #env: Env;
  #busySince = 0;
  #busyUntil = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  /** Returns the pause after these steps. It is zero most of the time. */
  pauseAfter(steps: number): Micros {
    const now = this.#env.uptime();
    if (this.#busyUntil - now < BURST / 2) this.#busySince = now;
    const time = steps * STEP_TIME * (now - this.#busySince > LONG ? SLOWDOWN : 1);
    this.#busyUntil = Math.min(Math.max(this.#busyUntil, now) + time, now + BURST + MAX_PAUSE);
    const pause = Math.floor(this.#busyUntil - now - BURST);
    return pause < MIN_PAUSE ? 0 : pause;
  }
}
