import { MAX_DEPTH } from './limits.ts';
import { stringifyJson } from './json-int64.ts';
import { sortedKeys } from './order.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json;
}
export type MutableJson = null | boolean | number | string | MutableJson[] | MutableJsonObject;
export interface MutableJsonObject {
  [key: string]: MutableJson;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Undefined: the text is no JSON. */
export function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Whether a JSON text has more than MAX_DEPTH levels. Code that walks through such a value would fill the stack. */
export function isTooDeep(json: string): boolean {
  let depth = 0;
  let isQuoted = false;
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    if (character === '"') isQuoted = !isQuoted;
    else if (isQuoted) at += Number(character === '\\');
    else if (character === '}' || character === ']') depth--;
    else if ((character === '{' || character === '[') && ++depth > MAX_DEPTH) return true;
  }
  return false;
}

/** Compares two values as JSON. An undefined member counts as absent. The order of keys does not matter. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) {
    if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
    return a.every((item, i) => deepEqual(item, b[i]));
  }
  return equalRecords(a as Record<string, unknown>, b as Record<string, unknown>);
}

function equalRecords(a: Record<string, unknown>, b: Record<string, unknown>): boolean {
  for (const key of Object.keys(a)) if (!deepEqual(a[key], own(b, key))) return false;
  for (const key of Object.keys(b)) if (b[key] !== undefined && own(a, key) === undefined) return false;
  return true;
}

function own(record: Record<string, unknown>, key: string): unknown {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}

/** Copies JSON data deeply and leaves out undefined members. */
export function deepClone<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(deepClone) as T;
  const copy: Record<string, unknown> = {};
  for (const key of Object.keys(value)) {
    const member = (value as Record<string, unknown>)[key];
    if (member !== undefined) setOwn(copy, key, typeof member === 'object' ? deepClone(member) : member);
  }
  return copy as T;
}

/** Returns the value as JSON would keep it: without undefined members. Parts of `clean` are known to have none. */
export function withoutUndefined<T>(value: T, clean?: unknown): T {
  if (typeof value !== 'object' || value === null || value === clean) return value;
  const parts = (clean ?? undefined) as Readonly<Record<string, unknown>> | undefined;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown, i) => withoutUndefined(item ?? null, parts?.[i]));
    return items.some((item, i) => item !== value[i]) ? (items as T) : value;
  }
  const record = value as Record<string, unknown>;
  const keys = Object.keys(record);
  let copy: Record<string, unknown> | undefined;
  for (const [i, key] of keys.entries()) {
    const member = withoutUndefined(record[key], parts?.[key]);
    if (copy === undefined && member !== undefined && member === record[key]) continue;
    copy ??= Object.fromEntries(keys.slice(0, i).map((before) => [before, record[before]]));
    if (member !== undefined) setOwn(copy, key, member);
  }
  return (copy ?? value) as T;
}

/** Sets an own member. It also works for `__proto__`, which plain assignment ignores. */
export function setOwn(record: Record<string, unknown>, key: string, value: unknown): void {
  if (key !== '__proto__') record[key] = value;
  else Object.defineProperty(record, key, { value, writable: true, enumerable: true, configurable: true });
}

/** Writes JSON with sorted keys, so that equal data gives equal text. */
export function stableStringify(value: unknown, indent?: number): string {
  return stringifyJson(sortKeys(value), indent);
}

export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (!isObject(value)) return value;
  const sorted: Record<string, unknown> = {};
  for (const key of sortedKeys(value)) if (value[key] !== undefined) setOwn(sorted, key, sortKeys(value[key]));
  return sorted;
}
