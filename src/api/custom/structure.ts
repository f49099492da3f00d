// How field owners divide a custom resource. Models kube-openapi/pkg/schemaconv.
import { sortedStrings } from '../../lib/order.ts';
import { DEDUCED, type Structure } from '../managed-fields/structure.ts';
import type { Scalar } from '../schema.ts';
import {
  EMBEDDED,
  itemsOf,
  LIST_KEYS,
  LIST_TYPE,
  MAP_TYPE,
  PRESERVES,
  propertiesOf,
  propertyOf,
  valuesOf,
  type Schema,
} from '../structural/schema.ts';

const SCALARS: Readonly<Record<string, Scalar>> = {
  boolean: 'boolean',
  integer: 'int64',
  number: 'number',
  string: 'string',
};

const LEAF = { form: 'leaf', shape: { form: 'any' } } as const;
const TEXT: Structure = { form: 'leaf', shape: { form: 'string' } };
const RESOURCE: readonly (readonly [string, Structure])[] = [
  ['apiVersion', TEXT],
  ['kind', TEXT],
  ['metadata', { form: 'struct', type: 'ObjectMeta' }],
];

export function structureOfResource(schema: Schema): Structure {
  return ofObject({ ...schema, [EMBEDDED]: true }, false);
}

/** `preserves`: an outer list keeps unknown fields. */
function ofSchema(schema: Schema, preserves = false): Structure {
  const { type = '' } = schema;
  if (type === 'array') return ofList(schema);
  if (type === 'object')
    return schema[MAP_TYPE] === 'atomic'
      ? { ...LEAF, whole: ofObject(schema, preserves) }
      : ofObject(schema, preserves);
  const form = SCALARS[type];
  if (form !== undefined) return { form: 'leaf', shape: { form } };
  return schema[PRESERVES] === true ? DEDUCED : LEAF;
}

function ofObject(schema: Schema, preserves: boolean): Structure {
  const members = new Map([
    ...propertiesOf(schema).map(([name, property]) => [name, ofSchema(property)] as const),
    ...(schema[EMBEDDED] === true ? RESOURCE : []),
  ]);
  const values = valuesOf(schema);
  const isOpen = preserves || schema[PRESERVES] === true || schema.additionalProperties === true || members.size === 0;
  const others = values === undefined ? (isOpen ? DEDUCED : undefined) : ofSchema(values);
  return { form: 'struct', type: '', members, ...(others && { others }) };
}

function ofList(schema: Schema): Structure {
  const items = itemsOf(schema) ?? {};
  const of = ofSchema(items, schema[PRESERVES] === true);
  if (schema[LIST_TYPE] === 'set') return { form: 'set', of: of.form === 'leaf' ? of : LEAF };
  if (schema[LIST_TYPE] !== 'map') return { ...LEAF, items: of };
  const keys = sortedStrings(schema[LIST_KEYS] ?? []);
  const defaults = Object.fromEntries(keys.map((key) => [key, propertyOf(items, key)?.default]));
  return { form: 'list-map', keys, of, defaults };
}
