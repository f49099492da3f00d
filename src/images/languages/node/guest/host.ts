// The guest's only way out of QuickJS.
import type { CallReply, Encoding, FileCalls, SystemCalls } from '../protocol.ts';

/** host/engine.ts defines these functions. */
interface Native {
  call(request: string): string;
  /** The exports of a guest file, by its path without an extension. */
  require(path: string): Readonly<Record<string, unknown>>;
  /** A module gives its namespace, or a promise of it. */
  evaluate(source: string, name: string, type: 'script' | 'module'): unknown;
  runJobs(): void;
  promiseState(promise: object): { readonly fulfilled?: unknown; readonly rejected?: unknown };
  /** Texts are JSON, because the library loses null characters and lone surrogates. */
  encode(json: string, encoding: Encoding): ArrayBuffer;
  decode(bytes: ArrayBufferLike, encoding: Encoding): string;
}

/** Each guest file gets it as a parameter. */
declare const native: Native;
export const engine = native;

/** Programs may replace the global ones. */
export const { parse, stringify } = JSON;

export function nodeError(type: new (message: string) => Error, code: string, message: string): Error {
  return Object.assign(new type(message), { code });
}

/** The functions of a family in host/calls.ts. */
export function hostCalls<Calls extends object>(): Calls {
  const call =
    (name: string) =>
    (...args: readonly unknown[]): unknown => {
      const answer: CallReply = parse(native.call(stringify([name, ...args])));
      if ('error' in answer) throw Object.assign(new Error(answer.error), answer.fields);
      return answer.value;
    };
  return new Proxy<Calls>(Object.create(null), { get: (_, name) => call(String(name)) });
}

export const host = hostCalls<SystemCalls & FileCalls>();

const listeners = new Map<number, (event: never) => void>();
const referenced = new Set<number>();
let nextId = 1;

/** Receives events of the host. It keeps the process alive until `close` or `unref`. */
export class Handle<Event = null> {
  readonly id = nextId++;

  constructor(listener: (event: Event) => void) {
    listeners.set(this.id, listener);
    referenced.add(this.id);
  }

  ref(): void {
    if (listeners.has(this.id)) referenced.add(this.id);
  }

  unref(): void {
    referenced.delete(this.id);
  }

  hasRef(): boolean {
    return referenced.has(this.id);
  }

  close(): void {
    listeners.delete(this.id);
    referenced.delete(this.id);
  }
}

export const hasOpenHandles = (): boolean => referenced.size > 0;

export function deliver(handle: number, event: unknown): void {
  const listener = listeners.get(handle);
  if (listener !== undefined) Reflect.apply(listener, undefined, [event]);
}
