import { Handle, host } from './host.ts';
import { checkFunction } from './values.ts';

const MAX_DELAY = 0x7fffffff;
/** Timers whose number a program has asked for. */
const byNumber = new Map<number, Timeout>();

export class Timeout {
  readonly #callback: () => void;
  readonly #delay: number;
  readonly #repeats: boolean;
  #handle: Handle | undefined;
  #hasRef = true;
  #isCleared = false;
  #number: number | undefined;

  constructor(callback: () => void, delay: number, repeats: boolean) {
    this.#callback = callback;
    this.#delay = delay;
    this.#repeats = repeats;
    this.refresh();
  }

  /** Each start has a new handle, so that an event of an earlier start finds no listener. */
  refresh(): this {
    if (this.#isCleared) return this;
    this.#stop();
    const handle = new Handle(() => this.#fire());
    try {
      host.startTimer(handle.id, this.#delay);
    } catch (error) {
      // The stack can overflow after the host has started the timer.
      handle.close();
      throw error;
    }
    this.#handle = handle;
    if (!this.#hasRef) handle.unref();
    return this;
  }

  ref(): this {
    this.#hasRef = true;
    this.#handle?.ref();
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    this.#handle?.unref();
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  close(): this {
    this.#isCleared = true;
    this.#stop();
    byNumber.delete(this.#number ?? 0);
    return this;
  }

  [Symbol.toPrimitive](): number {
    if (this.#handle !== undefined) byNumber.set((this.#number ??= this.#handle.id), this);
    return this.#number ?? 0;
  }

  #stop(): void {
    if (this.#handle !== undefined) host.stopTimer(this.#handle.id);
    this.#handle?.close();
    this.#handle = undefined;
  }

  #fire(): void {
    this.#handle?.close();
    this.#handle = undefined;
    if (this.#repeats) this.refresh();
    else byNumber.delete(this.#number ?? 0);
    this.#callback();
  }
}

function start(callback: (...args: never) => void, args: unknown[], delay: number, repeats: boolean): Timeout {
  checkFunction('callback', callback);
  const timer: Timeout = new Timeout(() => Reflect.apply(callback, timer, args), delay, repeats);
  return timer;
}

const clamped = (delay: number): number => (delay >= 1 && delay <= MAX_DELAY ? Math.trunc(delay) : 1);

export function setTimeout<Args extends unknown[]>(callback: (...args: Args) => void, delay = 1, ...args: Args) {
  return start(callback, args, clamped(delay), false);
}

export function setInterval<Args extends unknown[]>(callback: (...args: Args) => void, delay = 1, ...args: Args) {
  return start(callback, args, clamped(delay), true);
}

export function setImmediate<Args extends unknown[]>(callback: (...args: Args) => void, ...args: Args) {
  return start(callback, args, 0, false);
}

export function clearTimeout(timer: unknown): void {
  (timer instanceof Timeout ? timer : byNumber.get(Number(timer)))?.close();
}

export const clearInterval = clearTimeout;
export const clearImmediate = clearTimeout;
