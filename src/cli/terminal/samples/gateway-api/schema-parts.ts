// Short forms for the schemas of the Gateway API, and the types that its kinds share. Models gateway-api/apis/v1 of v1.4.
import type { JSONSchemaProps as Schema } from '../../../../api/types.gen.ts';

export type { Schema };

export const GROUP = 'gateway.networking.k8s.io';

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
export const DOMAIN = `${LABEL}(\\.${LABEL})*`;
export const DOMAIN_PATH = `${DOMAIN}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+`;
export const HOST_PATTERN = `^(\\*\\.)?${DOMAIN}$`;

export const STRING: Schema = { type: 'string' };

export const text = (minLength: number | undefined, maxLength: number, pattern?: string): Schema => ({
  ...STRING,
  ...(minLength === undefined ? {} : { minLength }),
  maxLength,
  ...(pattern === undefined ? {} : { pattern }),
});

export const choice = (values: string): Schema => ({ ...STRING, enum: values.split(' ') });
export const integer = (more: Schema = {}): Schema => ({ type: 'integer', format: 'int32', ...more });
export const withDefault = (schema: Schema, value: NonNullable<Schema['default']>): Schema => ({
  ...schema,
  default: value,
});

/** A name with `!` is required. */
export function object(fields: Readonly<Record<string, Schema>>): Schema {
  const required = Object.keys(fields).flatMap((name) => (name.endsWith('!') ? name.slice(0, -1) : []));
  const properties = Object.fromEntries(Object.entries(fields).map(([name, one]) => [name.replace('!', ''), one]));
  return { type: 'object', ...(required.length === 0 ? {} : { required: required.sort() }), properties };
}

/** `key`: the field that identifies an item. */
export const list = (items: Schema, maxItems?: number, key?: string): Schema => ({
  type: 'array',
  ...(maxItems === undefined ? {} : { maxItems }),
  'x-kubernetes-list-type': key === undefined ? 'atomic' : 'map',
  ...(key === undefined ? {} : { 'x-kubernetes-list-map-keys': [key] }),
  items,
});

export const nonEmpty = (schema: Schema): Schema => ({ ...schema, minItems: 1 });

export type Rule = readonly [rule: string, message: string];

export const checked = (schema: Schema, ...rules: readonly Rule[]): Schema => ({
  ...schema,
  'x-kubernetes-validations': rules.map(([rule, message]) => ({ rule, message })),
});

/** A call of CEL's `matches`. */
export const matching = (value: string, pattern: string): string => `${value}.matches(r"""${pattern}""")`;

export const NAME = text(1, 253);
export const SUBDOMAIN = text(1, 253, `^${DOMAIN}$`);
export const HOSTNAME = text(1, 253, HOST_PATTERN);
export const NAMESPACE = text(1, 63, `^${LABEL}$`);
export const API_GROUP = text(undefined, 253, `^$|^${DOMAIN}$`);
export const KIND = text(1, 63, '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$');
export const PORT = integer({ minimum: 1, maximum: 65535 });
export const CONTROLLER = text(1, 253, `^${DOMAIN_PATH}$`);
export const LOCAL_REFERENCE = { 'group!': API_GROUP, 'kind!': KIND, 'name!': NAME };

export const referenceTo = (group: string, kind: string): Record<string, Schema> => ({
  group: withDefault(API_GROUP, group),
  kind: withDefault(KIND, kind),
  namespace: NAMESPACE,
  'name!': NAME,
});

export const CONDITIONS = list(
  object({
    'type!': text(undefined, 316, `^(${DOMAIN}/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$`),
    'status!': choice('True False Unknown'),
    'reason!': text(1, 1024, '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'),
    'message!': text(undefined, 32768),
    'lastTransitionTime!': { ...STRING, format: 'date-time' },
    observedGeneration: integer({ format: 'int64', minimum: 0 }),
  }),
  8,
  'type',
);

/** A status whose conditions wait for a controller. */
export function pendingStatus(types: readonly string[], fields: Readonly<Record<string, Schema>>): Schema {
  const conditions = types.map((type) => ({
    type,
    status: 'Unknown',
    reason: 'Pending',
    message: 'Waiting for controller',
    lastTransitionTime: '1970-01-01T00:00:00Z',
  }));
  return withDefault(object({ ...fields, conditions: withDefault(CONDITIONS, conditions) }), { conditions });
}
