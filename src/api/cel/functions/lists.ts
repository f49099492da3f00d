// Functions on lists. Models Kubernetes' lists library, and cel-go's extensions for lists and sets.
import { UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { deeper } from '../../../lib/limits.ts';
import { metered, spend } from '../cost.ts';
import {
  CelError,
  compare,
  equal,
  identityOf,
  isList,
  noOverload,
  Opaque,
  optionalOf,
  type Functions,
  type List,
  type Value,
} from '../values.ts';
import { durationOf } from './time.ts';

/** Pays for one pass through a list. */
function walked(items: List): List {
  spend(items.length);
  return items;
}

/** Each engine makes other comparisons while it sorts. So the price is fixed, and a first pass finds the errors. */
export function sortedBy<T>(items: readonly T[], keyOf: (item: T) => Value): T[] {
  const keys = items.map(keyOf);
  spend(keys.length * keys.length.toString(2).length);
  for (const key of keys) {
    compare(key, key);
    compare(key, keys[0] ?? null);
    if (Number.isNaN(key)) throw new CelError('NaN values cannot be ordered');
  }
  return items.toSorted((a, b) => metered(() => ({ order: compare(keyOf(a), keyOf(b)) })).order);
}

function extreme(name: string, sign: number): (items: List) => Value {
  return (items) => {
    if (items.length === 0) throw new CelError(`${name} called on empty list`);
    return walked(items).reduce((best, item) => (compare(item, best) * sign > 0 ? item : best));
  };
}

/** The evaluator asks for this in place of the `sum` of an empty list. */
export function emptySum(itemType: string | undefined): Value {
  if (itemType === 'duration') return durationOf(0n);
  return itemType === 'double' ? 0 : itemType === 'uint' ? new UnsignedInt(0n) : 0n;
}

function add(a: Value, b: Value): Value {
  if (typeof a === 'bigint' && typeof b === 'bigint') return a + b;
  if (typeof a === 'number' && typeof b === 'number') return a + b;
  if (a instanceof UnsignedInt && b instanceof UnsignedInt) return new UnsignedInt(a.value + b.value);
  if (a instanceof Opaque && b instanceof Opaque && a.type === 'duration' && b.type === 'duration')
    if (typeof a.data === 'bigint' && typeof b.data === 'bigint') return durationOf(a.data + b.data);
  throw noOverload();
}

function flatten(items: List, depth = 1n): List {
  if (depth < 0n) throw new CelError('level must be non-negative');
  return walked(items).flatMap((item) =>
    isList(item) && depth > 0n ? deeper(() => flatten(item, depth - 1n)) : [item],
  );
}

function slice(items: List, start: bigint, end: bigint): List {
  const refuse = (reason: string) => new CelError(`cannot slice(${start}, ${end}), ${reason}`);
  if (start < 0n || end < 0n) throw refuse('negative indexes not supported');
  if (start > end) throw refuse('start index must be less than or equal to end index');
  if (end > items.length) throw refuse(`list is length ${items.length}`);
  return walked(items.slice(Number(start), Number(end)));
}

function range(count: bigint): List {
  const length = Math.max(0, Number(count));
  spend(length);
  return Array.from({ length }, (_, i) => BigInt(i));
}

function memberOf(items: List): (item: Value) => boolean {
  const known = new Set(walked(items).map(identityOf));
  return (item) => known.has(identityOf(item));
}

export const LIST_FUNCTIONS: Functions = {
  'list<A>.isSorted(): bool': (items: List) =>
    walked(items).every((item, i) => i === 0 || compare(items[i - 1] ?? null, item) <= 0),
  'list<A>.sum(): A': (items: List) => walked(items).reduce(add),
  'list<A>.min(): A': extreme('min', -1),
  'list<A>.max(): A': extreme('max', 1),
  'list<A>.indexOf(A): int': (items: List, item: Value) => BigInt(items.findIndex((other) => equal(other, item))),
  'list<A>.lastIndexOf(A): int': (items: List, item: Value) =>
    BigInt(items.findLastIndex((other) => equal(other, item))),
  'list<A>.first(): optional<A>': (items: List) => optionalOf(items[0]),
  'list<A>.last(): optional<A>': (items: List) => optionalOf(items.at(-1)),
  'list<A>.slice(int, int): list<A>': slice,
  'list<A>.reverse(): list<A>': (items: List) => walked(items).toReversed(),
  'list<A>.sort(): list<A>': (items: List) => sortedBy(items, (item) => item),
  'list<A>.distinct(): list<A>': (items: List) => [
    ...new Map(walked(items).map((item) => [identityOf(item), item])).values(),
  ],
  'list.flatten(): list': flatten,
  'list.flatten(int): list': flatten,
  'lists_range(int): list<int>': range,
  'sets_contains(list<A>, list<A>): bool': (all: List, part: List) => part.every(memberOf(all)),
  'sets_intersects(list<A>, list<A>): bool': (a: List, b: List) => b.some(memberOf(a)),
  'sets_equivalent(list<A>, list<A>): bool': (a: List, b: List) => b.every(memberOf(a)) && a.every(memberOf(b)),
};
