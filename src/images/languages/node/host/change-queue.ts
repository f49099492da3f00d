// The changes that wait for the handler of a watch. Like client-go's work queue, it holds each object once.
import type { KubeObject } from '../../../../api/types.gen.ts';
import { SECOND, type Cancel, type Env, type Micros } from '../../../../sim/env.ts';
import type { ChangeType } from '../protocol-kube.ts';

const FIRST_RETRY = SECOND;
const MAX_RETRY = 30 * SECOND;

interface Change {
  readonly type: ChangeType;
  readonly object: KubeObject;
  readonly cause: string | undefined;
  /** The wait after the next failure. */
  readonly backoff: Micros;
}

const idOf = ({ metadata }: KubeObject): string => metadata.uid ?? `${metadata.namespace}/${metadata.name}`;

export class ChangeQueue {
  readonly #env: Env;
  readonly #deliver: (type: ChangeType, object: KubeObject) => void;
  readonly #waiting = new Map<string, Change>();
  readonly #retries = new Map<string, { readonly change: Change; readonly cancel: Cancel }>();
  #current: Change | undefined;

  /** `deliver` runs under the change's cause. The next call waits for `done`. */
  constructor(env: Env, deliver: (type: ChangeType, object: KubeObject) => void) {
    this.#env = env;
    this.#deliver = deliver;
  }

  add(type: ChangeType, object: KubeObject): void {
    const id = idOf(object);
    const retry = this.#retries.get(id);
    retry?.cancel();
    this.#retries.delete(id);
    const change = { type, object, cause: this.#env.cause(), backoff: FIRST_RETRY };
    this.#waiting.set(id, this.#merged(this.#waiting.get(id) ?? retry?.change, change));
    this.#next();
  }

  /** Returns the time until a failed change comes again. */
  done(hasFailed: boolean): Micros {
    const change = this.#current;
    this.#current = undefined;
    const delay = hasFailed && change !== undefined ? this.#retry(change) : 0;
    this.#next();
    return delay;
  }

  stop(): void {
    for (const { cancel } of this.#retries.values()) cancel();
    this.#retries.clear();
    this.#waiting.clear();
  }

  #retry(failed: Change): Micros {
    const id = idOf(failed.object);
    const newer = this.#waiting.get(id);
    if (newer !== undefined) {
      this.#waiting.set(id, this.#merged(failed, newer));
      return 0;
    }
    const change = { ...failed, backoff: Math.min(MAX_RETRY, failed.backoff * 2) };
    const cancel = this.#env.after(failed.backoff, () => {
      this.#retries.delete(id);
      this.#waiting.set(id, change);
      this.#next();
    });
    this.#retries.set(id, { change, cancel });
    return failed.backoff;
  }

  /** The main cause is the one that changed the spec. */
  #merged(older: Change | undefined, newer: Change): Change {
    if (older === undefined) return newer;
    const isSameSpec =
      newer.type !== 'DELETED' && older.object.metadata.generation === newer.object.metadata.generation;
    const causes = isSameSpec ? [older.cause, newer.cause] : [newer.cause, older.cause];
    const type = older.type === 'ADDED' && newer.type === 'MODIFIED' ? 'ADDED' : newer.type;
    return { ...newer, type, cause: this.#env.join(causes.filter((cause) => cause !== undefined)) };
  }

  #next(): void {
    const [first] = this.#waiting;
    if (first === undefined || this.#current !== undefined) return;
    const [id, change] = first;
    this.#waiting.delete(id);
    this.#current = change;
    this.#env.because(change.cause, () => this.#deliver(change.type, change.object));
  }
}
