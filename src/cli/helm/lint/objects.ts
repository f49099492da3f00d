// The linter's rules for rendered objects and CRDs.
import type { KubernetesRelease } from '../../../api/releases.ts';
import { lacksApiVersion } from '../chart/capabilities.ts';
import { dns1035Label, dns1123Label, dns1123Subdomain, pathSegment } from '../../../api/names.ts';
import { at, list, str } from '../../kubectl/object.ts';
import { goQuote } from '../../text/go-quote.ts';

/** Removed API versions: their kinds, the minor versions of deprecation and removal, and the replacement. */
const REMOVED: readonly (readonly [string, string, number, number, string])[] = [
  ['extensions/v1beta1', 'Deployment DaemonSet ReplicaSet', 8, 16, 'apps/v1'],
  ['extensions/v1beta1', 'NetworkPolicy', 9, 16, 'networking.k8s.io/v1'],
  ['extensions/v1beta1', 'Ingress', 14, 22, 'networking.k8s.io/v1'],
  ['apps/v1beta1', 'Deployment StatefulSet', 8, 16, 'apps/v1'],
  ['apps/v1beta2', 'Deployment StatefulSet DaemonSet ReplicaSet', 9, 16, 'apps/v1'],
  ['networking.k8s.io/v1beta1', 'Ingress', 19, 22, 'networking.k8s.io/v1'],
  [
    'rbac.authorization.k8s.io/v1beta1',
    'Role RoleBinding ClusterRole ClusterRoleBinding',
    17,
    22,
    'rbac.authorization.k8s.io/v1',
  ],
  ['batch/v1beta1', 'CronJob', 21, 25, 'batch/v1'],
  ['policy/v1beta1', 'PodDisruptionBudget', 21, 25, 'policy/v1'],
  ['autoscaling/v2beta1', 'HorizontalPodAutoscaler', 22, 25, 'autoscaling/v2'],
  ['autoscaling/v2beta2', 'HorizontalPodAutoscaler', 23, 26, 'autoscaling/v2'],
];

export function deprecation(object: unknown, minorVersion: number, client: KubernetesRelease): string | undefined {
  const [apiVersion, kind] = [str(object, 'apiVersion'), str(object, 'kind')];
  if (lacksApiVersion(client, apiVersion)) return undefined;
  for (const [old, kinds, deprecated, removed, replacement] of REMOVED)
    if (old === apiVersion && kinds.split(' ').includes(kind) && minorVersion >= deprecated)
      return `${old} ${kind} is deprecated in v1.${deprecated}+, unavailable in v1.${removed}+; use ${replacement} ${kind}`;
  return undefined;
}

function nameErrors(kind: string, name: string): string[] {
  if (kind === 'CertificateSigningRequest') return [];
  if (kind === 'Service') return dns1035Label(name);
  if (kind === 'Namespace') return dns1123Label(name);
  return /^(?:Cluster)?Role(?:Binding)?$/.test(kind) ? pathSegment(name) : dns1123Subdomain(name);
}

export function nameProblem(object: unknown): string | undefined {
  const name = str(object, 'metadata', 'name');
  const errors = nameErrors(str(object, 'kind'), name).map(
    (error) => `metadata.name: Invalid value: ${goQuote(name)}: ${error}`,
  );
  if (errors.length === 0) return undefined;
  const all = errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`;
  return `object name does not conform to Kubernetes naming requirements: ${goQuote(name)}: ${all}`;
}

/** Like Helm, this looks for the selector anywhere in the file. */
export function structureProblem(object: unknown, file: string): string | undefined {
  const kind = str(object, 'kind');
  if (/^(?:Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(kind) && !/match(?:Labels|Expressions)/.test(file))
    return `a ${kind} must contain matchLabels or matchExpressions, and ${goQuote(str(object, 'metadata', 'name'))} does not`;
  const hasPolicy = (item: unknown): boolean =>
    at(item, 'metadata', 'annotations', 'helm.sh/resource-policy') !== undefined;
  if (kind === 'List' && list(object, 'items').some(hasPolicy))
    return "annotation 'helm.sh/resource-policy' within List objects are ignored";
  return undefined;
}

export function* crdProblems(object: unknown): Generator<string> {
  if (!str(object, 'apiVersion').startsWith('apiextensions.k8s.io'))
    yield "apiVersion is not in 'apiextensions.k8s.io'";
  if (str(object, 'kind') !== 'CustomResourceDefinition') yield "object kind is not 'CustomResourceDefinition'";
}
