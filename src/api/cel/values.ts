// Values of CEL and the functions on them, including Kubernetes' libraries for quantities and versions (apiserver/pkg/cel/library).
import { lateRegexpOf } from '../../lib/late-regexp.ts';
import { compareStrings } from '../../lib/order.ts';
import type { Regexp } from '../../lib/regexp.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';

/** A bigint is an int, and a number is a double. */
export type Value = null | boolean | bigint | number | string | Quantity | Semver | readonly Value[] | CelMap;
export type CelMap = ReadonlyMap<Value, Value>;

/** An expression failed. The message is cel-go's. */
export class CelError extends Error {
  override readonly name = 'CelError';
}

export class Quantity {
  readonly nanos: bigint;
  constructor(nanos: bigint) {
    this.nanos = nanos;
  }
}

/** Versions as in https://semver.org. */
export class Semver {
  readonly numbers: readonly bigint[];
  readonly pre: readonly string[];
  constructor(text: string) {
    const found = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-([\w.-]+))?(?:\+[\w.-]+)?$/.exec(text);
    if (found === null) throw new CelError(`parse semantic version: invalid version ${JSON.stringify(text)}`);
    this.numbers = found.slice(1, 4).map((part) => BigInt(part));
    this.pre = (found[4] ?? '').split('.').filter((part) => part !== '');
  }
}

const sign = (difference: bigint | number): number => (difference < 0 ? -1 : difference > 0 ? 1 : 0);

function compareVersions(a: Semver, b: Semver): number {
  for (const [i, part] of a.numbers.entries()) if (part !== b.numbers[i]) return sign(part - (b.numbers[i] ?? 0n));
  // A release is newer than its pre-releases.
  if (a.pre.length === 0 || b.pre.length === 0) return sign(b.pre.length - a.pre.length);
  for (const [i, part] of a.pre.entries()) {
    const other = b.pre[i];
    if (other === undefined) return 1;
    if (part === other) continue;
    const [isNumber, isOther] = [/^\d+$/.test(part), /^\d+$/.test(other)];
    if (isNumber && isOther) return sign(BigInt(part) - BigInt(other));
    return isNumber === isOther ? compareStrings(part, other) : isNumber ? -1 : 1;
  }
  return a.pre.length < b.pre.length ? -1 : 0;
}

/** The order of two values. Undefined: they have none. */
export function compare(a: Value, b: Value): number | undefined {
  if (typeof a === 'string' && typeof b === 'string') return compareStrings(a, b);
  if (isNumber(a) && isNumber(b)) return a < b ? -1 : a > b ? 1 : 0;
  if (typeof a === 'boolean' && typeof b === 'boolean') return Number(a) - Number(b);
  if (a instanceof Quantity && b instanceof Quantity) return sign(a.nanos - b.nanos);
  if (a instanceof Semver && b instanceof Semver) return compareVersions(a, b);
  return undefined;
}

function isNumber(value: Value): value is bigint | number {
  return typeof value === 'bigint' || typeof value === 'number';
}

export function equal(a: Value, b: Value): boolean {
  if (isList(a) && isList(b)) return a.length === b.length && a.every((item, i) => equal(item, b[i] ?? null));
  if (isMap(a) && isMap(b))
    return a.size === b.size && [...a].every(([key, value]) => b.has(key) && equal(value, b.get(key) ?? null));
  return a === b || compare(a, b) === 0;
}

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

export function isMap(value: Value): value is CelMap {
  return value instanceof Map;
}

export function noOverload(): CelError {
  return new CelError('no such overload');
}

type Method = (on: Value, ...args: readonly Value[]) => Value;

function text(value: Value | undefined): string {
  if (typeof value !== 'string') throw noOverload();
  return value;
}

function quantity(value: Value | undefined): bigint {
  if (value instanceof Quantity) return value.nanos;
  if (typeof value === 'bigint') return value * NANOS;
  throw noOverload();
}

const NANOS = 1_000_000_000n;

function ordered(test: (order: number) => boolean): Method {
  return (on, other = null) => {
    if (!(on instanceof Quantity) && !(on instanceof Semver)) throw noOverload();
    const order = compare(on, other);
    if (order === undefined) throw noOverload();
    return test(order);
  };
}

function sizeOf(value: Value | undefined): bigint {
  if (typeof value === 'string') return BigInt([...value].length);
  if (value !== undefined && isList(value)) return BigInt(value.length);
  if (value !== undefined && isMap(value)) return BigInt(value.size);
  throw noOverload();
}

/** Functions with a receiver: `a.startsWith(b)`. */
export const METHODS: Readonly<Record<string, Method>> = {
  startsWith: (on, part) => text(on).startsWith(text(part)),
  endsWith: (on, part) => text(on).endsWith(text(part)),
  contains: (on, part) => text(on).includes(text(part)),
  matches: (on, pattern) => regexp(text(pattern)).test(text(on)),
  lowerAscii: (on) => text(on).replace(/[A-Z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) + 32)),
  upperAscii: (on) => text(on).replace(/[a-z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 32)),
  split: (on, by) => text(on).split(text(by)),
  trim: (on) => text(on).trim(),
  size: sizeOf,
  compareTo: (on, other = null) => {
    const order = on instanceof Quantity || on instanceof Semver ? compare(on, other) : undefined;
    if (order === undefined) throw noOverload();
    return BigInt(order);
  },
  isGreaterThan: ordered((order) => order > 0),
  isLessThan: ordered((order) => order < 0),
  add: (on, other) => new Quantity(quantity(on) + quantity(other)),
  sub: (on, other) => new Quantity(quantity(on) - quantity(other)),
  sign: (on) => BigInt(sign(quantity(on))),
  isInteger: (on) => quantity(on) % NANOS === 0n,
  asInteger: (on) => {
    if (quantity(on) % NANOS !== 0n) throw new CelError('cannot convert value to integer');
    return quantity(on) / NANOS;
  },
  asApproximateFloat: (on) => Number(quantity(on)) / 1e9,
  major: (on) => part(on, 0),
  minor: (on) => part(on, 1),
  patch: (on) => part(on, 2),
};

/** A program that evaluates expressions calls `loadRegexps` first. */
function regexp(pattern: string): Regexp {
  const compiled = lateRegexpOf(pattern);
  if (compiled === undefined) throw new CelError(`error parsing regexp: \`${pattern}\``);
  return compiled;
}

function part(value: Value, index: number): bigint {
  if (!(value instanceof Semver)) throw noOverload();
  return value.numbers[index] ?? 0n;
}

/** Functions without a receiver. */
export const FUNCTIONS: Readonly<Record<string, (...args: readonly Value[]) => Value>> = {
  size: sizeOf,
  quantity: (of) => toQuantity(text(of)),
  isQuantity: (of) => isQuantity(text(of)),
  semver: (of) => new Semver(text(of)),
  isSemver: (of) => {
    try {
      return new Semver(text(of)) instanceof Semver;
    } catch (error) {
      if (error instanceof CelError) return false;
      throw error;
    }
  },
  string: (of = null) => {
    if (typeof of === 'object') throw noOverload();
    return String(of);
  },
  int: (of = null) => {
    if (typeof of === 'bigint') return of;
    if (typeof of === 'number') return BigInt(Math.trunc(of));
    if (!/^-?\d+$/.test(text(of)))
      throw new CelError(`strconv.ParseInt: parsing ${JSON.stringify(of)}: invalid syntax`);
    return BigInt(text(of));
  },
};

export function toQuantity(of: string): Quantity {
  if (!isQuantity(of))
    throw new CelError("quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'");
  return new Quantity(parseQuantity(of).nanos);
}

/** The operators of two values. */
export const OPERATORS: Readonly<Record<string, (a: Value, b: Value) => Value>> = {
  '_==_': equal,
  '_!=_': (a, b) => !equal(a, b),
  '_<_': (a, b) => order(a, b) < 0,
  '_<=_': (a, b) => order(a, b) <= 0,
  '_>_': (a, b) => order(a, b) > 0,
  '_>=_': (a, b) => order(a, b) >= 0,
  '_+_': (a, b) => {
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (isList(a) && isList(b)) return [...a, ...b];
    return arithmetic(
      a,
      b,
      (x, y) => x + y,
      (x, y) => x + y,
    );
  },
  '_-_': (a, b) =>
    arithmetic(
      a,
      b,
      (x, y) => x - y,
      (x, y) => x - y,
    ),
  '_*_': (a, b) =>
    arithmetic(
      a,
      b,
      (x, y) => x * y,
      (x, y) => x * y,
    ),
  '_/_': (a, b) =>
    arithmetic(
      a,
      b,
      (x, y) => x / divisor(y, 'division by zero'),
      (x, y) => x / y,
    ),
  '_%_': (a, b) => arithmetic(a, b, (x, y) => x % divisor(y, 'modulus by zero')),
  '@in': (a, b) => {
    if (isMap(b)) return b.has(a);
    if (isList(b)) return b.some((item) => equal(item, a));
    throw noOverload();
  },
  '_[_]': (of, key) => {
    if (isMap(of)) return lookUp(of, key);
    if (!isList(of) || typeof key !== 'bigint') throw noOverload();
    const item = of[Number(key)];
    if (item === undefined) throw new CelError(`index out of bounds: ${key}`);
    return item;
  },
};

/** `quantity` has no operators, so this is also the reason why `a < quantity('1')` fails. */
function order(a: Value, b: Value): number {
  const found = typeof a === 'object' ? undefined : compare(a, b);
  if (found === undefined) throw noOverload();
  return found;
}

function arithmetic(
  a: Value,
  b: Value,
  ofInts: (a: bigint, b: bigint) => bigint,
  ofDoubles?: (a: number, b: number) => number,
): Value {
  if (typeof a === 'bigint' && typeof b === 'bigint') {
    const result = ofInts(a, b);
    if (BigInt.asIntN(64, result) !== result) throw new CelError('integer overflow');
    return result;
  }
  if (typeof a === 'number' && typeof b === 'number' && ofDoubles !== undefined) return ofDoubles(a, b);
  throw noOverload();
}

function divisor(value: bigint, problem: string): bigint {
  if (value === 0n) throw new CelError(problem);
  return value;
}

export function lookUp(map: CelMap, key: Value): Value {
  const value = map.get(key);
  if (value === undefined) throw new CelError(`no such key: ${String(key)}`);
  return value;
}
