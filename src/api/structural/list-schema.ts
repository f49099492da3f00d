// Checks the type and the keys of a list in a schema.
import { LimitError } from '../../lib/limits.ts';
import { forbiddenField, invalid, notSupported, required, type FieldError } from '../validation/field.ts';
import { itemsOf, LIST_KEYS, LIST_TYPE, MAP_TYPE, propertyOf, type Schema } from './schema.ts';
import { typeMustBe } from './structural.ts';

const MAX_KEYS = 32;
const LIST_TYPES = ['atomic', 'set', 'map'];

export function validateListSchema(schema: Schema, path: string): FieldError[] {
  const { [LIST_TYPE]: listType, [LIST_KEYS]: keys = [] } = schema;
  if (keys.length > MAX_KEYS) throw new LimitError(`${MAX_KEYS} keys of one list`);
  const at = `${path}.${LIST_TYPE}`;
  const needsMap = `must be map if ${LIST_KEYS} is non-empty`;
  if (listType === undefined) return keys.length > 0 ? [required(at, needsMap)] : [];
  const items = itemsOf(schema);
  const errors: FieldError[] = [];
  if (schema.type !== 'array') errors.push(typeMustBe(schema, path, `must be array if ${LIST_TYPE} is specified`));
  else if (listType === 'set' && items !== undefined) errors.push(...checkSetItems(items, `${path}.items`));
  if (!LIST_TYPES.includes(listType)) errors.push(notSupported(at, listType, LIST_TYPES));
  if (listType === 'map') errors.push(...checkMap(schema, path));
  else if (keys.length > 0) errors.push(invalid(at, listType, needsMap));
  if (items?.nullable === true && (listType === 'set' || listType === 'map'))
    errors.push(forbiddenField(`${path}.items.nullable`, `cannot be nullable when ${LIST_TYPE} is ${listType}`));
  return listType === 'map' && items !== undefined ? [...errors, ...checkKeysExist(keys, items, path)] : errors;
}

function checkSetItems(items: Schema, path: string): FieldError[] {
  const detail = `must be atomic as item of a list with ${LIST_TYPE}=set`;
  const { [LIST_TYPE]: listType } = items;
  if (items.type === 'array' && (listType ?? 'atomic') !== 'atomic')
    return [invalid(`${path}.${LIST_TYPE}`, listType, detail)];
  return items.type === 'object' && items[MAP_TYPE] !== 'atomic'
    ? [invalid(`${path}.${MAP_TYPE}`, listType, detail)]
    : [];
}

function checkMap(schema: Schema, path: string): FieldError[] {
  const { [LIST_KEYS]: keys = [] } = schema;
  const items = itemsOf(schema);
  const at = `${path}.${LIST_KEYS}`;
  const ifMap = `if parent array's ${LIST_TYPE} is map`;
  const errors = keys.length === 0 ? [required(at, `must not be empty if ${LIST_TYPE} is map`)] : [];
  if (items === undefined) return [...errors, required(`${path}.items`, `must have a schema if ${LIST_TYPE} is map`)];
  if (items.type !== 'object')
    return [...errors, invalid(`${path}.items.type`, items.type ?? '', `must be object ${ifMap}`)];
  for (const [i, key] of keys.entries()) {
    const property = propertyOf(items, key);
    if (property === undefined) errors.push(invalid(at, keys, 'entries must all be names of item properties'));
    else if (property.type === 'array' || property.type === 'object')
      errors.push(invalid(`${path}.items.properties[${key}].type`, items.type, `must be a scalar type ${ifMap}`));
    if (keys.indexOf(key) < i) errors.push(invalid(at, keys, 'must not contain duplicate entries'));
  }
  return errors;
}

/** Every item must end up with a value for each key. */
function checkKeysExist(keys: readonly string[], items: Schema, path: string): FieldError[] {
  const isKey = `this property is in ${LIST_KEYS}, so it`;
  return keys.flatMap((key) => {
    const property = propertyOf(items, key);
    if (property === undefined) return [];
    const at = `${path}.items.properties[${key}]`;
    const isOptional = items.required?.includes(key) !== true && (property.default ?? null) === null;
    return [
      ...(isOptional ? [required(`${at}.default`, `${isKey} must have a default or be a required property`)] : []),
      ...(property.nullable === true ? [forbiddenField(`${at}.nullable`, `${isKey} cannot be nullable`)] : []),
    ];
  });
}
