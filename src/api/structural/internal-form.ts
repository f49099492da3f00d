// Upstream validates an internal form of a definition. Its errors show that form, with Go's names and every unset field.
import { sortKeys } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import type { JSONSchemaProps } from '../types.gen.ts';
import { isSchemaList, RULES, type Schema } from './schema.ts';

/** Fields in Go's order. A mark after the name gives the unset value: `"` an empty text, `?` false, and `0` zero. Others are null. */
const FIELDS = {
  schema: `ID" Schema" Ref Description" Type" Nullable? Format" Title" Default Maximum ExclusiveMaximum? Minimum ExclusiveMinimum?
    MaxLength MinLength Pattern" MaxItems MinItems UniqueItems? MultipleOf Enum MaxProperties MinProperties Required Items AllOf OneOf
    AnyOf Not Properties AdditionalProperties PatternProperties Dependencies AdditionalItems Definitions ExternalDocs Example
    XPreserveUnknownFields XEmbeddedResource? XIntOrString? XListMapKeys XListType XMapType XValidations`,
  rule: 'Rule" Message" MessageExpression" Reason FieldPath" OptionalOldSelf',
  version:
    'Name" Served? Storage? Deprecated? DeprecationWarning Schema Subresources AdditionalPrinterColumns SelectableFields',
  subresources: 'Status Scale',
  scale: 'SpecReplicasPath" StatusReplicasPath" LabelSelectorPath',
  column: 'Name" Type" Format" Description" Priority0 JSONPath"',
};

const UNSET: Readonly<Record<string, unknown>> = { '"': '', '?': false, '0': 0 };

const plainName = (name: string): string => name.replace(/kubernetes|[^a-z]/gi, '').toLowerCase();

export function internalForm(type: keyof typeof FIELDS, value: object): object {
  const given = new Map<string, unknown>(Object.entries(value).map(([name, member]) => [plainName(name), member]));
  return Object.fromEntries(
    FIELDS[type]
      .split(/\s+/)
      .map((field) => [field.replace(/["?0]$/, ''), given.get(plainName(field)) ?? UNSET[field.slice(-1)] ?? null]),
  );
}

export function internalSchema(schema: Schema): object {
  const { items, properties, additionalProperties: values, not } = schema;
  const all = (list: readonly JSONSchemaProps[] | undefined) => list?.map(internalSchema);
  return internalForm('schema', {
    ...schema,
    default: sortKeys(schema.default),
    items:
      items &&
      (isSchemaList(items)
        ? { Schema: null, JSONSchemas: all(items) }
        : { Schema: internalSchema(items), JSONSchemas: null }),
    allOf: all(schema.allOf),
    oneOf: all(schema.oneOf),
    anyOf: all(schema.anyOf),
    not: not && internalSchema(not),
    properties:
      properties &&
      Object.fromEntries(sortedKeys(properties).map((name) => [name, internalSchema(properties[name] ?? {})])),
    additionalProperties:
      values === undefined
        ? undefined
        : { Allows: values !== false, Schema: typeof values === 'object' ? internalSchema(values) : null },
    [RULES]: schema[RULES]?.map((rule) => internalForm('rule', rule)),
  });
}
