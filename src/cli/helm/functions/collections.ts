import { sortedStrings } from '../../../lib/order.ts';
import { nested, spend } from '../../text/template/limits.ts';
import type { Dict, Functions, Value } from '../../text/template/value.ts';
import {
  DICT_TYPE,
  fail,
  fn,
  isNil,
  isTruthy,
  itemsOf,
  kindOf,
  nilIfEmpty,
  sortedEntries,
  stringList,
  typed,
  typedLike,
  typeOf,
  variadic,
} from '../../text/template/value.ts';
import { deepEqual, NIL_DEREFERENCE, toInt64, toText, toTexts } from './convert.ts';

const list = variadic([], 'any', (values) => values);
const append = fn(['any', 'any'], (value, item) => [...items(value, 'push on'), item]);

export const LIST_FUNCTIONS: Functions = {
  list,
  tuple: list,
  append,
  push: append,
  prepend: fn(['any', 'any'], (value, item) => [item, ...items(value, 'prepend on')]),
  concat: variadic([], 'any', (values) => nilIfEmpty(values.flatMap((value) => items(value, 'concat', ' as list')))),
  first: fn(['any'], (value) => items(value, 'find first on')[0] ?? null),
  last: fn(['any'], (value) => items(value, 'find last on').at(-1) ?? null),
  rest: fn(['any'], (value) => sliceOrNil(items(value, 'find rest on'), 1)),
  initial: fn(['any'], (value) => sliceOrNil(items(value, 'find initial on'), 0, -1)),
  reverse: fn(['any'], (value) => items(value, 'find reverse on').toReversed()),
  compact: fn(['any'], (value) => items(value, 'compact on').filter(isTruthy)),
  uniq: fn(['any'], (value) =>
    items(value, 'find uniq on').filter(
      (item, index, all) => all.findIndex((other) => deepEqual(item, other)) === index,
    ),
  ),
  without: variadic(['any'], 'any', (value, omitted) =>
    items(value, 'find without on').filter((item) => !includes(omitted, item)),
  ),
  has: fn(['any', 'any'], (item, value) => value !== null && includes(items(value, 'find has on'), item)),
  sortAlpha: fn(['any'], (value) => {
    const sorted = sortedStrings(value === null ? ['<nil>'] : toTexts(value));
    spend(sorted.length);
    // Sprig sorts a []string in place.
    return Array.isArray(value) && typeOf(value) === '[]string' ? Object.assign(value, sorted) : stringList(sorted);
  }),
  slice: variadic(['any'], 'any', (value, indexes) => {
    const all =
      itemsOf(value ?? fail(NIL_DEREFERENCE)) ?? fail(`list should be type of slice or array but ${kindOf(value)}`);
    if (all.length === 0) return null;
    const [start = 0, end = all.length] = indexes.map((index) => Number(toInt64(index)));
    if (start < 0 || start > end || end > all.length) fail('reflect.Value.Slice: slice index out of bounds');
    return typedLike(all.slice(start, end), all);
  }),
  chunk: fn(['int', 'any'], (size, value) => {
    const all = items(value, 'chunk');
    if (size < 1) fail('runtime error: makeslice: len out of range');
    const chunks = Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
    return typed(chunks, '[][]interface {}');
  }),
};

export const DICT_FUNCTIONS: Functions = {
  dict: variadic([], 'any', (values) => {
    const dict: Dict = new Map();
    for (let i = 0; i < values.length; i += 2)
      dict.set(toText(values[i] ?? null), i + 1 < values.length ? (values[i + 1] ?? null) : '');
    return dict;
  }),
  get: fn(['dict', 'string'], (dict, key) => (dict.has(key) ? dict.get(key) : '')),
  hasKey: fn(['dict', 'string'], (dict, key) => dict.has(key)),
  set: fn(['dict', 'string', 'any'], (dict, key, value) => {
    if (isNil(dict)) fail('assignment to entry in nil map');
    dict.set(key, value);
    return dict;
  }),
  unset: fn(['dict', 'string'], (dict, key) => {
    dict.delete(key);
    return dict;
  }),
  // Go returns these two in a random order.
  keys: variadic([], 'dict', (dicts) => stringList(dicts.flatMap(sortedEntries).map(([key]) => key))),
  values: fn(['dict'], (dict) => sortedEntries(dict).map(([, value]) => value)),
  pluck: variadic(['string'], 'dict', (key, dicts) =>
    dicts.map((dict) => dict.get(key)).filter((value) => value !== undefined),
  ),
  pick: variadic(['dict'], 'string', (dict, keys) => filterKeys(dict, (key) => keys.includes(key))),
  omit: variadic(['dict'], 'string', (dict, keys) => filterKeys(dict, (key) => !keys.includes(key))),
  dig: variadic([], 'any', dig),
  merge: variadic(['dict'], 'dict', (target, sources) =>
    sources.reduce((all, source) => merge(all, source, false), target),
  ),
  mergeOverwrite: variadic(['dict'], 'dict', (target, sources) =>
    sources.reduce((all, source) => merge(all, source, true), target),
  ),
  deepCopy: fn(['any'], (value) => deepCopy(value ?? fail('reflect: call of reflect.Value.Type on zero Value'))),
};

function items(value: Value, action: string, suffix = ''): Value[] {
  return itemsOf(value ?? fail(NIL_DEREFERENCE)) ?? fail(`Cannot ${action} type ${kindOf(value)}${suffix}`);
}

const includes = (all: readonly Value[], item: Value): boolean => all.some((other) => deepEqual(item, other));

const sliceOrNil = (all: Value[], start: number, end?: number): Value =>
  all.length === 0 ? nilIfEmpty([]) : all.slice(start, end);

function filterKeys(dict: Dict, keeps: (key: string) => boolean): Dict {
  spend(dict.size);
  return new Map([...dict].filter(([key]) => keeps(key)));
}

function dig(args: readonly Value[]): Value {
  if (args.length < 3) fail('dig needs at least three arguments');
  const mismatch = (value: Value, type: string): never =>
    fail(`interface conversion: interface {} is ${value === null ? 'nil' : typeOf(value)}, not ${type}`);
  let value = args.at(-1) ?? null;
  for (const key of args.slice(0, -2)) {
    if (!(value instanceof Map) || typeOf(value) !== DICT_TYPE) return mismatch(value, DICT_TYPE);
    if (typeof key !== 'string') return mismatch(key, 'string');
    if (!value.has(key)) return args.at(-2) ?? null;
    value = value.get(key) ?? null;
  }
  return value;
}

/** Models mergo, which changes the target, shares the source's maps with it, and treats `false` and `0` as missing. */
function merge(target: Dict, source: Dict, overwrites: boolean): Dict {
  const result: Dict = isNil(target) && !isNil(source) ? new Map() : target;
  for (const [key, value] of source) {
    spend(1);
    const old = result.get(key);
    if (old instanceof Map && value instanceof Map) {
      nested(() => merge(old, value, overwrites));
      if (old.size > 0) continue;
    }
    if (overwrites || (value !== null && !isTruthy(old))) result.set(key, value);
  }
  return result;
}

function deepCopy(value: Value): Value {
  if (!(value instanceof Map || Array.isArray(value)) || isNil(value)) return value;
  if (Array.isArray(value)) return nested(() => typedLike(value.map(deepCopy), value), value.length >> 2);
  const copy: Dict = new Map();
  nested(() => value.forEach((item, key) => copy.set(key, deepCopy(item))), value.size >> 1);
  return typedLike(copy, value);
}
