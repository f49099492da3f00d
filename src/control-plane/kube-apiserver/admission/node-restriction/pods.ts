// A kubelet creates only mirror Pods, and changes only the Pods of its node.
import { NODE } from '../../../../api/kinds/index.ts';
import { isMirrorPod } from '../../../../api/pods.ts';
import { keyOf } from '../../../../api/scheme.ts';
import { notFound, quote } from '../../../../api/status.ts';
import type { Pod, Volume } from '../../../../api/types.gen.ts';
import { deepEqual } from '../../../../lib/json.ts';
import { namesIn } from '../../auth/pod-references.ts';
import { asPod } from '../../resources/pod.ts';
import type { Server } from '../../server.ts';
import { cachedPod, type Request } from './rule.ts';

export function podRule(request: Request): string | undefined {
  const { server, attributes, object, old, node } = request;
  const { subresource, operation, name } = attributes;
  const me = `node ${quote(node)}`;
  if (subresource === 'eviction') {
    const isOwn = cachedPod(request, name).spec.nodeName === node;
    return isOwn ? undefined : `node ${node} can only evict pods with spec.nodeName set to itself`;
  }
  const [next, before] = [object && asPod(object), old && asPod(old)];
  if (operation === 'DELETE')
    return before?.spec.nodeName === node ? undefined : `${me} can only delete pods with spec.nodeName set to itself`;
  if (subresource === 'status') {
    if (before?.spec.nodeName !== node)
      return `${me} can only update pod status for pods with spec.nodeName set to itself`;
    if (!deepEqual(next?.metadata.labels ?? {}, before.metadata.labels ?? {}))
      return `${me} cannot update labels through pod status`;
    const hasSameClaims = deepEqual(next?.status?.resourceClaimStatuses, before.status?.resourceClaimStatuses);
    // The misspelling is upstream's.
    return hasSameClaims ? undefined : `${me} cannot update resource claim statues`;
  }
  if (subresource !== '')
    return `unexpected pod subresource ${quote(subresource)}, only 'status' and 'eviction' are allowed`;
  if (operation !== 'CREATE' || next === undefined)
    return `unexpected operation ${quote(operation)}, ${me} can only create and delete mirror pods`;
  return mirrorProblem(server, next, node);
}

function mirrorProblem(server: Server, pod: Pod, node: string): string | undefined {
  const me = `node ${quote(node)}`;
  const { ownerReferences = [] } = pod.metadata;
  const [owner] = ownerReferences;
  if (!isMirrorPod(pod))
    return `pod does not have ${quote('kubernetes.io/config.mirror')} annotation, ${me} can only create mirror pods`;
  if (pod.spec?.nodeName !== node) return `${me} can only create pods with spec.nodeName set to itself`;
  if (ownerReferences.length > 1) return `${me} can only create pods with a single owner reference set to itself`;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return `${me} can only create pods with an owner reference set to itself`;
  if (owner.controller !== true) return `${me} can only create pods with a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion === true) return `${me} must not set blockOwnerDeletion on an owner reference`;
  const { uid } = server.storage(NODE).cache.get(keyOf(NODE, '', node))?.metadata ?? {};
  if (uid === undefined) throw notFound({ group: '', plural: 'node' }, node);
  if (owner.uid !== uid) return `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
  const resource = referencedResource(pod);
  return resource && `${me} can not create pods that reference ${resource}`;
}

function referencedResource(pod: Pod): string | undefined {
  const { serviceAccountName = '', resourceClaims = [], volumes = [] } = pod.spec;
  if (serviceAccountName !== '') return 'serviceaccounts';
  for (const resource of ['secrets', 'configmaps'] as const) if (namesIn(pod, resource).length > 0) return resource;
  if (resourceClaims.length > 0) return 'resourceclaims';
  return volumes.flatMap((volume) => resourceOfVolume(volume) ?? [])[0];
}

function resourceOfVolume({ csi, persistentVolumeClaim, ephemeral, projected }: Volume): string | undefined {
  if (csi) return 'csidrivers (via CSI volumes)';
  if (persistentVolumeClaim) return 'persistentvolumeclaims';
  if (ephemeral) return 'persistentvolumeclaims (via ephemeral volumes)';
  const hasToken = projected?.sources?.some(({ serviceAccountToken }) => serviceAccountToken);
  return hasToken ? 'serviceaccounts (via projected volumes)' : undefined;
}
