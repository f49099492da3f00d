import { Budget, deeper, joined } from '../../../lib/limits.ts';
import { Unsupported } from './lexer.ts';

export type Value = null | boolean | number | Float | string | Value[] | Map<Value, Value> | Callable;
/** `2.0` prints differently from `2`. */
export class Float {
  readonly value: number;
  constructor(value: number) {
    this.value = value;
  }
}
export type Callable = (args: readonly Value[]) => Value | Promise<Value>;

/** An exception that the program does not catch. */
export class Raised extends Error {
  override readonly name = 'Raised';
  /** `KeyError: 'x'` */
  readonly text: string;
  constructor(text: string) {
    super(text);
    this.text = text;
  }
}

export function isTrue(value: Value): boolean {
  if (value instanceof Float) return value.value !== 0;
  if (value instanceof Map) return value.size > 0;
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}

export function toNumber(value: Value): number {
  if (value instanceof Float) return value.value;
  if (typeof value === 'number' || typeof value === 'boolean') return Number(value);
  throw new Unsupported('number');
}

/** Lists may contain themselves, or the same list many times. */
const elements = (): Budget => new Budget(2_000_000, 'elements in one value');

export function equals(a: Value, b: Value, budget = elements()): boolean {
  budget.spend();
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((each, i) => deeper(() => equals(each, b[i] ?? null, budget)));
  const plain = (value: Value): unknown =>
    value instanceof Float ? value.value : typeof value === 'boolean' ? Number(value) : value;
  return plain(a) === plain(b);
}

/** `str(value)` */
export function textOf(value: Value): string {
  return typeof value === 'string' ? value : repr(value);
}

export function repr(value: Value, budget = elements()): string {
  budget.spend(typeof value === 'string' ? 1 + value.length / 32 : 1);
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'string') return `'${value.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/'/g, "\\'")}'`;
  if (value instanceof Float) return Number.isInteger(value.value) ? `${value.value}.0` : String(value.value);
  if (Array.isArray(value))
    return `[${joined(
      value.map((each) => deeper(() => repr(each, budget))),
      ', ',
    )}]`;
  if (value instanceof Map) return `{${[...value].map(([key, each]) => `${repr(key)}: ${repr(each)}`).join(', ')}}`;
  if (typeof value === 'function') return '<function>';
  return String(value);
}
