// The values of CEL. Objects and maps are both `Map`s, so no expression can reach a prototype.
import { Optional } from '@marcbachmann/cel-js';
import { UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { isObject } from '../../lib/json.ts';
import { deeper } from '../../lib/limits.ts';
import { compareStrings, sortedKeys } from '../../lib/order.ts';
import { PER_CHARACTER, spend } from './cost.ts';

/** A bigint is an int, and a number is a double. */
export type Value = Key | null | number | UnsignedInt | Uint8Array | Opaque | Optional<Value> | List | CelMap;
export type Key = boolean | bigint | string;
export type List = readonly Value[];
export type CelMap = ReadonlyMap<Key, Value>;

/** Functions by their signatures in the library's syntax. `sets_contains` stands for `sets.contains`. */
export type Functions = Readonly<Record<string, (...args: never[]) => Value>>;

/** An expression failed. The message is cel-go's. */
export class CelError extends Error {
  override readonly name = 'CelError';
}

export const noOverload = (): CelError => new CelError('no such overload');

/** A value that only functions can look into: a quantity, a URL, a time. */
export class Opaque<T = unknown> {
  readonly type: string;
  readonly data: T;
  /** Equal values have the same text. */
  readonly text: string;

  constructor(type: string, data: T, text: string) {
    this.type = type;
    this.data = data;
    this.text = text;
  }
}

/** The value of `Type{field: value}`. */
export class Struct extends Map<Key, Value> {
  readonly type: string;

  constructor(type: string) {
    super();
    this.type = type;
  }
}

/** Whether a conversion accepts its input. */
export function succeeds(convert: () => unknown): boolean {
  try {
    convert();
    return true;
  } catch (error) {
    if (error instanceof CelError) return false;
    throw error;
  }
}

export const isList = (value: Value): value is List => Array.isArray(value);
export const isMap = (value: Value): value is CelMap => value instanceof Map;
export const isOptional = (value: Value): value is Optional<Value> => value instanceof Optional;
export const optionalOf = (value: Value | undefined): Optional<Value> =>
  value === undefined ? Optional.none() : Optional.of(value);

/** The name that the library has for the type. */
export function typeOf(value: Value): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'bigint') return 'int';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number') return 'double';
  if (value === null) return 'null';
  if (value instanceof Opaque) return value.type;
  if (value instanceof UnsignedInt) return 'uint';
  if (value instanceof Uint8Array) return 'bytes';
  return isList(value) ? 'list' : isMap(value) ? 'map' : 'optional';
}

export const typeValue = (name: string): Opaque => new Opaque('type', name, name);

/** JSON without a schema. Whole numbers are ints, as in Go. */
export function fromJson(json: unknown): Value {
  if (typeof json === 'number') return Number.isSafeInteger(json) ? BigInt(json) : json;
  if (typeof json === 'string' || typeof json === 'boolean' || typeof json === 'bigint') return json;
  if (Array.isArray(json)) return json.map(fromJson);
  if (!isObject(json)) return null;
  const names = sortedKeys(json).filter((name) => json[name] !== undefined);
  return new Map(names.map((name) => [name, fromJson(json[name])]));
}

/** `1`, `1u` and `1.0` are one key. */
export function keyOf(value: Value): Key {
  if (value instanceof UnsignedInt) return value.value;
  if (typeof value === 'number' && Number.isInteger(value)) return BigInt(value);
  if (typeof value === 'object' || typeof value === 'number') throw noOverload();
  return value;
}

/** Lists of the types `set` and `map`, with the fields that identify an item. A set has none. */
export const unordered = new WeakMap<List, readonly string[]>();

function numberOf(value: Value): bigint | number | undefined {
  if (typeof value === 'bigint' || typeof value === 'number') return value;
  return value instanceof UnsignedInt ? value.value : undefined;
}

export function equal(a: Value, b: Value): boolean {
  spend(PER_CHARACTER * (typeof a === 'string' && typeof b === 'string' && a.length === b.length ? a.length : 1));
  if (a === b) return true;
  const [x, y] = [numberOf(a), numberOf(b)];
  if (x !== undefined && y !== undefined) return x <= y && x >= y;
  if (typeof a !== 'object' || typeOf(a) !== typeOf(b)) return false;
  if (isMap(a) && isMap(b))
    return a.size === b.size && deeper(() => [...a].every(([key, at]) => b.has(key) && equal(at, b.get(key) ?? null)));
  if (!isList(a) || !isList(b)) return identityOf(a) === identityOf(b);
  if (a.length !== b.length) return false;
  if (unordered.has(a)) return sortedIdentities(a) === sortedIdentities(b);
  return deeper(() => a.every((item, i) => equal(item, b[i] ?? null)));
}

const sortedIdentities = (items: List): string => items.map(identityOf).sort().join();

/** A text that only equal values share. */
export function identityOf(value: Value): string {
  const identity = deeper((): string => {
    if (typeof value === 'string') return `"${value.length}:${value}`;
    if (value instanceof Opaque) return `${value.type}${identityOf(value.text)}`;
    if (value instanceof Uint8Array) return `b(${value.join()})`;
    if (isOptional(value)) return `?(${value.hasValue() ? identityOf(value.value()) : ''})`;
    if (isMap(value)) return `{${sortedIdentities([...value])}}`;
    if (isList(value)) return `[${unordered.has(value) ? sortedIdentities(value) : value.map(identityOf).join()}]`;
    return String(value);
  });
  spend(1 + identity.length / 100);
  return identity;
}

export const signOf = (a: bigint | number, b: bigint | number): number => (a < b ? -1 : a > b ? 1 : 0);

/** The order of two values. Throws CelError if they have none. */
export function compare(a: Value, b: Value): number {
  const [x, y] = [numberOf(a), numberOf(b)];
  if (x !== undefined && y !== undefined) return signOf(x, y);
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b);
  if (typeof a === 'string' && typeof b === 'string') {
    spend(PER_CHARACTER * Math.min(a.length, b.length));
    return compareStrings(a, b);
  }
  if (a instanceof Uint8Array && b instanceof Uint8Array) {
    spend(PER_CHARACTER * a.length);
    const at = a.findIndex((byte, i) => byte !== b[i]);
    return at < 0 ? signOf(a.length, b.length) : signOf(a[at] ?? 0, b[at] ?? -1);
  }
  if (a instanceof Opaque && b instanceof Opaque && a.type === b.type)
    if (typeof a.data === 'bigint' && typeof b.data === 'bigint') return signOf(a.data, b.data);
  throw noOverload();
}

/** `a + b`. A set gains only new items, and a list with keys replaces the items that have the same keys. */
export function concat(a: List, b: List): List {
  spend(PER_CHARACTER * (a.length + b.length));
  const keys = unordered.get(a);
  if (keys === undefined) return [...a, ...b];
  const idOf = (item: Value): string =>
    identityOf(keys.length > 0 && isMap(item) ? keys.map((key) => item.get(key) ?? null) : item);
  const merged = [...new Map([...a, ...b].map((item) => [idOf(item), item])).values()];
  unordered.set(merged, keys);
  return merged;
}

const MAX_MESSAGE_LENGTH = 5 * 1024;

/** The result of a `messageExpression`, if it is one short line. */
export function usableMessage(value: Value | undefined): string | undefined {
  const text = typeof value === 'string' ? value.trim() : '';
  return text === '' || text.length > MAX_MESSAGE_LENGTH || text.includes('\n') ? undefined : text;
}
