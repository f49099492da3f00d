import { kindsIn, knowsField } from '../../api/availability.ts';
import { DOCUMENT_NAMES } from '../../api/document-names.gen.ts';
import type { Texts } from '../../api/openapi.ts';
import { LATEST_VERSION, RELEASES, type KubernetesRelease } from '../../api/releases.ts';
import { KINDS } from '../../api/scheme.ts';
import { apiVersionOf } from '../../api/scheme.ts';
import { fieldsOf, type Shape } from '../../api/schema.ts';
import type { CustomResourceDefinition } from '../../api/types.gen.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { IMAGE_SCHEMA } from '../../api/image-file/schema.ts';
import { editorSchema } from './custom-schema.ts';

interface Parts {
  /** Schemas by name. */
  readonly definitions: Record<string, Json>;
  readonly texts: Texts;
  readonly release: KubernetesRelease;
}

/** Only components create objects of these kinds. */
const NEVER_WRITTEN: ReadonlySet<string> = new Set([
  'CSINode',
  'CSIStorageCapacity',
  'ControllerRevision',
  'Endpoints',
  'EndpointSlice',
  'Event',
  'IPAddress',
  'Lease',
  'Node',
  'ResourceSlice',
  'VolumeAttachment',
]);

/** An apiVersion whose group has a dot. */
const DOTTED_GROUP = '^[^/.]*\\.[^/]*/';

/**
 * The editor's JSON schema for completion, hints and checks, made from the API server's table and from the cluster's definitions. An object
 * of an unknown group gets no check, because its definition may stand in the same file.
 */
export function manifestSchema(
  custom: readonly CustomResourceDefinition[] = [],
  texts: Texts = {},
  release = RELEASES[LATEST_VERSION],
): JsonObject {
  const parts: Parts = { definitions: {}, texts, release };
  const builtIn = kindsIn(release)
    .filter((kind) => !NEVER_WRITTEN.has(kind.kind))
    .map((kind) => rootSchema(structSchema(kind.type, parts), apiVersionOf(kind), kind.kind));
  const resource = {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: shapeSchema({ form: 'struct', type: 'ObjectMeta' }, parts),
  };
  const served = custom.flatMap(({ spec }) =>
    spec.versions.flatMap((version) => (version.served ? { spec, version } : [])),
  );
  const cases = served.map(({ spec: { group, names }, version: { name, schema } }, i) => {
    const apiVersion = `${group}/${name}`;
    const own = editorSchema(schema?.openAPIV3Schema ?? {}, resource, true);
    parts.definitions[`custom-${i}`] = rootSchema(own, apiVersion, names.kind);
    const properties = { apiVersion: { const: apiVersion }, kind: { const: names.kind } };
    return { if: { properties, required: ['apiVersion', 'kind'] }, then: { $ref: `#/definitions/custom-${i}` } };
  });
  const foreign = { pattern: DOTTED_GROUP, not: { enum: [...new Set(KINDS.map(apiVersionOf))] } };
  return {
    if: {
      properties: { apiVersion: { type: 'string', ...foreign }, kind: { type: 'string' } },
      required: ['apiVersion', 'kind'],
    },
    then: { allOf: cases },
    else: { anyOf: [...builtIn, ...cases.map(({ then }) => then)] },
    definitions: parts.definitions,
  };
}

/** A document with `image` and no `kind` describes an image, whatever its file is called. */
export function withImageFiles({ definitions = {}, ...manifest }: JsonObject): JsonObject {
  return {
    if: { type: 'object', required: ['image'], properties: { kind: false } },
    then: { ...IMAGE_SCHEMA, title: 'image.yaml' },
    else: manifest,
    definitions,
  };
}

function rootSchema(own: JsonObject, apiVersion: string, kind: string): JsonObject {
  const { properties, required } = own;
  return {
    ...own,
    title: kind,
    properties: {
      ...(isObject(properties) ? properties : {}),
      apiVersion: { const: apiVersion, type: 'string' },
      kind: { const: kind, type: 'string' },
    },
    required: ['apiVersion', 'kind', 'metadata', ...(Array.isArray(required) ? required.filter(isText) : [])],
  };
}

const isText = (value: unknown): value is string => typeof value === 'string';

function structSchema(type: string, parts: Parts): JsonObject {
  const properties: Record<string, JsonObject> = {};
  const required: string[] = [];
  const texts = parts.texts[DOCUMENT_NAMES[type] ?? '']?.[1];
  for (const field of fieldsOf(type).values()) {
    if (!knowsField(parts.release, type, field.name)) continue;
    if (field.name === 'managedFields' || (field.name === 'status' && type !== 'CustomResourceSubresources')) {
      // People do not write these fields, but the drafts of kubectl have them.
      properties[field.name] = { doNotSuggest: true };
      continue;
    }
    const said = texts?.[field.name];
    const description = typeof said === 'string' ? said : said?.[0];
    properties[field.name] = {
      ...shapeSchema(field.shape, parts),
      ...(description === undefined ? {} : { description }),
    };
    if (field.required) required.push(field.name);
  }
  return { type: 'object', properties, required, additionalProperties: false };
}

function shapeSchema(shape: Shape, parts: Parts): JsonObject {
  switch (shape.form) {
    case 'struct': {
      if (parts.definitions[shape.type] === undefined) {
        parts.definitions[shape.type] = true;
        parts.definitions[shape.type] = structSchema(shape.type, parts);
      }
      const reference = { $ref: `#/definitions/${shape.type}` };
      // The API server refuses a list of schemas.
      return shape.or === 'boolean' ? { anyOf: [reference, { type: 'boolean' }] } : reference;
    }
    case 'list':
      return { type: 'array', items: shapeSchema(shape.of, parts) };
    case 'map':
      return { type: 'object', additionalProperties: shapeSchema(shape.of, parts) };
    case 'boolean':
      return { type: 'boolean' };
    case 'int32':
    case 'int64':
      return { type: 'integer' };
    case 'number':
      return { type: 'number' };
    case 'int-or-string':
    case 'quantity':
      return { type: ['string', 'number'] };
    case 'any':
      return {};
    default:
      return { type: 'string' };
  }
}
