// Finds the earlier value of a part of an object, for ratcheting and for `oldSelf`. Models apiserver/pkg/cel/common/equality.go.
import { isObject, stableStringify } from '../../lib/json.ts';
import { LIST_KEYS, LIST_TYPE, type Schema } from './schema.ts';

/** Undefined: the old object has no such field. */
export function oldMember(old: unknown, name: string): unknown {
  return isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
}

/** Returns a function that finds the earlier form of an item. Only the items of a list with keys have one. */
export function oldItems(old: unknown, list: Schema): (item: unknown) => unknown {
  if (list[LIST_TYPE] !== 'map' || !Array.isArray(old)) return () => undefined;
  const byKey = new Map(old.map((item: unknown) => [stableStringify(keyOf(item, list)), item] as const).reverse());
  return (item) => byKey.get(stableStringify(keyOf(item, list)));
}

/** The fields that identify an item in a list of the type `map`. */
export function keyOf(item: unknown, list: Schema): Record<string, unknown> {
  const names = list[LIST_KEYS] ?? [];
  return Object.fromEntries(Object.entries(isObject(item) ? item : {}).filter(([name]) => names.includes(name)));
}
