// AbortController and AbortSignal.
import { setTimeout } from '../timers.ts';

type Listener = (event: { readonly type: 'abort'; readonly target: AbortSignal }) => void;

const CODES: Readonly<Record<string, number>> = { AbortError: 20, TimeoutError: 23 };

export class DOMException extends Error {
  readonly code: number;

  constructor(message = '', name = 'Error') {
    super(message);
    Object.defineProperty(this, 'name', { value: name, configurable: true });
    this.code = CODES[name] ?? 0;
  }
}

const ABORT = Symbol('abort');

export class AbortSignal {
  aborted = false;
  reason: unknown = undefined;
  onabort: Listener | null = null;
  readonly #listeners = new Set<Listener>();

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    signal[ABORT](reason);
    return signal;
  }

  static timeout(milliseconds: number): AbortSignal {
    const signal = new AbortSignal();
    const abort = (): void =>
      signal[ABORT](new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    setTimeout(abort, milliseconds).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal();
    for (const source of signals) whenAborted(source, (reason) => signal[ABORT](reason));
    return signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  addEventListener(type: string, listener: Listener): void {
    if (type === 'abort') this.#listeners.add(listener);
  }

  removeEventListener(type: string, listener: Listener): void {
    if (type === 'abort') this.#listeners.delete(listener);
  }

  [ABORT](reason: unknown = new DOMException('This operation was aborted', 'AbortError')): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    const event = { type: 'abort', target: this } as const;
    this.onabort?.(event);
    for (const listener of [...this.#listeners]) listener.call(this, event);
    this.#listeners.clear();
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    this.signal[ABORT](reason);
  }
}

/** Calls `abort` at once if the signal is aborted already. Returns a function that removes the listener. */
export function whenAborted(signal: AbortSignal | null | undefined, abort: (reason: unknown) => void): () => void {
  const listener = (): void => abort(signal?.reason);
  if (signal?.aborted === true) listener();
  else signal?.addEventListener('abort', listener);
  return () => signal?.removeEventListener('abort', listener);
}
