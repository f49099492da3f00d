// Moodle and Open edX report success for a request that never arrived, so a new value is sent several times. It isn't repeated forever,
// because the last value counts, and a forgotten tab would overwrite a better score from another computer.

const SENDS = 3;
/** For this long after a new value, using the page sends it once more. */
const WINDOW_MS = 2 * 3_600_000;
const AWAY_MS = 5 * 60_000;

export class Repeats {
  readonly #backsOff: boolean;
  #sendsLeft = 0;
  #startedAt = -Infinity;
  #activeAt = -Infinity;
  #sentAt = -Infinity;

  /** `backsOff` doubles the time between later repeats, for a value whose repetition the platform notices. */
  constructor({ backsOff }: { readonly backsOff: boolean }) {
    this.#backsOff = backsOff;
  }

  get isDue(): boolean {
    return this.#sendsLeft > 0;
  }

  /** The student may have worked on another computer since the value was new. */
  get isStale(): boolean {
    return Date.now() - this.#activeAt > AWAY_MS;
  }

  start(): void {
    this.#sendsLeft = SENDS;
    this.#startedAt = this.#activeAt = Date.now();
  }

  noteActivity(): void {
    const now = Date.now();
    if (now - this.#startedAt > WINDOW_MS || this.isStale) return;
    this.#activeAt = now;
    if (!this.#backsOff || now - this.#sentAt >= this.#sentAt - this.#startedAt) this.#sendsLeft ||= 1;
  }

  noteSent(): void {
    if (this.isDue) this.#sentAt = Date.now();
    this.#sendsLeft = Math.max(0, this.#sendsLeft - 1);
  }

  /** Drops the repeats that were left when the computer went to sleep. */
  expire(): void {
    if (this.isStale) this.#sendsLeft = 0;
  }
}
