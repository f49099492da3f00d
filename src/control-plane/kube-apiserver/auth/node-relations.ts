// Finds whether an object belongs to a node or to one of its Pods. Models the graph of plugin/pkg/auth/authorizer/node.
import { claimNamesOf } from '../../../api/devices/claims.ts';
import type { Kind } from '../../../api/kind.ts';
import { PERSISTENT_VOLUME, POD, RESOURCE_SLICE, VOLUME_ATTACHMENT } from '../../../api/kinds/index.ts';
import { isMirrorPod } from '../../../api/pods.ts';
import { keyOf, prefixOf } from '../../../api/scheme.ts';
import { claimsOfPod } from '../../../api/storage.ts';
import type { PersistentVolume, Pod } from '../../../api/types.gen.ts';
import type { Attributes } from '../auth.ts';
import { asPod } from '../resources/pod.ts';
import { fieldMark, type WatchCache } from '../storage/watch-cache.ts';
import { namesIn } from './pod-references.ts';

export function isUsedByNode(
  cacheOf: (kind: Kind) => WatchCache,
  node: string,
  { resource, namespace, name }: Attributes,
): boolean {
  const find = (kind: Kind): unknown => cacheOf(kind).get(keyOf(kind, namespace, name));
  const isOnNode = (kind: Kind): boolean =>
    (find(kind) as { spec: { nodeName?: string } } | undefined)?.spec.nodeName === node;
  // A kubelet creates mirror Pods itself, so their references give it nothing.
  const isUsed = (wanted: string, namesOf: (pod: Pod) => readonly string[], from = namespace): boolean =>
    cacheOf(POD)
      .marked(fieldMark(node))
      .map(asPod)
      .some((pod) => pod.metadata.namespace === from && !isMirrorPod(pod) && namesOf(pod).includes(wanted));
  const isMounted = (volume: PersistentVolume | undefined): boolean => {
    const claim = volume?.spec?.claimRef;
    return claim !== undefined && isUsed(claim.name ?? '', claimsOfPod, claim.namespace ?? '');
  };
  const isVolumeSecret = (): boolean =>
    [...cacheOf(PERSISTENT_VOLUME).range(prefixOf(PERSISTENT_VOLUME, ''))]
      .map(([, volume]) => volume as PersistentVolume)
      .some((volume) => needsSecret(volume, namespace, name) && isMounted(volume));

  switch (resource) {
    case 'pods':
      return namespace !== '' && isOnNode(POD);
    case 'resourceslices':
      return isOnNode(RESOURCE_SLICE);
    case 'volumeattachments':
      return isOnNode(VOLUME_ATTACHMENT);
    case 'persistentvolumes':
      return isMounted(find(PERSISTENT_VOLUME) as PersistentVolume | undefined);
    case 'persistentvolumeclaims':
      return isUsed(name, claimsOfPod);
    case 'resourceclaims':
      return isUsed(name, claimNamesOf);
    case 'serviceaccounts':
      return isUsed(name, ({ spec }) => [spec.serviceAccountName ?? '']);
    case 'configmaps':
      return isUsed(name, (pod) => namesIn(pod, 'configmaps'));
    default:
      return isUsed(name, (pod) => namesIn(pod, 'secrets')) || isVolumeSecret();
  }
}

/** Whether a kubelet needs the Secret to mount the volume. The CSI controller's Secrets don't count. */
function needsSecret({ spec }: PersistentVolume, namespace: string, name: string): boolean {
  const { csi, iscsi, claimRef } = spec ?? {};
  return [csi?.nodeStageSecretRef, csi?.nodePublishSecretRef, csi?.nodeExpandSecretRef, iscsi?.secretRef].some(
    (secret) => secret?.name === name && (secret.namespace ?? claimRef?.namespace) === namespace,
  );
}
