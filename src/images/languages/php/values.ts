import { Budget, deeper } from '../../../lib/limits.ts';

/** An array has its keys in order. A class of an extension answers by itself. */
export type Value = null | boolean | number | string | PhpArray | PhpObject;
export type PhpArray = Map<string | number, Value>;
export interface PhpObject {
  readonly properties: Map<string, Value>;
  call(method: string, args: readonly Value[]): Promise<Value>;
}

/** `die()`, and everything that ends the page. */
export class End extends Error {
  override readonly name = 'End';
}

/** An exception of the program, which `catch` may take. */
export class Thrown extends Error {
  override readonly name = 'Thrown';
  readonly type: string;
  constructor(type: string, text: string) {
    super(text);
    this.type = type;
  }
}

export const isArray = (value: Value): value is PhpArray => value instanceof Map;
export const isObject = (value: Value): value is PhpObject =>
  typeof value === 'object' && value !== null && !isArray(value);
export const arrayOf = (items: readonly Value[]): PhpArray => new Map(items.map((item, i) => [i, item]));

export const isTrue = (value: Value): boolean =>
  isArray(value) ? value.size > 0 : value !== null && value !== false && value !== 0 && value !== '' && value !== '0';

export function toNumber(value: Value): number {
  if (typeof value !== 'string') return typeof value === 'number' ? value : Number(isTrue(value));
  return Number(/^\s*[-+]?\d*(?:\.\d+)?/.exec(value)?.[0] ?? 0);
}

export function toText(value: Value): string {
  if (value === null || value === false) return '';
  if (value === true) return '1';
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(14)));
  return typeof value === 'string' ? value : isArray(value) ? 'Array' : 'Object';
}

export function equals(a: Value, b: Value, strict: boolean): boolean {
  if (strict || a === b) return a === b;
  if (typeof a === 'string' && typeof b === 'string')
    return a.trim() !== '' && b.trim() !== '' && Number(a) === Number(b);
  if (a === null || b === null || typeof a === 'boolean' || typeof b === 'boolean') return isTrue(a) === isTrue(b);
  return toText(a) === toText(b);
}

export function keyOf(value: Value): string | number {
  const text = toText(value);
  return /^(?:0|-?[1-9]\d*)$/.test(text) ? Number(text) : text;
}

export function append(array: PhpArray, value: Value): void {
  let next = 0;
  for (const key of array.keys()) if (typeof key === 'number') next = Math.max(next, key + 1);
  array.set(next, value);
}

export function toJson(value: Value, budget = new Budget(2_000_000, 'elements in one value')): unknown {
  budget.spend(typeof value === 'string' ? 1 + value.length / 16 : 1);
  const inner = (each: Value): unknown => deeper(() => toJson(each, budget));
  if (!isArray(value)) return isObject(value) ? Object.fromEntries(value.properties) : value;
  const isList = [...value.keys()].every((key, i) => key === i);
  return isList ? [...value.values()].map(inner) : Object.fromEntries([...value].map(([k, v]) => [k, inner(v)]));
}

export function fromJson(value: unknown): Value {
  if (Array.isArray(value)) return arrayOf(value.map(fromJson));
  if (typeof value === 'object' && value !== null)
    return new Map(Object.entries(value).map(([key, each]) => [keyOf(key), fromJson(each)]));
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? value : null;
}
