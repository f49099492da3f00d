import { isObject } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import { oldItems, oldMember } from './correlate.ts';
import { child, itemsOf, propertyOf, valuesOf, type Schema } from './schema.ts';

/** A part of a value that its schema describes. */
export interface Part {
  readonly value: unknown;
  readonly schema: Schema;
  /** Entries of maps have brackets: `spec.limits[cpu]`. */
  readonly path: string;
  /** The same part of the stored object, if it has one. */
  readonly old: unknown;
}

/** The part itself, and then all parts in it. */
export function* partsOf(part: Part): Generator<Part> {
  yield part;
  const { value, schema, path, old } = part;
  const items = itemsOf(schema);
  if (Array.isArray(value) && items !== undefined) {
    const oldOf = oldItems(old, schema);
    for (const [i, item] of value.entries())
      yield* partsOf({ value: item, schema: items, path: `${path}[${i}]`, old: oldOf(item) });
  }
  if (!isObject(value)) return;
  for (const name of sortedKeys(value)) {
    const property = propertyOf(schema, name);
    const member = property ?? valuesOf(schema);
    const at = property === undefined ? `${path}[${name}]` : child(path, name);
    if (member !== undefined)
      yield* partsOf({ value: value[name], schema: member, path: at, old: oldMember(old, name) });
  }
}
