// Removes what a schema does not know. Models apiextensions-apiserver/pkg/apiserver/schema/pruning.
import { isObject } from '../../lib/json.ts';
import { compareStrings } from '../../lib/order.ts';
import { child, EMBEDDED, itemsOf, memberOf, PRESERVES, propertyOf, RESOURCE_FIELDS, type Schema } from './schema.ts';

/** Changes the value, and returns the sorted paths of the removed fields. The metadata of a resource stays as it is. */
export function prune(value: unknown, schema: Schema, isResource: boolean): string[] {
  const removed: string[] = [];
  walk(value, isResource ? { ...schema, [EMBEDDED]: true } : schema, '', false, removed);
  return removed.sort(compareStrings);
}

/** `keeps`: the value is an item of a list that preserves unknown fields. */
function walk(value: unknown, schema: Schema | undefined, path: string, keeps: boolean, removed: string[]): void {
  const preserves = keeps || schema?.[PRESERVES] === true;
  if (preserves && schema === undefined) return;
  if (Array.isArray(value)) {
    const items = schema && itemsOf(schema);
    value.forEach((item: unknown, i) => walk(item, items, `${path}[${i}]`, preserves, removed));
    return;
  }
  if (!isObject(value)) return;
  for (const name of Object.keys(value)) {
    if (schema?.[EMBEDDED] === true && RESOURCE_FIELDS.has(name)) continue;
    if (schema !== undefined && (propertyOf(schema, name) ?? schema.additionalProperties) !== undefined)
      walk(value[name], memberOf(schema, name), child(path, name), false, removed);
    else if (!preserves) {
      removed.push(child(path, name));
      Reflect.deleteProperty(value, name);
    }
  }
}

/** Removes each null that its field neither allows nor replaces by a default. */
export function pruneNulls(value: unknown, schema: Schema | undefined): void {
  if (schema === undefined) return;
  if (Array.isArray(value)) for (const item of value) pruneNulls(item, itemsOf(schema));
  if (!isObject(value)) return;
  for (const name of Object.keys(value)) {
    const member = memberOf(schema, name);
    if (value[name] !== null) pruneNulls(value[name], member);
    else if (member !== undefined && member.nullable !== true && (member.default ?? null) === null)
      Reflect.deleteProperty(value, name);
  }
}
