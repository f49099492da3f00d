// Moodle and Open edX report success for a request that never arrived, so a new value is sent several times.

const SENDS = 3;
/** For this long after a new value, using the page sends it once more. */
const WINDOW_MS = 2 * 3_600_000;

export class Repeats {
  readonly #backsOff: boolean;
  #sendsLeft = 0;
  #startedAt = -Infinity;
  #sentAt = -Infinity;

  /** `backsOff` doubles the time between later repeats, for a value whose repetition the platform notices. */
  constructor({ backsOff }: { readonly backsOff: boolean }) {
    this.#backsOff = backsOff;
  }

  get isDue(): boolean {
    return this.#sendsLeft > 0;
  }

  start(): void {
    this.#sendsLeft = SENDS;
    this.#startedAt = Date.now();
  }

  noteActivity(): void {
    const now = Date.now();
    if (now - this.#startedAt > WINDOW_MS) return;
    if (!this.#backsOff || now - this.#sentAt >= this.#sentAt - this.#startedAt) this.#sendsLeft ||= 1;
  }

  noteSent(): void {
    if (this.isDue) this.#sentAt = Date.now();
    this.#sendsLeft = Math.max(0, this.#sendsLeft - 1);
  }
}
