// Models k8s.io/dynamic-resource-allocation/resourceclaim.
import { controllerOf } from '../owner-references.ts';
import type { Pod, PodResourceClaim, ResourceClaim } from '../types.gen.ts';

/** Allocated claims have it, so that they disappear only after their devices are free. */
export const CLAIM_FINALIZER = 'resource.kubernetes.io/delete-protection';
const MAX_CONSUMERS = 256;

/** The ResourceClaim behind an entry of `spec.resourceClaims`. */
export type ClaimName =
  | { readonly name: string; readonly isGenerated: boolean }
  /** The pod does not need it. */
  | 'none'
  /** The controller has not created it yet. */
  | 'missing';

export function claimNameOf({ status }: Pod, claim: PodResourceClaim): ClaimName {
  if (claim.resourceClaimName !== undefined) return { name: claim.resourceClaimName, isGenerated: false };
  const known = status?.resourceClaimStatuses?.find(({ name }) => name === claim.name);
  if (known === undefined) return 'missing';
  return known.resourceClaimName === undefined ? 'none' : { name: known.resourceClaimName, isGenerated: true };
}

/** Names of the pod's existing claims. */
export function claimNamesOf(pod: Pod): readonly string[] {
  return (pod.spec.resourceClaims ?? []).flatMap((claim) => {
    const found = claimNameOf(pod, claim);
    return typeof found === 'string' ? [] : [found.name];
  });
}

export function notCreated({ metadata }: Pod): string {
  return `pod "${metadata.namespace ?? ''}/${metadata.name}": ResourceClaim not created yet`;
}

/** The reason why the pod may not use a claim that was generated. */
export function foreignClaim(pod: Pod, claim: ResourceClaim): string | undefined {
  if (controllerOf(claim)?.uid === pod.metadata.uid) return undefined;
  const [namespace, name] = [claim.metadata.namespace ?? '', claim.metadata.name];
  return `ResourceClaim ${namespace}/${name} was not created for pod ${pod.metadata.namespace ?? ''}/${pod.metadata.name} (pod is not owner)`;
}

export function isReservedFor(pod: Pod, { status }: ResourceClaim): boolean {
  return (status?.reservedFor ?? []).some(({ uid }) => uid === pod.metadata.uid);
}

export function canBeReserved({ status }: ResourceClaim): boolean {
  return (status?.reservedFor ?? []).length < MAX_CONSUMERS;
}

/** The claim with one more consumer. */
export function reservedFor(claim: ResourceClaim, pod: Pod): ResourceClaim {
  const consumer = { resource: 'pods', name: pod.metadata.name, uid: pod.metadata.uid ?? '' };
  return { ...claim, status: { ...claim.status, reservedFor: [...(claim.status?.reservedFor ?? []), consumer] } };
}

/** The name of an attribute or a capacity belongs to the driver, unless it has a domain. */
export function splitName(name: string, driver: string): readonly [domain: string, id: string] {
  const slash = name.indexOf('/');
  return slash < 0 ? [driver, name] : [name.slice(0, slash), name.slice(slash + 1)];
}
