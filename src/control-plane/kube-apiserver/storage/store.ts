import type { KubeObject } from '../../../api/types.gen.ts';
import type { KeyValue, RequestOp, TxnResponse } from '../../../api/protocols/etcd.ts';
import type { EtcdApi } from './etcd-client.ts';
import type { Assumption } from './deletions.ts';
import type { Stored } from './objects.ts';
import { must } from '../../../lib/assert.ts';
import { deepEqual } from '../../../lib/json.ts';
import { Deletions } from './deletions.ts';
import { decodeStored, encodeStored, withResourceVersion } from './objects.ts';

/** Changes the current object. May run several times. */
export type Change = (current: Stored | undefined) => Promise<KubeObject> | KubeObject;

export interface Updated {
  readonly object: Stored;
  readonly created: boolean;
}

/** Stores objects by key. Each write is a transaction that fails if the object has changed. Models apiserver/pkg/storage/etcd3. */
export class Store {
  readonly deletions = new Deletions();
  readonly #etcd: EtcdApi;

  constructor(etcd: EtcdApi) {
    this.#etcd = etcd;
  }

  /** Reads the latest state from a quorum. `known` avoids decoding an unchanged object. */
  async get(key: string, known?: Stored): Promise<Stored | undefined> {
    const { kvs } = await this.#etcd.range({ key });
    return decodeUnlessKnown(kvs[0], known);
  }

  /** A revision that every new read must reach. */
  async currentRevision(prefix: string): Promise<number> {
    const { header } = await this.#etcd.range({ key: prefix, countOnly: true });
    return header.revision;
  }

  /** Learns how often etcd has deleted each key. */
  async readDeletions(): Promise<void> {
    const key = '/registry/';
    this.#learn(
      key,
      await this.#etcd.txn({ compare: [], success: [this.deletions.assume(key).otherwise], failure: [] }),
    );
  }

  /** Returns undefined if the key exists or the assumption is wrong. */
  async create(key: string, object: KubeObject, lease?: string, assumption?: Assumption): Promise<Stored | undefined> {
    const value = encodeStored(object);
    const put = { key, value, ...(lease === undefined ? {} : { lease }) };
    const response = await this.#writeIf(key, 0, { put }, [], assumption);
    return response.succeeded ? decodeStored({ value, modRevision: response.header.revision }) : undefined;
  }

  /** Creates all objects in one transaction and returns its revision, or undefined if one of the keys exists. */
  async createAll(objects: readonly (readonly [key: string, object: KubeObject])[]): Promise<number | undefined> {
    const { succeeded, header } = await this.#etcd.txn({
      compare: objects.map(([key]) => ({ key, target: 'MOD', result: 'EQUAL', value: 0 })),
      success: objects.map(([key, object]) => ({ put: { key, value: encodeStored(object) } })),
      failure: [],
    });
    return succeeded ? header.revision : undefined;
  }

  /**
   * Applies `change` and retries after conflicts. Starts with `suggestion`, which may be outdated: if `change` fails or changes nothing
   * there, it runs again with the latest state. `assumed`: the assumption of a `change` that creates the object.
   */
  async update(
    key: string,
    suggestion: Stored | undefined,
    change: Change,
    lease?: string,
    assumed?: () => Assumption | undefined,
  ): Promise<Updated> {
    let fresh = suggestion === undefined;
    let current = suggestion ?? (await this.get(key));
    for (;;) {
      const outcome = await attempt(change, current);
      const isStale = this.#etcd.isStale?.(key) === true;
      if (outcome.object === undefined || (current !== undefined && !isStale && isSame(outcome.object, current))) {
        if (!fresh) {
          const latest = await this.get(key, current);
          fresh = true;
          if (revisionOf(latest) !== revisionOf(current)) {
            current = latest;
            continue;
          }
        }
        if (outcome.object === undefined) throw outcome.error;
        return { object: must(current), created: false };
      }
      const value = encodeStored(outcome.object, current);
      const put = { key, value, ...(lease === undefined ? {} : { lease }) };
      const response = await this.#swap(key, current, { put }, current === undefined ? assumed?.() : undefined);
      if (response.succeeded) {
        const object = decodeStored({ value, modRevision: response.header.revision }, current);
        return { object, created: current === undefined };
      }
      current = found(response);
      fresh = true;
    }
  }

  /** Deletes the object after `check` accepts its state. Returns the last state, or undefined if it does not exist. */
  async delete(
    key: string,
    suggestion: Stored | undefined,
    check: (current: Stored) => Promise<void> | void,
  ): Promise<Stored | undefined> {
    let current = suggestion ?? (await this.get(key));
    let fresh = suggestion === undefined;
    while (current !== undefined) {
      try {
        await check(current);
      } catch (error) {
        if (fresh) throw error;
        const latest: Stored | undefined = await this.get(key, current);
        if (revisionOf(latest) === revisionOf(current)) throw error;
        current = latest;
        fresh = true;
        continue;
      }
      const response = await this.#swap(key, current, { deleteRange: { key } });
      if (response.succeeded) return withResourceVersion(current, response.header.revision);
      current = found(response);
      fresh = true;
    }
    return undefined;
  }

  #swap(key: string, current: Stored | undefined, operation: RequestOp, assumption?: Assumption): Promise<TxnResponse> {
    return this.#writeIf(key, revisionOf(current), operation, [{ range: { key } }], assumption);
  }

  async #writeIf(
    key: string,
    revision: number,
    operation: RequestOp,
    failure: readonly RequestOp[],
    assumption?: Assumption,
  ): Promise<TxnResponse> {
    const response = await this.#etcd.txn({
      compare: [{ key, target: 'MOD', result: 'EQUAL', value: revision }, ...(assumption?.compare ?? [])],
      success: [operation],
      failure: assumption === undefined ? failure : [...failure, assumption.otherwise],
    });
    this.#learn(key, response);
    return response;
  }

  #learn(key: string, { responses }: TxnResponse): void {
    const last = responses.at(-1);
    if (last !== undefined && 'range' in last && last.range.deleted !== undefined)
      this.deletions.learn(key, last.range.deleted);
  }
}

type Outcome = { readonly object: KubeObject } | { readonly object?: undefined; readonly error: unknown };

async function attempt(change: Change, current: Stored | undefined): Promise<Outcome> {
  try {
    return { object: await change(current) };
  } catch (error) {
    return { error };
  }
}

function found(response: TxnResponse): Stored | undefined {
  const first = must(response.responses[0]);
  return 'range' in first ? decodeUnlessKnown(first.range.kvs[0], undefined) : undefined;
}

function decodeUnlessKnown(kv: KeyValue | undefined, known: Stored | undefined): Stored | undefined {
  if (kv === undefined) return undefined;
  return known !== undefined && revisionOf(known) === kv.modRevision ? known : decodeStored(kv);
}

export function revisionOf(object: KubeObject | undefined): number {
  return Number(object?.metadata.resourceVersion ?? 0);
}

/** Whether the write would change nothing. */
function isSame(next: KubeObject, current: Stored): boolean {
  if (next === current) return true;
  return deepEqual(
    { ...next, metadata: { ...next.metadata, resourceVersion: '' } },
    { ...current, metadata: { ...current.metadata, resourceVersion: '' } },
  );
}
