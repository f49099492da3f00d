// Lets a new version of an immutable JSON value reuse the parts of the previous one, so that a history of versions takes less memory.
import { isObject, setOwn } from './json.ts';

/** How many removed elements in a row a list may have, before the elements after them are no longer recognized. */
const MAX_SKIPPED = 32;

/** A value that encodes exactly as `value` does. Its parts are those of `previous` wherever they are equal. Neither argument is changed. */
export function shareParts<T>(value: T, previous: unknown): T {
  if (isSame(value, previous)) return previous as T;
  if (Array.isArray(value) && Array.isArray(previous)) return shareElements(value, previous) as T;
  if (!isObject(value) || !isObject(previous)) return value;
  // A spread keeps the engine's compact layout of the object.
  const result = { ...value };
  for (const key of Object.keys(value))
    if (Object.hasOwn(previous, key)) setOwn(result, key, shareParts(value[key], previous[key]));
  return result;
}

function shareElements(list: readonly unknown[], previous: readonly unknown[]): unknown[] {
  let next = 0;
  return list.map((element) => {
    const end = Math.min(previous.length, next + MAX_SKIPPED + 1);
    for (let i = next; i < end; i++) {
      if (!isSame(element, previous[i])) continue;
      next = i + 1;
      return previous[i];
    }
    return shareParts(element, previous[next]);
  });
}

/** Unlike `deepEqual`, this also compares the order of keys. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  if (!isObject(a) || !isObject(b)) return false;
  const keys = Object.keys(a);
  const others = Object.keys(b);
  return keys.length === others.length && keys.every((key, i) => key === others[i] && isSame(a[key], b[key]));
}
