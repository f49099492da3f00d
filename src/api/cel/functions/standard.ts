// Standard functions and optional values that the library lacks, or has in another way than cel-go.
import { Optional } from '@marcbachmann/cel-js';
import { UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { spend } from '../cost.ts';
import {
  CelError,
  equal,
  isList,
  isMap,
  isOptional,
  noOverload,
  Opaque,
  optionalOf,
  typeOf,
  typeValue,
  type Functions,
  type List,
  type Value,
} from '../values.ts';

const TYPE_NAMES: Readonly<Record<string, string>> = {
  null: 'null_type',
  optional: 'optional_type',
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
};

/** Go's `%g`. */
export function formatDouble(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  const isPlain = value === 0 || (Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6);
  return isPlain ? String(value) : value.toExponential().replace(/(?<=e[+-])\d$/, '0$&');
}

function isZero(value: Value): boolean {
  if (isMap(value)) return value.size === 0;
  if (isList(value) || value instanceof Uint8Array) return value.length === 0;
  if (value instanceof Opaque) return value.data === 0n;
  return value === null || value === '' || value === false || equal(value, 0n);
}

function unwrap(items: List): List {
  spend(items.length);
  if (!items.every(isOptional)) throw noOverload();
  return items.filter((item) => item.hasValue()).map((item) => item.value());
}

export function decodeBytes(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new CelError('invalid UTF-8 in bytes, cannot convert to string');
  }
}

export const STANDARD_FUNCTIONS: Functions = {
  'type(dyn): type': (value: Value) => typeValue(TYPE_NAMES[typeOf(value)] ?? typeOf(value)),
  'int(uint): int': ({ value }: UnsignedInt) => value,
  'int(string): int': (text: string) => {
    if (!/^[+-]?\d{1,19}$/.test(text)) throw new CelError("type conversion error from 'string' to 'int'");
    return BigInt(text);
  },
  'uint(string): uint': (text: string) => {
    if (!/^\d{1,20}$/.test(text) || BigInt(text) >> 64n > 0n)
      throw new CelError("type conversion error from 'string' to 'uint'");
    return new UnsignedInt(BigInt(text));
  },
  'string(double): string': formatDouble,
  'string(bytes): string': decodeBytes,
  'bytes(string): bytes': (text: string) => new TextEncoder().encode(text),
  'bytes(bytes): bytes': (bytes: Uint8Array) => bytes,
  'optional_of(A): optional<A>': optionalOf,
  'optional_ofNonZeroValue(A): optional<A>': (value: Value) => optionalOf(isZero(value) ? undefined : value),
  'optional_none(): optional<dyn>': () => Optional.none(),
  'optional_unwrap(list<optional<A>>): list<A>': unwrap,
  'list<optional<A>>.unwrapOpt(): list<A>': unwrap,
  // The evaluator takes a shortcut for these two, so that the argument runs only if it is needed.
  'optional<A>.or(optional<A>): optional<A>': (a: Optional<Value>, b: Optional<Value>) => a.or(b),
  'optional<A>.orValue(A): A': (a: Optional<Value>, b: Value) => a.orValue(b),
};
