import { SortedMap } from '../lib/sorted-map.ts';
import type { Key } from './contract.ts';

interface Index<T> {
  readonly of: (object: T) => readonly string[];
  readonly byValue: Map<string, SortedMap<string, T>>;
}

export interface Indexes<T> {
  add(name: string, of: (object: T) => readonly string[], existing: Iterable<[Key, T]>): void;
  replace(key: Key, old: T | undefined, object: T | undefined): void;
  find(name: string, value: string): readonly T[];
}

/** Secondary indexes of a cache: value → objects in key order. */
export function createIndexes<T>(): Indexes<T> {
  const indexes = new Map<string, Index<T>>();
  return {
    add(name, of, existing) {
      if (indexes.has(name)) return;
      const index: Index<T> = { of, byValue: new Map() };
      indexes.set(name, index);
      for (const [key, object] of existing) for (const value of of(object)) insert(index.byValue, key, value, object);
    },
    replace(key, old, object) {
      for (const { of, byValue } of indexes.values()) {
        const values = object === undefined ? [] : of(object);
        for (const value of old === undefined ? [] : of(old)) if (!values.includes(value)) remove(byValue, key, value);
        if (object !== undefined) for (const value of values) insert(byValue, key, value, object);
      }
    },
    find: (name, value) => indexes.get(name)?.byValue.get(value)?.valuesIn() ?? [],
  };
}

function insert<T>(byValue: Index<T>['byValue'], key: Key, value: string, object: T): void {
  const objects = byValue.get(value) ?? SortedMap.ofStrings<T>();
  objects.set(key, object);
  byValue.set(value, objects);
}

function remove<T>(byValue: Index<T>['byValue'], key: Key, value: string): void {
  const objects = byValue.get(value);
  objects?.delete(key);
  if (objects?.size === 0) byValue.delete(value);
}
