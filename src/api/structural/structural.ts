// A structural schema gives each field one type, outside of all logical junctors. Models apiextensions-apiserver/pkg/apiserver/schema.
import { deepEqual } from '../../lib/json.ts';
import { compareStrings } from '../../lib/order.ts';
import { forbiddenField, invalid, required, type FieldError } from '../validation/field.ts';
import {
  EMBEDDED,
  INT_OR_STRING,
  itemsOf,
  junctorsOf,
  LIST_KEYS,
  LIST_TYPE,
  MAP_TYPE,
  PRESERVES,
  propertiesOf,
  propertyOf,
  RULES,
  valuesOf,
  type Schema,
} from './schema.ts';

type Level = 'at the root' | 'for specified array items' | 'for specified object fields';

/** `badPatterns`: upstream sorts their errors among the others. */
export function validateStructural(schema: Schema, path: string, badPatterns: readonly FieldError[]): FieldError[] {
  const errors = [
    ...badPatterns,
    ...checkNode(schema, 'at the root', path),
    ...junctorsOf(schema).flatMap(([step, nested]) => checkComplete(nested, schema, path, `${path}.${step}`)),
  ];
  return errors.sort((a, b) => compareStrings(`${a.field}: ${a.message}`, `${b.field}: ${b.message}`));
}

function checkNode(schema: Schema, level: Level, path: string): FieldError[] {
  const [items, values] = [itemsOf(schema), valuesOf(schema)];
  const field: Level = 'for specified object fields';
  return [
    ...(items === undefined ? [] : checkNode(items, 'for specified array items', `${path}.items`)),
    ...(values === undefined ? [] : checkNode(values, field, `${path}.additionalProperties`)),
    ...propertiesOf(schema).flatMap(([name, property]) => checkNode(property, field, `${path}.properties[${name}]`)),
    ...checkType(schema, level, path),
    ...checkResource(schema, level, path),
    ...checkValidations(schema, path, true),
  ];
}

function checkType(schema: Schema, level: Level, path: string): FieldError[] {
  const { type = '' } = schema;
  const errors: FieldError[] = [];
  if (type === 'array' && schema.items === undefined) errors.push(required(`${path}.items`, 'must be specified'));
  if (schema[EMBEDDED] === true && type !== 'object')
    errors.push(typeMustBe(schema, path, `must be object if ${EMBEDDED} is true`));
  else if (type === '' && schema[INT_OR_STRING] !== true && schema[PRESERVES] !== true)
    errors.push(required(`${path}.type`, `must not be empty ${level}`));
  if (level === 'at the root' && type !== '' && type !== 'object')
    errors.push(invalid(`${path}.type`, type, 'must be object at the root'));
  for (const name of [PRESERVES, EMBEDDED] as const)
    if (schema[INT_OR_STRING] === true && schema[name] === true)
      errors.push(invalid(`${path}.${name}`, true, `must be false if ${INT_OR_STRING} is true`));
  return errors;
}

export function typeMustBe({ type = '' }: Schema, path: string, detail: string): FieldError {
  return type === '' ? required(`${path}.type`, detail) : invalid(`${path}.type`, type, detail);
}

function checkResource(schema: Schema, level: Level, path: string): FieldError[] {
  const [isRoot, isEmbedded] = [level === 'at the root', schema[EMBEDDED] === true];
  if (!isRoot && !isEmbedded) return [];
  const errors: FieldError[] = [];
  const noMap = (where: string) => forbiddenField(`${path}.additionalProperties`, `must not be used ${where}`);
  if (schema.additionalProperties !== undefined && isRoot) errors.push(noMap(level));
  if (schema.additionalProperties !== undefined && isEmbedded) errors.push(noMap(`if ${EMBEDDED} is set`));
  for (const [name, type] of Object.entries({ apiVersion: 'string', kind: 'string', metadata: 'object' })) {
    const property = propertyOf(schema, name);
    if (property !== undefined && property.type !== type)
      errors.push(invalid(`${path}.properties[${name}].type`, property.type ?? '', `must be ${type}`));
  }
  if (isRoot && saysMoreThanNames(propertyOf(schema, 'metadata') ?? {})) {
    const detail = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
    errors.push(forbiddenField(`${path}.properties[metadata]`, detail));
  }
  if (isEmbedded && schema[PRESERVES] !== true && propertiesOf(schema).length === 0)
    errors.push(required(`${path}.properties`, `must not be empty if ${EMBEDDED} is true without ${PRESERVES}`));
  return errors;
}

function saysMoreThanNames(metadata: Schema): boolean {
  const ignored = ['type', 'default', 'properties', 'example', 'externalDocs'];
  return (
    Object.entries(metadata).some(([name, value]) => !ignored.includes(name) && isSet(value)) ||
    propertiesOf(metadata).some(([name]) => name !== 'name' && name !== 'generateName')
  );
}

/** Go cannot tell an empty text, an empty list and false from a missing field. */
export function isSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : (value ?? '') !== '' && value !== false;
}

const INTEGER_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** `mayName`: the schema may name its two types in `anyOf`, as generators do for a field that is a number or a text. */
function checkValidations(schema: Schema, path: string, mayName: boolean): FieldError[] {
  const namesTypes = ({ anyOf }: Schema): boolean => mayName && deepEqual(anyOf, INTEGER_OR_STRING);
  return junctorsOf(schema).flatMap(([step, nested]) => {
    if (step.startsWith('anyOf') && namesTypes(schema)) return [];
    return checkNested(
      step === 'allOf[0]' && namesTypes(nested) ? { ...nested, anyOf: [] } : nested,
      `${path}.${step}`,
    );
  });
}

/** The fields that only the structure may have, and how upstream calls their absence. */
const ONLY_IN_STRUCTURE: readonly (readonly [keyof Schema, 'empty' | 'undefined' | 'false'])[] = [
  ['type', 'empty'],
  ['additionalProperties', 'undefined'],
  ['default', 'undefined'],
  ['title', 'empty'],
  ['description', 'empty'],
  ['nullable', 'false'],
  [PRESERVES, 'false'],
  [EMBEDDED, 'false'],
  [INT_OR_STRING, 'false'],
  [LIST_KEYS, 'empty'],
  [LIST_TYPE, 'undefined'],
  [MAP_TYPE, 'undefined'],
  [RULES, 'empty'],
];

function checkNested(schema: Schema, path: string): FieldError[] {
  const items = itemsOf(schema);
  const errors = [
    ...checkValidations(schema, path, false),
    ...(items === undefined ? [] : checkNested(items, `${path}.items`)),
    ...propertiesOf(schema).flatMap(([name, property]) => checkNested(property, `${path}.properties[${name}]`)),
  ];
  for (const [name, absent] of ONLY_IN_STRUCTURE)
    if (isSet(schema[name]) || (name === 'default' && (schema[name] ?? null) !== null))
      errors.push(forbiddenField(`${path}.${name}`, `must be ${absent} to be structural`));
  if (propertyOf(schema, 'metadata') !== undefined)
    errors.push(forbiddenField(`${path}.properties[metadata]`, 'must not be specified in a nested context'));
  return errors;
}

/** Each field in a junctor is also in the structure. */
function checkComplete(nested: Schema, structure: Schema | undefined, path: string, nestedPath: string): FieldError[] {
  if (structure === undefined) return [required(path, `because it is defined in ${nestedPath}`)];
  const items = itemsOf(nested);
  const inside = (step: string, inner: Schema, outer: Schema | undefined): FieldError[] =>
    checkComplete(inner, outer, `${path}.${step}`, `${nestedPath}.${step}`);
  return [
    ...junctorsOf(nested).flatMap(([step, inner]) => checkComplete(inner, structure, path, `${nestedPath}.${step}`)),
    ...(items === undefined ? [] : inside('items', items, itemsOf(structure))),
    ...propertiesOf(nested).flatMap(([name, inner]) =>
      inside(`properties[${name}]`, inner, propertyOf(structure, name)),
    ),
  ];
}
