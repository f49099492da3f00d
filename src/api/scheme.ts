import type { GroupVersionKind } from './meta.ts';
import type { FieldSelectorView, Kind } from './kind.ts';
import { customOf } from './custom-type.ts';
import { KINDS } from './kinds/index.ts';

export type { Kind, Subresource, Verb } from './kind.ts';
export { groupKind, groupResource } from './group-names.ts';
export { KINDS };

const byApiVersionAndKind = new Map(KINDS.map((kind) => [`${apiVersionOf(kind)}/${kind.kind}`, kind]));
const byApiVersionAndPlural = new Map(KINDS.map((kind) => [`${apiVersionOf(kind)}/${kind.plural}`, kind]));

/** `v1` for the core group, `apps/v1` for others. */
export function apiVersionOf(kind: { readonly group: string; readonly version: string }): string {
  return kind.group === '' ? kind.version : `${kind.group}/${kind.version}`;
}

export function parseApiVersion(apiVersion: string): { group: string; version: string } {
  const slash = apiVersion.indexOf('/');
  return slash < 0
    ? { group: '', version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) };
}

export function gvkOf(object: { readonly apiVersion: string; readonly kind: string }): GroupVersionKind {
  return { ...parseApiVersion(object.apiVersion), kind: object.kind };
}

/** Finds the kind of an object by its apiVersion and kind. */
export function kindOf(object: { readonly apiVersion?: string; readonly kind?: string }): Kind | undefined {
  return byApiVersionAndKind.get(`${object.apiVersion ?? ''}/${object.kind ?? ''}`);
}

/** Finds a kind by its URL. */
export function kindOfResource(group: string, version: string, plural: string): Kind | undefined {
  return byApiVersionAndPlural.get(`${apiVersionOf({ group, version })}/${plural}`);
}

/** The object's key in etcd. */
export function keyOf(kind: Kind, namespace: string | undefined, name: string): string {
  return kind.namespaced ? `${kind.storagePrefix}${namespace ?? ''}/${name}` : `${kind.storagePrefix}${name}`;
}

/** The prefix of all keys of a kind, or of one namespace. */
export function prefixOf(kind: Pick<Kind, 'namespaced' | 'storagePrefix'>, namespace?: string): string {
  return kind.namespaced && namespace !== undefined && namespace !== ''
    ? `${kind.storagePrefix}${namespace}/`
    : kind.storagePrefix;
}

/** `/api/v1/namespaces/default/pods/web-0/log`. */
export function pathOf(kind: Kind, namespace?: string, name?: string, subresource?: string): string {
  const root = kind.group === '' ? `/api/${kind.version}` : `/apis/${kind.group}/${kind.version}`;
  const parts = [root];
  if (kind.namespaced && namespace !== undefined && namespace !== '') parts.push('namespaces', namespace);
  parts.push(kind.plural);
  if (name !== undefined) parts.push(encodeURIComponent(name));
  if (subresource !== undefined) parts.push(subresource);
  return parts.join('/');
}

/** The object's value of a selector's field. */
export function selectableFieldOf(kind: Kind, object: FieldSelectorView, field: string): string {
  if (field === 'metadata.name') return object.metadata.name;
  if (field === 'metadata.namespace') return kind.namespaced ? (object.metadata.namespace ?? '') : '';
  if (!kind.selectableFields.includes(field)) return '';
  if (customOf(kind) !== undefined) return valueAt(object, field);
  // An event of the newer API has no source.
  const unset = field === 'spec.unschedulable' || field === 'spec.hostNetwork' ? 'false' : '';
  return field === 'source'
    ? valueAt(object, 'source.component') || valueAt(object, 'reportingComponent')
    : valueAt(object, field) || unset;
}

function valueAt(object: object, path: string): string {
  let value: unknown = object;
  for (const part of path.split('.')) value = (value as Readonly<Record<string, unknown>> | undefined)?.[part];
  if (typeof value === 'boolean' || typeof value === 'number' || typeof value === 'bigint') return String(value);
  return typeof value === 'string' ? value : '';
}
