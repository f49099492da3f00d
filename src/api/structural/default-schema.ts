// Checks the defaults in a schema. Models apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go.
import { deepClone, isObject, sortKeys } from '../../lib/json.ts';
import { invalid, type FieldError } from '../validation/field.ts';
import { decodeEmbedded, validateEmbedded } from './embedded.ts';
import type { Patterns } from './patterns.ts';
import { prune } from './prune.ts';
import { EMBEDDED, itemsOf, propertiesOf, RESOURCE_FIELDS, type Schema } from './schema.ts';
import { Validation } from './validate-value.ts';

/** Makes the resource that has a value in this place of its metadata. */
type Surround = (value: unknown) => unknown;

const TYPE = { apiVersion: 'validation/v1', kind: 'Validation' };

/** Upstream does not check the defaults of a map's values. */
export function validateDefaults(root: Schema, rootPath: string, patterns: Patterns): FieldError[] {
  const validation = new Validation(patterns);
  const walk = (schema: Schema, path: string, surround: Surround | undefined): FieldError[] => {
    const items = itemsOf(schema);
    const inMember = (name: string): Surround | undefined => {
      if (schema[EMBEDDED] !== true) return surround && ((value) => surround({ [name]: value }));
      return RESOURCE_FIELDS.has(name) ? (value) => ({ ...TYPE, [name]: value }) : undefined;
    };
    return [
      ...checkDefault(schema, `${path}.default`, surround, validation),
      ...(items === undefined ? [] : walk(items, `${path}.items`, surround && ((value) => surround([value])))),
      ...propertiesOf(schema).flatMap(([name, each]) => walk(each, `${path}.properties[${name}]`, inMember(name))),
    ];
  };
  return walk({ ...root, [EMBEDDED]: true }, rootPath, undefined);
}

function checkDefault(schema: Schema, path: string, surround: Surround | undefined, by: Validation): FieldError[] {
  const { default: value = null } = schema;
  if (value === null) return [];
  if (surround !== undefined) {
    const texts = resourceErrors(surround(value), { [EMBEDDED]: true }, '').map(
      ({ field, message }) => `${field}: ${message}`,
    );
    if (texts.length === 0) return by.errorsOf(value, schema, undefined, path);
    const problem = texts.length === 1 ? texts.join() : `[${texts.join(', ')}]`;
    return [invalid(path, sortKeys(value), `must result in valid metadata: ${problem}`)];
  }
  const hasUnknown = prune(deepClone(value), schema, false).length > 0;
  const errors = isObject(value) || Array.isArray(value) ? resourceErrors(value, schema, path) : [];
  return [
    ...(hasUnknown ? [invalid(path, sortKeys(value), 'must not have unknown fields')] : []),
    ...(errors.length > 0 ? errors : by.errorsOf(value, schema, undefined, path)),
  ];
}

function resourceErrors(given: unknown, schema: Schema, path: string): FieldError[] {
  const root = { value: deepClone(given), schema, path, old: undefined };
  const { error } = decodeEmbedded(root);
  return error === undefined ? validateEmbedded(root) : [error];
}
