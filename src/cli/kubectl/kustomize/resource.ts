import { CliError } from '../errors.ts';
import { nameOf, namespaceOf, splitApiVersion, str, withValue } from '../object.ts';
import type { Obj } from '../server.ts';

/** Identifies an object. Models resid.ResId. */
export interface ResourceId {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly name: string;
  /** `default` if the object names none, and NO_NAMESPACE if its kind has none. */
  readonly namespace: string;
}

/** An object during the build of a kustomization. */
export interface Resource {
  object: Obj;
  /** The ids before each change of the name or the namespace, oldest first. */
  readonly previous: ResourceId[];
  /** The parts that kustomizations added to the name, innermost first. */
  readonly prefixes: string[];
  readonly suffixes: string[];
  /** A generator created the object. Its name will get a hash of its content. */
  needsHash: boolean;
}

export function resourceOf(object: Obj, needsHash = false): Resource {
  return { object, previous: [], prefixes: [], suffixes: [], needsHash };
}

export const NO_NAMESPACE = '_non_namespaceable_';

/** The kinds without a namespace that kustomize v5.7 knows, by group. It gives a namespace to all other kinds. */
const CLUSTER_WIDE: Readonly<Record<string, readonly string[]>> = {
  '': ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume'],
  'admissionregistration.k8s.io': ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
  'apiextensions.k8s.io': ['CustomResourceDefinition'],
  'apiregistration.k8s.io': ['APIService'],
  'certificates.k8s.io': ['CertificateSigningRequest'],
  'networking.k8s.io': ['IngressClass'],
  'node.k8s.io': ['RuntimeClass'],
  policy: ['PodSecurityPolicy'],
  'rbac.authorization.k8s.io': ['ClusterRole', 'ClusterRoleBinding'],
  'scheduling.k8s.io': ['PriorityClass'],
  'storage.k8s.io': ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment'],
};

export function isNamespaced(object: Obj): boolean {
  const { group, version } = splitApiVersion(str(object, 'apiVersion'));
  const isKnown = Object.hasOwn(CLUSTER_WIDE, group) && ['v1', 'v1beta1'].includes(version);
  return !(isKnown && CLUSTER_WIDE[group]?.includes(kindOf(object)));
}

export function currentId(object: Obj): ResourceId {
  const { group, version } = splitApiVersion(str(object, 'apiVersion'));
  const namespace = isNamespaced(object) ? namespaceOf(object) || 'default' : NO_NAMESPACE;
  return { group, version, kind: kindOf(object), name: nameOf(object), namespace };
}

export function originalId({ object, previous }: Resource): ResourceId {
  return previous[0] ?? currentId(object);
}

export function allIds({ object, previous }: Resource): ResourceId[] {
  return [...previous, currentId(object)];
}

/** Call this before a change of the name or the namespace, so that references and patches still find the resource. */
export function rememberId(resource: Resource): void {
  resource.previous.push(currentId(resource.object));
}

export function isSameId(a: ResourceId, b: ResourceId): boolean {
  return (
    a.name === b.name &&
    a.namespace === b.namespace &&
    a.kind === b.kind &&
    a.group === b.group &&
    a.version === b.version
  );
}

/** The resources that have the id of this object now. */
export function withCurrentId(resources: readonly Resource[], object: Obj): Resource[] {
  const id = currentId(object);
  return resources.filter((each) => isSameId(currentId(each.object), id));
}

/** The resources that have or had the id of this object. */
export function withAnyId(resources: readonly Resource[], object: Obj): Resource[] {
  const id = currentId(object);
  return resources.filter((each) => allIds(each).some((other) => isSameId(other, id)));
}

export function append(resources: Resource[], resource: Resource): void {
  if (withCurrentId(resources, resource.object).length > 0)
    throw new CliError(`may not add resource with an already registered id: ${idOf(resource.object)}`);
  resources.push(resource);
}

/** Adds the location to an error. */
export function within<T>(where: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof CliError ? new CliError(`${where}: ${error.message}`) : error;
  }
}

export function kindOf(object: Obj): string {
  return str(object, 'kind');
}

/** `Deployment.v1.apps` */
export function kindText(object: Obj): string {
  const { group, version } = splitApiVersion(str(object, 'apiVersion'));
  return [kindOf(object) || '[noKind]', version || '[noVer]', group || '[noGrp]'].join('.');
}

/** `Deployment.v1.apps/web.[noNs]`: the object in error messages. */
export function idOf(object: Obj): string {
  return `${kindText(object)}/${nameOf(object) || '[noName]'}.${namespaceOf(object) || '[noNs]'}`;
}

/** Whether the resource has or had this name. */
export function hasName(resource: Resource, name: string): boolean {
  return allIds(resource).some((id) => id.name === name);
}

export function change(resource: Resource, path: readonly string[], value: unknown): void {
  resource.object = withValue(resource.object, path, value);
}
