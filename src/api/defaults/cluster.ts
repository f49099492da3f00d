// Models pkg/apis/core/v1/defaults.go and pkg/apis/scheduling/v1/defaults.go for objects of the cluster itself.
import { encodeBase64 } from '../../lib/base64.ts';
import { utf8Bytes } from '../../lib/fnv.ts';
import type { Namespace, Node, PriorityClass, Secret } from '../types.gen.ts';
import type { Mutable } from './mutable.ts';

/** This label lets selectors find every namespace by its name. */
export const NAMESPACE_NAME_LABEL = 'kubernetes.io/metadata.name';

export function defaultNamespace(namespace: Mutable<Namespace>): void {
  if ((namespace.metadata.name ?? '') !== '') {
    namespace.metadata.labels = { ...namespace.metadata.labels, [NAMESPACE_NAME_LABEL]: namespace.metadata.name };
  }
  namespace.status = { ...namespace.status };
  namespace.status.phase ??= 'Active';
}

export function defaultNode(node: Mutable<Node>): void {
  const { podCIDR, podCIDRs = [] } = node.spec;
  // If the two fields disagree, the older one wins.
  if (podCIDR && podCIDR !== podCIDRs[0]) node.spec.podCIDRs = [podCIDR];
  else if (podCIDRs[0]) node.spec.podCIDR = podCIDRs[0];
  if (node.status?.capacity !== undefined) node.status.allocatable ??= { ...node.status.capacity };
}

/** Plain text moves into the data. The server never returns it. */
export function defaultSecret(secret: Mutable<Secret>): void {
  secret.type ??= 'Opaque';
  if (secret.stringData === undefined) return;
  const added = Object.entries(secret.stringData).map(([key, text]) => [key, encodeBase64(utf8Bytes(text))] as const);
  secret.data = { ...secret.data, ...Object.fromEntries(added) };
  delete secret.stringData;
}

export function defaultPriorityClass(priorityClass: Mutable<PriorityClass>): void {
  priorityClass.value ??= 0;
  priorityClass.preemptionPolicy ??= 'PreemptLowerPriority';
}
