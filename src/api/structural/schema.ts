// The schema of a custom resource. Models JSONSchemaProps of apiextensions.k8s.io/v1.
import { sortedKeys } from '../../lib/order.ts';
import type { JSONSchemaProps, ValidationRule } from '../types.gen.ts';

export type { ValidationRule };
export type Schema = JSONSchemaProps;

export const PRESERVES = 'x-kubernetes-preserve-unknown-fields';
export const EMBEDDED = 'x-kubernetes-embedded-resource';
export const INT_OR_STRING = 'x-kubernetes-int-or-string';
export const LIST_TYPE = 'x-kubernetes-list-type';
export const LIST_KEYS = 'x-kubernetes-list-map-keys';
export const MAP_TYPE = 'x-kubernetes-map-type';
export const RULES = 'x-kubernetes-validations';

/** Every resource has these fields, whatever its schema says. */
export const RESOURCE_FIELDS: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

export function itemsOf({ items }: Schema): Schema | undefined {
  return isSchemaList(items) ? undefined : items;
}

export function isSchemaList(items: Schema['items']): items is readonly Schema[] {
  return Array.isArray(items);
}

/** The schema of a map's values. */
export function valuesOf({ additionalProperties }: Schema): Schema | undefined {
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

export function propertyOf({ properties }: Schema, name: string): Schema | undefined {
  return properties !== undefined && Object.hasOwn(properties, name) ? properties[name] : undefined;
}

export function propertiesOf({ properties = {} }: Schema): (readonly [string, Schema])[] {
  return sortedKeys(properties).map((name) => [name, properties[name] ?? {}] as const);
}

/** The schema of an object's field or of a map's entry. */
export function memberOf(schema: Schema, name: string): Schema | undefined {
  return propertyOf(schema, name) ?? valuesOf(schema);
}

/** The schemas in `allOf`, `anyOf`, `oneOf` and `not`, each with the rest of its path. */
export function junctorsOf(schema: Schema): (readonly [string, Schema])[] {
  const lists = (['allOf', 'oneOf', 'anyOf'] as const).flatMap((name) =>
    (schema[name] ?? []).map((nested, i) => [`${name}[${i}]`, nested] as const),
  );
  return schema.not === undefined ? lists : [['not', schema.not], ...lists];
}

/** The path of a field. The root has the empty path. */
export function child(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`;
}

/** Upstream's name of the root in an error. */
export function shownPath(path: string): string {
  return path === '' ? '<nil>' : path;
}
