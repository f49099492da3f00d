// Lets kubelets read only the objects that their pods need. Models plugin/pkg/auth/authorizer/node.
import type { Kind } from '../../../api/kind.ts';
import { claimsOfPod } from '../../../api/storage.ts';
import type { PersistentVolume, Pod } from '../../../api/types.gen.ts';
import type { Attributes, Authorizer, User, AccessDecision } from '../auth.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { CLUSTER_ROLE, PERSISTENT_VOLUME, POD } from '../../../api/kinds/index.ts';
import { asPod } from '../resources/pod.ts';
import { fieldMark } from '../storage/watch-cache.ts';
import { namesIn } from './pod-references.ts';
import { allows, asRole } from './rbac.ts';

const NODE_USER = 'system:node:';
const NODE_ROLE = '/registry/clusterroles/system:node';
const LEASES = 'kube-node-lease';
const DENIED = { allowed: false };
const ONLY_GET = { allowed: false, reason: 'can only get individual resources of this type' };

export class NodeAuthorizer implements Authorizer {
  readonly #cacheOf: (kind: Kind) => WatchCache;

  constructor(cacheOf: (kind: Kind) => WatchCache) {
    this.#cacheOf = cacheOf;
  }

  authorize(user: User, attributes: Attributes): AccessDecision {
    if (!user.name.startsWith(NODE_USER) || !user.groups.includes('system:nodes')) return DENIED;
    const node = user.name.slice(NODE_USER.length);
    if (attributes.isResourceRequest) {
      const { group, resource } = attributes;
      if (group === '' && (resource === 'secrets' || resource === 'configmaps'))
        return this.#related(node, attributes, resource);
      if (group === '' && attributes.subresource === '') {
        if (resource === 'persistentvolumeclaims') return this.#claim(node, attributes);
        if (resource === 'persistentvolumes') return this.#volume(node, attributes);
      }
      if (group === '' && resource === 'serviceaccounts') return this.#token(node, attributes);
      if (group === 'coordination.k8s.io' && resource === 'leases') return leases(node, attributes);
    }
    const role = this.#cacheOf(CLUSTER_ROLE).get(NODE_ROLE);
    const allowed = role !== undefined && (asRole(role).rules ?? []).some((rule) => allows(rule, attributes));
    return allowed ? { allowed } : DENIED;
  }

  #related(node: string, { verb, name, namespace }: Attributes, resource: 'secrets' | 'configmaps'): AccessDecision {
    if (!['get', 'list', 'watch'].includes(verb))
      return { allowed: false, reason: 'can only read resources of this type' };
    if (name === '') return { allowed: false, reason: 'can only read namespaced object of this type' };
    const found = this.#podsOf(node, namespace).some((pod) => namesIn(pod, resource).includes(name));
    return found ? { allowed: true } : { allowed: false, reason: noRelation(node) };
  }

  #claim(node: string, { verb, name, namespace }: Attributes): AccessDecision {
    if (verb !== 'get' || name === '') return ONLY_GET;
    const found = this.#podsOf(node, namespace).some((pod) => claimsOfPod(pod).includes(name));
    return found ? { allowed: true } : { allowed: false, reason: noRelation(node) };
  }

  #volume(node: string, { verb, name }: Attributes): AccessDecision {
    if (verb !== 'get' || name === '') return ONLY_GET;
    const volume = this.#cacheOf(PERSISTENT_VOLUME).get(PERSISTENT_VOLUME.storagePrefix + name);
    const { claimRef } = (volume as PersistentVolume | undefined)?.spec ?? {};
    const isUsed = (pod: Pod): boolean => claimsOfPod(pod).includes(claimRef?.name ?? '');
    if (claimRef !== undefined && this.#podsOf(node, claimRef.namespace ?? '').some(isUsed)) return { allowed: true };
    return { allowed: false, reason: noRelation(node) };
  }

  #token(node: string, { verb, name, namespace, subresource }: Attributes): AccessDecision {
    if (verb === 'get' && subresource === '') return { allowed: true };
    if (verb !== 'create' || subresource !== 'token')
      return { allowed: false, reason: 'can only create tokens for individual service accounts' };
    const found = this.#podsOf(node, namespace).some((pod) => (pod.spec.serviceAccountName ?? '') === name);
    return found ? { allowed: true } : { allowed: false, reason: noRelation(node) };
  }

  #podsOf(node: string, namespace: string): Pod[] {
    const pods = this.#cacheOf(POD).marked(fieldMark(node)).map(asPod);
    return namespace === '' ? pods : pods.filter(({ metadata }) => metadata.namespace === namespace);
  }
}

function noRelation(node: string): string {
  return `no relationship found between node '${node}' and this object`;
}

function leases(node: string, { verb, namespace, name }: Attributes): AccessDecision {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb))
    return { allowed: false, reason: 'can only get, create, update, patch, or delete a node lease' };
  if (namespace !== LEASES)
    return { allowed: false, reason: `can only access leases in the "${LEASES}" system namespace` };
  if (verb !== 'create' && name !== node)
    return { allowed: false, reason: 'can only access node lease with the same name as the requesting node' };
  return { allowed: true };
}
