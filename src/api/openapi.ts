// Documents under /openapi/v3, made from the schema table. They load late, because few requests need them.
import type { Json } from '../lib/json.ts';
import { isObject } from '../lib/json.ts';
import { customOf } from './custom-type.ts';
import type { Kind, Subresource, Verb } from './kind.ts';
import { apiVersionOf } from './scheme.ts';
import type { Field, Shape } from './schema.ts';
import { fieldsOf, hasType } from './schema.ts';
import { DOCUMENT_NAMES } from './document-names.gen.ts';
import type { KubernetesRelease } from './releases.ts';
import { knowsField } from './availability.ts';

export type Doc = Record<string, Json>;

export const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const EXTENSIONS = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1';
/** Fields of JSONSchemaProps whose values have several forms. Their schemas have no type. */
const UNTYPED: Readonly<Record<string, string>> = {
  additionalItems: 'JSONSchemaPropsOrBool',
  additionalProperties: 'JSONSchemaPropsOrBool',
  default: 'JSON',
  dependencies: 'JSONSchemaPropsOrStringArray',
  enum: 'JSON',
  example: 'JSON',
  items: 'JSONSchemaPropsOrArray',
};
const SCALAR_SCHEMAS: Readonly<Record<string, Doc>> = {
  'io.k8s.apimachinery.pkg.api.resource.Quantity': { oneOf: [{ type: 'string' }, { type: 'number' }] },
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': {
    format: 'int-or-string',
    oneOf: [{ type: 'integer' }, { type: 'string' }],
  },
  [`${META}.Time`]: { type: 'string', format: 'date-time' },
  [`${META}.MicroTime`]: { type: 'string', format: 'date-time' },
  [`${META}.Patch`]: { type: 'object' },
};

/** Descriptions by type name: of the type, and of each field with its allowed values. */
export type Texts = Readonly<Record<string, readonly [string, Readonly<Record<string, FieldText>>]>>;
type FieldText = string | readonly [string, readonly string[]];

/** `api/v1`, `apis/apps/v1`. */
export function documentPath(kind: { readonly group: string; readonly version: string }): string {
  return kind.group === '' ? `api/${kind.version}` : `apis/${kind.group}/${kind.version}`;
}

/** The document of the kinds of one group and version. `custom` has the schemas of custom kinds. */
export function openApiDocument(
  release: KubernetesRelease,
  kinds: readonly Kind[],
  texts: Texts,
  custom: Doc = {},
): Doc {
  const builtIn = kinds.filter((kind) => customOf(kind) === undefined);
  const types = new Set<string>(['DeleteOptions', 'Status', 'ListMeta', 'ObjectMeta']);
  for (const kind of builtIn) reach(kind.type, types, release);
  for (const kind of kinds) {
    for (const subresource of kind.subresources)
      if (!carriesOwnKind(kind, subresource) && hasType(subresource.kind)) reach(subresource.kind, types, release);
  }
  for (const type of [...types]) reach(type, types, release);
  const schemas: Doc = { ...custom };
  for (const type of [...types].sort()) schemas[nameOf(type)] = typeSchema(type, kinds, texts, release);
  for (const kind of builtIn) if (kind.verbs.includes('list')) schemas[listNameOf(kind)] = listSchema(kind, texts);
  for (const [name, schema] of Object.entries(SCALAR_SCHEMAS)) schemas[name] = { ...described(texts, name), ...schema };
  for (const name of types.has('JSONSchemaProps') ? Object.values(UNTYPED) : [])
    schemas[`${EXTENSIONS}.${name}`] = described(texts, `${EXTENSIONS}.${name}`);
  return {
    openapi: '3.0.0',
    info:
      builtIn.length === 0
        ? { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' }
        : { title: 'Kubernetes', version: release.gitVersion },
    paths: Object.assign({}, ...kinds.map(pathsOf)) as Doc,
    components: { schemas },
  };
}

/** `io.k8s.api.core.v1.Pod`, `org.example.garden.v1.Tree`. */
export function schemaNameOf(kind: Kind): string {
  return customOf(kind) === undefined ? nameOf(kind.type) : customName(kind, kind.kind);
}

export function listNameOf(kind: Kind): string {
  const custom = customOf(kind);
  return custom === undefined ? `${nameOf(kind.type)}List` : customName(kind, custom.listKind);
}

function customName({ group, version }: Kind, name: string): string {
  return [...group.split('.').reverse(), version, name].join('.');
}

/** A custom kind may have the name of a built-in type, so its status is not looked up by that name. */
function carriesOwnKind(kind: Kind, subresource: Subresource | undefined): boolean {
  return subresource === undefined || (customOf(kind) !== undefined && subresource.group === undefined);
}

function nameOf(type: string): string {
  return DOCUMENT_NAMES[type] ?? type;
}

function fieldsIn(release: KubernetesRelease, type: string): Field[] {
  return [...fieldsOf(type).values()].filter(({ name }) => knowsField(release, type, name));
}

function reach(type: string, types: Set<string>, release: KubernetesRelease): void {
  const visit = (shape: Shape): void => {
    if (shape.form === 'list' || shape.form === 'map') visit(shape.of);
    if (shape.form === 'struct' && !types.has(shape.type)) reach(shape.type, types, release);
  };
  types.add(type);
  for (const field of fieldsIn(release, type)) visit(field.shape);
}

function described(texts: Texts, name: string): Doc {
  const text = texts[name]?.[0] ?? '';
  return text === '' ? {} : { description: text };
}

function typeSchema(type: string, kinds: readonly Kind[], texts: Texts, release: KubernetesRelease): Doc {
  const name = nameOf(type);
  const fields = fieldsIn(release, type);
  const required = fields.filter((field) => field.required).map((field) => field.name);
  const gvks = [
    ...kinds.filter((kind) => kind.type === type).map(gvkOf),
    ...kinds.flatMap((kind) =>
      kind.subresources.filter((sub) => sub.kind === type && sub.group !== undefined).map(gvkOf),
    ),
  ];
  return {
    ...described(texts, name),
    type: 'object',
    ...(fields.length === 0
      ? {}
      : {
          properties: Object.fromEntries(
            fields.map((field) => [field.name, fieldSchema(type, field, texts[name]?.[1])]),
          ),
        }),
    ...(required.length === 0 ? {} : { required }),
    ...(gvks.length === 0 ? {} : { 'x-kubernetes-group-version-kind': gvks.slice(0, 1) }),
  };
}

function gvkOf(of: { readonly group?: string; readonly version?: string; readonly kind: string }): Doc {
  return { group: of.group ?? '', kind: of.kind, version: of.version ?? 'v1' };
}

function fieldSchema(type: string, field: Field, texts: Readonly<Record<string, FieldText>> | undefined): Doc {
  const said = texts?.[field.name] ?? '';
  const [text, values] = typeof said === 'string' ? [said, undefined] : said;
  return {
    ...(text === '' ? {} : { description: text }),
    ...withValues(shapeSchema(field.shape, type === 'JSONSchemaProps' ? UNTYPED[field.name] : undefined), values),
    ...(field.listMapKeys.length === 0 ? {} : { 'x-kubernetes-list-map-keys': field.listMapKeys }),
    ...(field.listType === undefined ? {} : { 'x-kubernetes-list-type': field.listType }),
    ...(field.atomicMap ? { 'x-kubernetes-map-type': 'atomic' } : {}),
    ...(field.patchMergeKey === undefined ? {} : { 'x-kubernetes-patch-merge-key': field.patchMergeKey }),
    ...(field.patchStrategies.length === 0 ? {} : { 'x-kubernetes-patch-strategy': field.patchStrategies.join(',') }),
  };
}

/** The values of a list apply to its items. */
function withValues(schema: Doc, values: readonly string[] | undefined): Doc {
  if (values === undefined) return schema;
  const { items } = schema;
  return isObject(items) ? { ...schema, items: { ...items, enum: values } } : { ...schema, enum: values };
}

function shapeSchema(shape: Shape, untyped: string | undefined): Doc {
  if (untyped !== undefined && !('of' in shape)) return { allOf: [reference(`${EXTENSIONS}.${untyped}`)] };
  switch (shape.form) {
    case 'struct':
      return { allOf: [reference(nameOf(shape.type))], default: {} };
    case 'list':
      return { type: 'array', items: shapeSchema(shape.of, untyped) };
    case 'map':
      return { type: 'object', additionalProperties: shapeSchema(shape.of, untyped) };
    case 'int32':
    case 'int64':
      return { type: 'integer', format: shape.form };
    case 'number':
      return { type: 'number', format: 'double' };
    case 'bytes':
      return { type: 'string', format: 'byte' };
    case 'any':
      return { type: 'object' };
    case 'quantity':
      return { allOf: [reference('io.k8s.apimachinery.pkg.api.resource.Quantity')] };
    case 'int-or-string':
      return { allOf: [reference('io.k8s.apimachinery.pkg.util.intstr.IntOrString')] };
    case 'time':
      return { allOf: [reference(`${META}.Time`)] };
    case 'micro-time':
      return { allOf: [reference(`${META}.MicroTime`)] };
    default:
      return { type: shape.form };
  }
}

export function reference(name: string): Doc {
  return { $ref: `#/components/schemas/${name}` };
}

function listSchema(kind: Kind, texts: Texts): Doc {
  const name = listNameOf(kind);
  const text = (field: string): Doc => {
    const said = texts[name]?.[1][field];
    return typeof said === 'string' ? { description: said } : {};
  };
  return {
    ...described(texts, name),
    type: 'object',
    properties: {
      apiVersion: { ...text('apiVersion'), type: 'string' },
      items: { ...text('items'), type: 'array', items: { allOf: [reference(nameOf(kind.type))], default: {} } },
      kind: { ...text('kind'), type: 'string' },
      metadata: { ...text('metadata'), allOf: [reference(`${META}.ListMeta`)], default: {} },
    },
    required: ['items'],
    'x-kubernetes-group-version-kind': [{ group: kind.group, kind: `${kind.kind}List`, version: kind.version }],
  };
}

const QUERY: Readonly<Record<string, readonly string[]>> = {
  create: ['dryRun', 'fieldManager', 'fieldValidation'],
  update: ['dryRun', 'fieldManager', 'fieldValidation'],
  patch: ['dryRun', 'fieldManager', 'fieldValidation', 'force'],
  delete: ['dryRun', 'gracePeriodSeconds', 'orphanDependents', 'propagationPolicy'],
  list: [
    'allowWatchBookmarks',
    'continue',
    'fieldSelector',
    'labelSelector',
    'limit',
    'resourceVersion',
    'resourceVersionMatch',
    'sendInitialEvents',
    'timeoutSeconds',
    'watch',
  ],
  get: [],
};
const INTEGERS = ['gracePeriodSeconds', 'limit', 'timeoutSeconds'];
const BOOLEANS = ['allowWatchBookmarks', 'force', 'orphanDependents', 'sendInitialEvents', 'watch'];
const METHODS: Readonly<Record<string, string>> = {
  create: 'post',
  update: 'put',
  patch: 'patch',
  delete: 'delete',
  deletecollection: 'delete',
  list: 'get',
  get: 'get',
};
const PATCH_TYPES = [
  'application/apply-patch+yaml',
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];

function pathsOf(kind: Kind): Doc {
  const root = `/${documentPath(kind)}`;
  const base = kind.namespaced ? `${root}/namespaces/{namespace}/${kind.plural}` : `${root}/${kind.plural}`;
  const paths: Doc = {};
  const add = (path: string, verbs: readonly Verb[], subresource?: Subresource): void => {
    const served = verbs.filter((verb) => (subresource ?? kind).verbs.includes(verb));
    paths[path] = pathItem(kind, path, served, subresource);
  };
  add(base, ['create', 'list', 'deletecollection']);
  if (kind.verbs.includes('get')) add(`${base}/{name}`, ['get', 'update', 'patch', 'delete']);
  if (kind.namespaced && kind.verbs.includes('list')) add(`${root}/${kind.plural}`, ['list']);
  for (const subresource of kind.subresources)
    add(`${base}/{name}/${subresource.name}`, subresource.verbs, subresource);
  return paths;
}

function pathItem(kind: Kind, path: string, verbs: readonly string[], subresource: Subresource | undefined): Doc {
  const item: Doc = {};
  const inPath = ['namespace', 'name'].filter((name) => path.includes(`{${name}}`));
  for (const verb of verbs)
    item[METHODS[verb] ?? verb] = operation(kind, inPath.includes('namespace'), verb, subresource);
  item['parameters'] = inPath.map((name) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string', uniqueItems: true },
  }));
  return item;
}

function operation(kind: Kind, inNamespace: boolean, verb: string, subresource: Subresource | undefined): Doc {
  const type = subresource?.kind ?? '';
  const carried = carriesOwnKind(kind, subresource) ? schemaNameOf(kind) : hasType(type) ? nameOf(type) : undefined;
  const body = verb === 'list' ? listNameOf(kind) : verb.startsWith('delete') ? `${META}.Status` : carried;
  const response: Doc =
    body !== undefined
      ? { 'application/json': { schema: reference(body) } }
      : { '*/*': { schema: { type: 'string' } } };
  return {
    operationId: `${verb}${apiVersionOf(kind).replaceAll(/[^a-zA-Z0-9]/g, '')}${inNamespace ? 'Namespaced' : ''}${kind.kind}${subresource?.name ?? ''}`,
    parameters: (QUERY[verb] ?? []).map((name) => ({
      name,
      in: 'query',
      schema: {
        type: INTEGERS.includes(name) ? 'integer' : BOOLEANS.includes(name) ? 'boolean' : 'string',
        uniqueItems: true,
      },
    })),
    ...requestBody(kind, verb, carried),
    responses: { '200': { description: 'OK', content: response }, '401': { description: 'Unauthorized' } },
    'x-kubernetes-action': verb === 'create' ? 'post' : verb === 'update' ? 'put' : verb,
    'x-kubernetes-group-version-kind':
      subresource === undefined ? gvkOf(kind) : gvkOf({ group: kind.group, version: kind.version, ...subresource }),
  };
}

function requestBody(kind: Kind, verb: string, carried: string | undefined): Doc {
  if (verb === 'patch') {
    const schema = reference(`${META}.Patch`);
    // kubectl reads here that a custom kind takes no strategic merge patch.
    const types = customOf(kind) === undefined ? PATCH_TYPES : PATCH_TYPES.slice(0, -1);
    return {
      requestBody: { content: Object.fromEntries(types.map((media) => [media, { schema }])), required: true },
    };
  }
  if ((verb === 'create' || verb === 'update') && carried !== undefined) {
    return { requestBody: { content: { '*/*': { schema: reference(carried) } }, required: true } };
  }
  return verb === 'delete'
    ? { requestBody: { content: { '*/*': { schema: reference(`${META}.DeleteOptions`) } } } }
    : {};
}
