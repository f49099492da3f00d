import { copyOf } from './copy-text.ts';

/** Remembers the results of a pure function of a text. Forgets all of them at the limit. */
export function memoize<T>(of: (text: string) => T, limit = 1000): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    const found = known.get(text);
    if (found !== undefined) return found;
    const result = of(text);
    if (known.size >= limit) known.clear();
    known.set(copyOf(text), result);
    return result;
  };
}

/** Remembers the result of a pure function for as long as its immutable argument lives. */
export function memoizeWeakly<K extends object, T>(of: (key: K) => T): (key: K) => T {
  const known = new WeakMap<K, T>();
  return (key) => {
    let result = known.get(key);
    if (result === undefined && !known.has(key)) known.set(key, (result = of(key)));
    return result as T;
  };
}
