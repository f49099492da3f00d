// Checks the resources inside a custom resource. Models apiextensions-apiserver/pkg/apiserver/schema/objectmeta.
import { isObject } from '../../lib/json.ts';
import { defineKind } from '../kind.ts';
import { dns1035Label } from '../names.ts';
import { EMBEDDED, type Schema } from '../structural/schema.ts';
import { partsOf } from '../structural/walk-value.ts';
import type { KubeObject } from '../types.gen.ts';
import { invalid, required, type FieldErrors } from '../validation/field.ts';
import { validateObjectMeta } from '../validation/metadata.ts';

export function validateEmbedded(value: KubeObject, schema: Schema): FieldErrors {
  return [...partsOf({ value, schema, path: '', old: undefined })].flatMap((part) =>
    part.path !== '' && part.schema[EMBEDDED] === true && isObject(part.value)
      ? validateResource(part.value, part.path)
      : [],
  );
}

function validateResource({ apiVersion, kind, metadata }: Record<string, unknown>, path: string): FieldErrors {
  return [
    ...validateText(`${path}.apiVersion`, apiVersion, (text) =>
      text.split('/').length > 2 ? `unexpected GroupVersion string: ${text}` : undefined,
    ),
    ...validateText(`${path}.kind`, kind, (text) => {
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
  return errors.map((error) => ({ ...error, field: `${path}.${error.field}` }));
}
