import { isObject, stableStringify } from '../../../lib/json.ts';
import type { Json } from '../../../lib/json.ts';
import { CliError } from '../errors.ts';
import { str } from '../object.ts';
import type { Obj } from '../server.ts';
import { changeField, type FieldSpec } from './field-spec.ts';
import { isNamespaced, kindOf, rememberId, withCurrentId, type Resource } from './resource.ts';

/** The fields that get the namespace, besides `metadata.namespace` and the subjects of bindings. */
export const NAMESPACE_FIELDS: readonly FieldSpec[] = [
  { kind: 'Namespace', path: 'metadata/name', create: true },
  { group: 'apiregistration.k8s.io', kind: 'APIService', path: 'spec/service/namespace', create: true },
  {
    group: 'apiextensions.k8s.io',
    kind: 'CustomResourceDefinition',
    path: 'spec/conversion/webhook/clientConfig/service/namespace',
  },
];

export interface NamespaceOptions {
  readonly fields: readonly FieldSpec[];
  /** Keeps the namespaces that are set. */
  readonly unsetOnly?: boolean;
  /** The value of `setRoleBindingSubjects`. */
  readonly subjects?: string;
}

/** The subjects that get the namespace at once. Other accounts follow their ServiceAccount at the end of the build. */
const SUBJECTS = new Map<string, (subject: Json) => boolean>([
  ['defaultOnly', (subject) => str(subject, 'name') === 'default'],
  ['none', () => false],
  ['allServiceAccounts', (subject) => str(subject, 'kind') === 'ServiceAccount'],
]);

/** Models builtins.NamespaceTransformer. */
export function setNamespace(resources: readonly Resource[], namespace: string, options: NamespaceOptions): void {
  const isChosen = SUBJECTS.get(options.subjects || 'defaultOnly');
  if (isChosen === undefined)
    throw new CliError(
      `invalid value "${options.subjects}" for setRoleBindingSubjects: must be one of "defaultOnly", "none" or "allServiceAccounts"`,
    );
  if (namespace === '') return;
  const set = (value: Json): Json => (options.unsetOnly === true && str(value) !== '' ? value : namespace);
  const inSubject = (subject: Json): Json =>
    isObject(subject) && isChosen(subject)
      ? { ...(subject as Obj), namespace: set(str(subject, 'namespace')) }
      : subject;
  for (const resource of resources) {
    rememberId(resource);
    if (isNamespaced(resource.object)) changeField(resource, { path: 'metadata/namespace', create: true }, set);
    if (isBinding(kindOf(resource.object)))
      changeField(resource, { path: 'subjects' }, (all) => (Array.isArray(all) ? all.map(inSubject) : all));
    for (const field of options.fields) if (isExtra(field, resource.object)) changeField(resource, field, set);
    const same = withCurrentId(resources, resource.object).map(({ object }) => stableStringify(object));
    if (same.length > 1) throw new CliError(`namespace transformation produces ID conflict: [${same.join(' ')}]`);
  }
}

function isBinding(kind: string | undefined): boolean {
  return kind === 'RoleBinding' || kind === 'ClusterRoleBinding';
}

/** A field spec cannot change how kustomize treats the object's own namespace and the subjects. */
function isExtra({ path, kind }: FieldSpec, object: Obj): boolean {
  if (path === 'metadata/name') return str(object, 'apiVersion') === 'v1';
  return path !== 'metadata/namespace' && !(isBinding(kind) && path === 'subjects/namespace');
}
