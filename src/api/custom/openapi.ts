// The schemas that OpenAPI documents publish for custom kinds. Models apiextensions-apiserver/pkg/controller/openapi/builder.
import { deepEqual, isObject, type Json } from '../../lib/json.ts';
import { customOf, type CustomType } from '../custom-type.ts';
import type { Kind } from '../kind.ts';
import { listNameOf, META, reference, schemaNameOf, type Doc, type Texts } from '../openapi.ts';
import { EMBEDDED, INT_OR_STRING, PRESERVES } from '../structural/schema.ts';

type Format = 'v2' | 'v3';

interface Style {
  readonly format: Format;
  readonly texts: Texts;
}

const CONVENTIONS = 'https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md';
const POD = 'io.k8s.api.core.v1.Pod';
const INTEGER_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** The schemas of the custom kinds and of their lists, by name. */
export function customSchemas(kinds: readonly Kind[], texts: Texts, format: Format): Doc {
  const schemas: Doc = {};
  for (const kind of kinds) {
    const custom = customOf(kind);
    if (custom === undefined) continue;
    schemas[schemaNameOf(kind)] = { ...rootSchema(custom, { format, texts }), ...marksOf(kind, kind.kind) };
    schemas[listNameOf(kind)] = { ...listSchema(kind, custom, { format, texts }), ...marksOf(kind, custom.listKind) };
  }
  return schemas;
}

function marksOf({ group, version, selectableFields }: Kind, kind: string): Doc {
  const selectable = selectableFields.map((fieldPath) => ({ fieldPath }));
  return {
    'x-kubernetes-group-version-kind': [{ group, kind, version }],
    ...(selectable.length === 0 ? {} : { 'x-kubernetes-selectable-fields': selectable }),
  };
}

function rootSchema({ schema }: CustomType, style: Style): Doc {
  // With any listed property, a client of v2 refuses all others.
  if (style.format === 'v2' && schema[PRESERVES] === true) return { type: 'object' };
  const root = published(schema, style);
  const metadata = linked(`${META}.ObjectMeta`, textOf(style, POD, 'metadata'), style);
  return { ...root, properties: { ...fieldsOf(root['properties']), ...typeFields(style), metadata } };
}

function listSchema(kind: Kind, { listKind }: CustomType, style: Style): Doc {
  const items = linked(schemaNameOf(kind), undefined, style);
  return {
    description: `${listKind} is a list of ${kind.kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      ...typeFields(style),
      items: { description: `List of ${kind.plural}. More info: ${CONVENTIONS}`, type: 'array', items },
      metadata: linked(`${META}.ListMeta`, textOf(style, `${POD}List`, 'metadata'), style),
    },
  };
}

function published(given: unknown, style: Style): Doc {
  const { example: _, externalDocs: __, ...own } = fieldsOf(given);
  const schema = style.format === 'v2' ? forSwagger(own) : unfolded(own);
  const { properties, items, additionalProperties } = schema;
  if (isObject(properties)) {
    const entries = Object.entries(properties).map(([name, member]) => [name, published(member, style)] as const);
    schema['properties'] = Object.fromEntries(entries);
  }
  if (isObject(items)) schema['items'] = published(items, style);
  if (isObject(additionalProperties)) schema['additionalProperties'] = published(additionalProperties, style);
  const isOpen = style.format === 'v2' && schema[PRESERVES] === true;
  return schema[EMBEDDED] === true && !isOpen ? withResourceFields(schema, style) : schema;
}

/** Swagger 2.0 has no junctors and no null. kubectl must not refuse a value that the server takes. */
function forSwagger(given: Doc): Doc {
  const { allOf: _, anyOf: __, oneOf: ___, not: ____, default: _____, nullable, ...schema } = given;
  const isNullable = (member: unknown): boolean => fieldsOf(member)['nullable'] === true;
  if (nullable === true || schema[PRESERVES] === true) {
    delete schema['items'];
    delete schema['properties'];
    if (nullable === true || schema['type'] === 'object' || schema['type'] === 'array') delete schema['type'];
  }
  const properties = fieldsOf(schema['properties']);
  const required = listOf(schema['required']).filter(
    (name) => typeof name === 'string' && !isNullable(properties[name]),
  );
  if (required.length === 0 || isNullable(schema['additionalProperties'])) delete schema['required'];
  else schema['required'] = required;
  return schema;
}

/** Spells out `x-kubernetes-int-or-string` for clients that do not know it. */
function unfolded(schema: Doc): Doc {
  const { anyOf, allOf } = schema;
  const isSpelled = [anyOf, fieldsOf(listOf(allOf)[0])['anyOf']].some((each) => deepEqual(each, INTEGER_OR_STRING));
  if (schema[INT_OR_STRING] !== true || isSpelled) return schema;
  if (anyOf === undefined) return { ...schema, anyOf: INTEGER_OR_STRING };
  return { ...schema, allOf: [{ anyOf: INTEGER_OR_STRING }, ...listOf(allOf)] };
}

function withResourceFields(schema: Doc, style: Style): Doc {
  const apiVersion = `apiVersion defines the versioned schema of this representation of an object. More info: ${CONVENTIONS}#resources`;
  const kind = `kind is a string value representing the type of this object. In CamelCase. More info: ${CONVENTIONS}#types-kinds`;
  return {
    ...schema,
    required: [...new Set([...listOf(schema['required']), 'kind', 'apiVersion'])],
    properties: {
      ...fieldsOf(schema['properties']),
      apiVersion: { description: apiVersion, type: 'string' },
      kind: { description: kind, type: 'string' },
      metadata: linked(`${META}.ObjectMeta`, textOf(style, POD, 'metadata'), style),
    },
  };
}

function typeFields(style: Style): Doc {
  const field = (name: string): Doc => ({ description: textOf(style, POD, name), type: 'string' });
  return { apiVersion: field('apiVersion'), kind: field('kind') };
}

/** In v3, a reference has no other keys beside it. */
function linked(name: string, description: string | undefined, { format }: Style): Doc {
  const target = format === 'v2' ? { $ref: `#/definitions/${name}` } : reference(name);
  if (description === undefined) return target;
  return format === 'v2' ? { description, ...target } : { description, allOf: [target] };
}

function textOf({ texts }: Style, type: string, field: string): string {
  const text = texts[type]?.[1][field];
  return typeof text === 'string' ? text : '';
}

/** Parses a part of a schema, which came as JSON. */
function fieldsOf(value: unknown): Doc {
  return isObject(value) ? (value as Doc) : {};
}

function listOf(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? (value as readonly Json[]) : [];
}
