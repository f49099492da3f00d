import { must } from './assert.ts';
import { compareStrings } from './order.ts';

/** A larger chunk splits in two. The limit keeps splices cheap and chunks few. */
const CHUNK_LIMIT = 256;

/**
 * An ordered map. Sorted chunks hold the keys, and an unordered map holds the values. Looking up one key needs no comparison. Inserts and
 * deletes splice one chunk. The map must not change while a range is iterated.
 */
export class SortedMap<K extends string | number, V> {
  readonly #values = new Map<K, V>();
  #chunks: K[][] = [];
  readonly #compare: (a: K, b: K) => number;

  constructor(compare: (a: K, b: K) => number) {
    this.#compare = compare;
  }

  static ofStrings<V>(): SortedMap<string, V> {
    return new SortedMap<string, V>(compareStrings);
  }

  get size(): number {
    return this.#values.size;
  }

  get(key: K): V | undefined {
    return this.#values.get(key);
  }

  has(key: K): boolean {
    return this.#values.has(key);
  }

  set(key: K, value: V): void {
    const known = this.#values.has(key);
    this.#values.set(key, value);
    if (!known) this.#insert(key);
  }

  #insert(key: K): void {
    if (this.#chunks.length === 0) {
      this.#chunks.push([key]);
      return;
    }
    const at = Math.min(this.#chunkFor(key), this.#chunks.length - 1);
    const keys = must(this.#chunks[at]);
    keys.splice(this.#lowerBound(keys, key), 0, key);
    if (keys.length > CHUNK_LIMIT) this.#chunks.splice(at + 1, 0, keys.splice(keys.length >> 1));
  }

  delete(key: K): boolean {
    if (!this.#values.delete(key)) return false;
    const at = this.#chunkFor(key);
    const keys = must(this.#chunks[at]);
    keys.splice(this.#lowerBound(keys, key), 1);
    if (keys.length === 0) this.#chunks.splice(at, 1);
    return true;
  }

  clear(): void {
    this.#values.clear();
    this.#chunks = [];
  }

  first(): [K, V] | undefined {
    const keys = this.#chunks[0];
    return keys === undefined ? undefined : this.#entry(keys, 0);
  }

  last(): [K, V] | undefined {
    const keys = this.#chunks.at(-1);
    return keys === undefined ? undefined : this.#entry(keys, keys.length - 1);
  }

  /** The entry with the smallest key ≥ `key`. */
  ceiling(key: K): [K, V] | undefined {
    const keys = this.#chunks[this.#chunkFor(key)];
    return keys === undefined ? undefined : this.#entry(keys, this.#lowerBound(keys, key));
  }

  /** The entry with the largest key ≤ `key`. */
  floor(key: K): [K, V] | undefined {
    const at = this.#chunkFor(key);
    const keys = this.#chunks[at];
    if (keys === undefined) return this.last();
    const index = this.#lowerBound(keys, key);
    if (index < keys.length && this.#compare(keys[index] as K, key) === 0) return this.#entry(keys, index);
    if (index > 0) return this.#entry(keys, index - 1);
    const previous = this.#chunks[at - 1];
    return previous === undefined ? undefined : this.#entry(previous, previous.length - 1);
  }

  /** Entries with `from <= key < to` in ascending order. An undefined bound is open. */
  *range(from?: K, to?: K): IterableIterator<[K, V]> {
    const start = from === undefined ? 0 : this.#chunkFor(from);
    for (let at = start; at < this.#chunks.length; at++) {
      const keys = must(this.#chunks[at]);
      let index = from !== undefined && at === start ? this.#lowerBound(keys, from) : 0;
      for (; index < keys.length; index++) {
        if (to !== undefined && this.#compare(keys[index] as K, to) >= 0) return;
        yield this.#entry(keys, index);
      }
    }
  }

  /** The values of `range`, without comparing each key. */
  valuesIn(from?: K, to?: K): V[] {
    const values: V[] = [];
    let start = from === undefined ? 0 : this.#rank(from);
    let end = this.#rank(to);
    for (const keys of this.#chunks) {
      for (let i = Math.max(0, start); i < Math.min(end, keys.length); i++)
        values.push(this.#values.get(keys[i] as K) as V);
      start -= keys.length;
      end -= keys.length;
    }
    return values;
  }

  /** Number of keys with `from <= key < to`. It does not visit each key. */
  count(from?: K, to?: K): number {
    return Math.max(0, this.#rank(to) - (from === undefined ? 0 : this.#rank(from)));
  }

  [Symbol.iterator](): IterableIterator<[K, V]> {
    return this.range();
  }

  *keys(): IterableIterator<K> {
    for (const keys of this.#chunks) yield* keys;
  }

  *values(): IterableIterator<V> {
    for (const keys of this.#chunks) for (const key of keys) yield this.#values.get(key) as V;
  }

  #rank(key: K | undefined): number {
    if (key === undefined) return this.size;
    const at = this.#chunkFor(key);
    let rank = 0;
    for (let i = 0; i < at; i++) rank += must(this.#chunks[i]).length;
    const keys = this.#chunks[at];
    return keys === undefined ? rank : rank + this.#lowerBound(keys, key);
  }

  /** The first chunk whose last key is ≥ `key`, or the number of chunks. */
  #chunkFor(key: K): number {
    let low = 0;
    let high = this.#chunks.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const keys = must(this.#chunks[middle]);
      if (this.#compare(keys[keys.length - 1] as K, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #lowerBound(keys: readonly K[], key: K): number {
    let low = 0;
    let high = keys.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#compare(keys[middle] as K, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #entry(keys: readonly K[], index: number): [K, V] {
    const key = keys[index] as K;
    return [key, this.#values.get(key) as V];
  }
}
