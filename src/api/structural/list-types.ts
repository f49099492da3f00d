// Sets and lists with keys have no duplicates. Models apiextensions-apiserver/pkg/apiserver/schema/listtype.
import { isObject, sortKeys, stableStringify } from '../../lib/json.ts';
import { duplicate, invalid, type FieldError } from '../validation/field.ts';
import { keyOf } from './correlate.ts';
import { LIST_TYPE, type Schema } from './schema.ts';
import { partsOf } from './walk-value.ts';

export function validateListTypes(value: unknown, schema: Schema): FieldError[] {
  const errors: FieldError[][] = [];
  for (const part of partsOf({ value, schema, path: '', old: undefined }))
    if (Array.isArray(part.value)) errors.push(checkList(part.value, part.schema, part.path));
  return errors.flat();
}

function checkList(list: readonly unknown[], schema: Schema, path: string): FieldError[] {
  if (schema[LIST_TYPE] === 'set') return duplicatesIn(list, path);
  if (schema[LIST_TYPE] !== 'map') return [];
  const odd = list.findIndex((item) => item !== null && !isObject(item));
  if (odd >= 0) return [invalid(`${path}[${odd}]`, list[odd], 'must be an object for an array of list-type map')];
  const keys = list.map((item) => keyOf(item, schema));
  return duplicatesIn(keys, path);
}

/** Each value is reported once, at its second place. */
function duplicatesIn(values: readonly unknown[], path: string): FieldError[] {
  const counts = new Map<string, number>();
  return values.flatMap((value, i) => {
    const text = stableStringify(value);
    counts.set(text, (counts.get(text) ?? 0) + 1);
    return counts.get(text) === 2 ? [duplicate(`${path}[${i}]`, sortKeys(value))] : [];
  });
}
