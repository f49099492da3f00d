import { defineHidden } from './values.ts';

function copy(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (typeof value === 'function' || typeof value === 'symbol')
    throw Object.assign(new Error(`${String(value)} could not be cloned.`), { name: 'DataCloneError' });
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  const kept = <T>(made: T): T => (copies.set(value, made), made);
  if (value instanceof Date) return kept(new Date(value));
  if (value instanceof Number || value instanceof String || value instanceof Boolean)
    return kept(Object(value.valueOf()));
  if (value instanceof RegExp) return kept(new RegExp(value));
  if (value instanceof ArrayBuffer) return kept(value.slice(0));
  if (value instanceof Uint8Array) return kept(new Uint8Array(value));
  if (ArrayBuffer.isView(value) && !(value instanceof DataView))
    return kept(Reflect.construct(value.constructor, [value]));
  if (value instanceof Error) {
    const error: Error = kept(Reflect.construct(value.constructor, [value.message]));
    if ('cause' in value) defineHidden(error, 'cause', copy(value.cause, copies));
    return Object.defineProperty(error, 'stack', { value: value.stack });
  }
  if (value instanceof Map) {
    const map = kept(new Map());
    for (const [key, inner] of value) map.set(copy(key, copies), copy(inner, copies));
    return map;
  }
  if (value instanceof Set) {
    const set = kept(new Set());
    for (const inner of value) set.add(copy(inner, copies));
    return set;
  }
  const made = kept(Array.isArray(value) ? new Array(value.length) : {});
  for (const [key, inner] of Object.entries(value))
    Object.defineProperty(made, key, {
      value: copy(inner, copies),
      writable: true,
      enumerable: true,
      configurable: true,
    });
  return made;
}

export const structuredClone = (value: unknown): unknown => copy(value, new Map());
