// Checks the schema in a CustomResourceDefinition. Models apiextensions-apiserver/pkg/apis/apiextensions/validation.
import { hasFeature } from '../features.ts';
import type { KubernetesRelease } from '../releases.ts';
import { forbiddenField, invalid, notSupported, type FieldError } from '../validation/field.ts';
import { validateDefaults } from './default-schema.ts';
import { formatCheckOf } from './formats.ts';
import { internalSchema } from './internal-form.ts';
import { checkPaths } from './limits.ts';
import { validateListSchema } from './list-schema.ts';
import { Patterns } from './patterns.ts';
import { validateRuleFields } from './rule-fields.ts';
import {
  EMBEDDED,
  isSchemaList,
  itemsOf,
  junctorsOf,
  LIST_TYPE,
  MAP_TYPE,
  PRESERVES,
  propertiesOf,
  RESOURCE_FIELDS,
  RULES,
  valuesOf,
  type Schema,
} from './schema.ts';
import { isSet, typeMustBe, validateStructural } from './structural.ts';

/** A schema inside the root, with its surroundings. */
export interface SchemaNode {
  readonly schema: Schema;
  readonly path: string;
  readonly isRoot: boolean;
  /** The schemas around it, the root first. */
  readonly parents: readonly Schema[];
  /** The node describes `apiVersion`, `kind` or `metadata` of a resource, or a part of them. */
  readonly inMetadata: boolean;
  /** The reason why the node may have no default. */
  readonly noDefault?: string;
  /** The path of the outermost list or map whose entries have no identity, so that they have no `oldSelf`. */
  readonly uncorrelatable?: string;
  /** The node stands in `allOf`, `anyOf`, `oneOf` or `not`. */
  readonly isNested: boolean;
}

/** Compiles the rules of all nodes and checks the defaults against them. It runs only for a schema that is otherwise valid. */
export type CheckRules = (nodes: readonly SchemaNode[], path: string) => FieldError[];

/** `path` ends with `openAPIV3Schema`. */
export function validateSchema(schema: Schema, path: string, hasStatus: boolean, checkRules: CheckRules): FieldError[] {
  checkPaths(schema);
  const nodes = [...nodesOf({ schema, path, isRoot: true, parents: [], inMetadata: false, isNested: false })];
  const patterns = new Patterns();
  const badPatterns = nodes.flatMap((node) => checkPattern(node, patterns));
  const isReadable = !nodes.some(isUnreadable);
  const structural = isReadable ? validateStructural(schema, path, badPatterns) : [];
  const errors = [
    ...(hasStatus ? checkRootWithStatus(schema, path) : []),
    ...(schema.nullable === true ? [forbiddenField(`${path}.nullable`, 'nullable cannot be true at the root')] : []),
    ...(structural.length > 0 || !isReadable ? structural : validateDefaults(schema, path, patterns)),
    ...nodes.flatMap(checkNode),
  ];
  if (errors.length > 0) return errors;
  if (!isReadable) return [invalid(path, '', "OpenAPIV3Schema 'schema' is not supported")];
  return checkRules(nodes, path);
}

/** The formats of strings that the server does not check. */
export function unknownFormats(schema: Schema, release: KubernetesRelease): string[] {
  const nodes = [...nodesOf({ schema, path: '', isRoot: true, parents: [], inMetadata: false, isNested: false })];
  return nodes.flatMap(({ schema: { type, format } }) => {
    const isChecked = type === 'string' || hasFeature(release, 'CRDNumericFormats');
    return isChecked && format && !isKnownFormat(type, format) ? [format] : [];
  });
}

function isKnownFormat(type: string | undefined, format: string): boolean {
  if (type === 'integer') return format === 'int32' || format === 'int64';
  if (type === 'number') return format === 'float' || format === 'double';
  return (!type || type === 'string') && formatCheckOf(format) !== undefined;
}

function* nodesOf(node: SchemaNode): Generator<SchemaNode> {
  yield node;
  const { schema, path, isRoot } = node;
  const inner = { ...node, isRoot: false, parents: [...node.parents, schema] };
  const opaque = (isOpaque: boolean) => (isOpaque ? { uncorrelatable: node.uncorrelatable ?? path } : {});
  const values = valuesOf(schema);
  if (values !== undefined) {
    const reason = node.inMetadata ? { noDefault: 'inside additionalProperties applying to object metadata' } : {};
    yield* nodesOf({ ...inner, ...reason, schema: values, path: `${path}.additionalProperties` });
  }
  for (const [name, property] of propertiesOf(schema)) {
    const isMetadata = (isRoot || schema[EMBEDDED] === true) && RESOURCE_FIELDS.has(name);
    yield* nodesOf({
      ...inner,
      ...opaque(!['atomic', 'granular'].includes(schema[MAP_TYPE] ?? 'granular')),
      ...(isMetadata && { inMetadata: true }),
      ...(isMetadata && isRoot && { noDefault: `in top-level ${name}` }),
      schema: property,
      path: `${path}.properties[${name}]`,
    });
  }
  for (const [step, nested] of junctorsOf(schema))
    yield* nodesOf({ ...inner, isNested: true, schema: nested, path: `${path}.${step}` });
  const items = itemsOf(schema);
  if (items !== undefined)
    yield* nodesOf({ ...inner, ...opaque(schema[LIST_TYPE] !== 'map'), schema: items, path: `${path}.items` });
}

const UNSUPPORTED = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;
const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

/** Upstream cannot even ask whether such a schema is structural. */
function isUnreadable({ schema }: SchemaNode): boolean {
  return (
    schema.$schema !== undefined ||
    UNSUPPORTED.some((name) => schema[name] !== undefined) ||
    isSchemaList(schema.items) ||
    schema[PRESERVES] === false
  );
}

const ALLOWED_AT_ROOT =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';

/** The status is checked alone, so the root may have no rule that joins it with the spec. */
function checkRootWithStatus(schema: Schema, path: string): FieldError[] {
  const condition = 'at the root of the schema if the status subresource is enabled';
  const { type = '' } = schema;
  if (type !== '' && type !== 'object')
    return [invalid(`${path}.type`, type, `only "object" is allowed as the type ${condition}`)];
  const allowed = new Set([...ALLOWED_AT_ROOT.toLowerCase().split(' '), PRESERVES, RULES]);
  const isAllowed = Object.entries(schema).every(([name, value]) => !isSet(value) || allowed.has(name.toLowerCase()));
  return isAllowed
    ? []
    : [invalid(path, internalSchema(schema), `only [${ALLOWED_AT_ROOT}] fields are allowed ${condition}`)];
}

function checkPattern({ schema: { pattern }, path }: SchemaNode, patterns: Patterns): FieldError[] {
  const found = pattern === undefined ? undefined : patterns.get(pattern);
  if (typeof found !== 'string') return [];
  return [invalid(`${path}.pattern`, pattern, `must be a valid regular expression, but isn't: ${found}`)];
}

function checkNode(node: SchemaNode): FieldError[] {
  const { schema, path, noDefault, inMetadata } = node;
  const { type = '', additionalProperties = true, [MAP_TYPE]: mapType } = schema;
  const errors: FieldError[] = [];
  const forbid = (name: string, detail: string): void => void errors.push(forbiddenField(`${path}.${name}`, detail));
  if (type !== '' && !TYPES.includes(type)) errors.push(notSupported(`${path}.type`, type, TYPES));
  if ((schema.default ?? null) !== null && noDefault !== undefined) forbid('default', `must not be set ${noDefault}`);
  for (const name of UNSUPPORTED) if (schema[name] !== undefined) forbid(name, `${name} is not supported`);
  if (type === 'null') forbid('type', 'type cannot be set to null, use nullable as an alternative');
  if (isSchemaList(schema.items)) forbid('items', 'items must be a schema object and not an array');
  if (inMetadata && schema[EMBEDDED] === true) forbid(EMBEDDED, 'must not be used inside of resource meta');
  if (schema.uniqueItems === true)
    forbid('uniqueItems', 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic');
  if (additionalProperties !== true && propertiesOf(schema).length > 0)
    forbid('additionalProperties', 'additionalProperties and properties are mutual exclusive');
  if (schema[PRESERVES] === false) errors.push(invalid(`${path}.${PRESERVES}`, false, 'must be true or undefined'));
  if (mapType !== undefined && type !== 'object')
    errors.push(typeMustBe(schema, path, `must be object if ${MAP_TYPE} is specified`));
  if (mapType !== undefined && mapType !== 'atomic' && mapType !== 'granular')
    errors.push(notSupported(`${path}.${MAP_TYPE}`, mapType, ['atomic', 'granular']));
  return [...errors, ...validateListSchema(schema, path), ...validateRuleFields(schema, path)];
}
