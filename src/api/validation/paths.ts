// Checks of file paths, domain-prefixed names and references. Models pkg/apis/core/validation and apimachinery's IsDomainPrefixedPath.
import { dns1123Subdomain, pathSegment } from '../names.ts';
import type { TypedLocalObjectReference } from '../types.gen.ts';
import { complaints, invalid, required, requiredOr, type FieldErrors } from './field.ts';

export function validateNoBacksteps(value: string, path: string): FieldErrors {
  return value.split('/').includes('..') ? [invalid(path, value, "must not contain '..'")] : [];
}

export function validateDescendingPath(value: string, path: string): FieldErrors {
  const errors = value.startsWith('/') ? [invalid(path, value, 'must be a relative path')] : [];
  return [...errors, ...validateNoBacksteps(value, path)];
}

/** The kubelet keeps its own links under names that start with two dots. */
export function validateUnreservedPath(value: string, path: string): FieldErrors {
  const errors = validateDescendingPath(value, path);
  return /^\.\.(?!\/)/.test(value) ? [...errors, invalid(path, value, "must not start with '..'")] : errors;
}

const HTTP_PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

/** A name such as `example.com/controller`. */
export function validateDomainPath(text: string, path: string): FieldErrors {
  if (text === '') return [required(path)];
  const [, host, rest] = /^([^/]+)\/(.+)$/s.exec(text) ?? [];
  if (host === undefined || rest === undefined) {
    return [invalid(path, text, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  }
  const errors = complaints(path, host, dns1123Subdomain(host));
  if (!new RegExp(`^${HTTP_PATH}$`).test(rest)) {
    errors.push(invalid(path, rest, `Invalid path (regex used for validation is '${HTTP_PATH}')`));
  }
  return errors;
}

export function validateTypedReference({ apiGroup, kind, name }: TypedLocalObjectReference, path: string): FieldErrors {
  return [
    ...(apiGroup === undefined ? [] : complaints(`${path}.apiGroup`, apiGroup, dns1123Subdomain(apiGroup))),
    ...requiredOr(`${path}.kind`, kind, pathSegment),
    ...requiredOr(`${path}.name`, name, pathSegment),
  ];
}
