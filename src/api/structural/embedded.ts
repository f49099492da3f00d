// Checks the resources inside a custom resource. Models apiextensions-apiserver/pkg/apiserver/schema/objectmeta.
import { isObject, sortKeys } from '../../lib/json.ts';
import { compareStrings } from '../../lib/order.ts';
import { decode, DecodeError } from '../decode.ts';
import { defineKind } from '../kind.ts';
import { dns1035Label } from '../names.ts';
import { invalid, required, type FieldError, type FieldErrors } from '../validation/field.ts';
import { validateObjectMeta } from '../validation/metadata.ts';
import { child, EMBEDDED } from './schema.ts';
import { partsOf, type Part } from './walk-value.ts';

type Resource = Record<string, unknown>;

function resourcesIn(root: Part): (readonly [Resource, string])[] {
  const found: (readonly [Resource, string])[] = [];
  for (const { value, schema, path } of partsOf(root))
    if (schema[EMBEDDED] === true && isObject(value)) found.push([value, path]);
  return found;
}

/** Gives the metadata of a resource its built-in type, and returns the unknown fields. Throws DecodeError. */
export function decodeMetadata(resource: Resource, path: string): string[] {
  if (!Object.hasOwn(resource, 'metadata')) return [];
  const { value, unknown } = decode('ObjectMeta', resource['metadata'] ?? {});
  if (value['creationTimestamp'] === null) delete value['creationTimestamp'];
  resource['metadata'] = value;
  return unknown.map((name) => child(path, `metadata.${name}`));
}

/** Decodes the metadata of all embedded resources in place, up to the first error. */
export function decodeEmbedded(root: Part): { readonly unknown: readonly string[]; readonly error?: FieldError } {
  const unknown: string[][] = [];
  for (const [resource, path] of resourcesIn(root)) {
    const name = ['apiVersion', 'kind'].find((each) => each in resource && typeof resource[each] !== 'string');
    if (name !== undefined)
      return { unknown: [], error: invalid(child(path, name), resource[name], 'must be a string') };
    try {
      unknown.push(decodeMetadata(resource, path));
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return { unknown: [], error: invalid(child(path, 'metadata'), sortKeys(resource['metadata']), error.message) };
    }
  }
  return { unknown: unknown.flat().sort(compareStrings) };
}

/** The resources are decoded already. */
export function validateEmbedded(root: Part): FieldErrors {
  return resourcesIn(root).flatMap(([resource, path]) => validateResource(resource, path));
}

function validateResource({ apiVersion, kind, metadata }: Record<string, unknown>, path: string): FieldErrors {
  return [
    ...validateText(child(path, 'apiVersion'), apiVersion, (text) =>
      text.split('/').length > 2 ? `unexpected GroupVersion string: ${text}` : undefined,
    ),
    ...validateText(child(path, 'kind'), kind, (text) => {
      const problems = dns1035Label(text.toLowerCase());
      return problems.length === 0
        ? undefined
        : `may have mixed case, but should otherwise match: ${problems.join(',')}`;
    }),
    ...(isObject(metadata) ? validateMetadata(metadata, path) : []),
  ];
}

function validateText(field: string, value: unknown, problemOf: (text: string) => string | undefined): FieldErrors {
  if (value === undefined) return [required(field)];
  if (typeof value !== 'string') return [invalid(field, value, 'must be a string')];
  const problem = value === '' ? 'must not be empty' : problemOf(value);
  return problem === undefined ? [] : [invalid(field, value, problem)];
}

/** The metadata is decoded already. An embedded resource needs no name. */
function validateMetadata(metadata: Record<string, unknown>, path: string): FieldErrors {
  const namespaced = metadata['namespace'] !== undefined;
  const names = { kind: '', plural: '', storagePrefix: '', storageVersionHash: '' };
  const kind = defineKind({ ...names, namespaced, nameRule: 'path-segment' });
  const errors = validateObjectMeta(kind, { apiVersion: '', kind: '', metadata: { name: 'unnamed', ...metadata } });
  return errors.map((error) => ({ ...error, field: child(path, error.field) }));
}
