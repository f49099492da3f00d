// Attaches each disk to the Node of its Pod, so that losing the Node delays the disk's move as it would in the real cluster.
import { isPodReady } from '../../api/pods.ts';
import { Cloud } from '../../api/protocols/cloud.ts';
import { claimsOfPod, uniqueVolumeName } from '../../api/storage.ts';
import type { KubeObject, Node, PersistentVolume } from '../../api/types.gen.ts';
import { ATTACHER_FINALIZER } from '../../addons/csi-controller/attacher.ts';
import { attachmentOf } from '../../control-plane/kube-controller-manager/controllers/persistent-volume/attachments.ts';
import { groupBy } from '../../lib/group-by.ts';
import { isKind, ofKind } from './of-kind.ts';

interface Use {
  readonly volume: PersistentVolume;
  readonly node: string;
}

export function withAttachments(objects: readonly KubeObject[]): KubeObject[] {
  const uses = usesOf(objects);
  const byNode = groupBy(uses, ({ node }) => node);
  const attachments = uses.map(({ volume, node }) => {
    const attachment = attachmentOf(volume, node);
    const metadata = { ...attachment.metadata, finalizers: [ATTACHER_FINALIZER] };
    return { ...attachment, metadata, status: { attached: true } };
  });
  const reported = objects.map((object) =>
    isKind(object, 'Node') ? withVolumes(object, byNode.get(object.metadata.name) ?? []) : object,
  );
  return [...reported, ...attachments];
}

/** The reader has turned every disk into one of our cloud's, whichever driver it had. Other volumes need no attachment. */
function usesOf(objects: readonly KubeObject[]): Use[] {
  const nodesByClaim = new Map<string, string>();
  for (const pod of ofKind(objects, 'Pod')) {
    const { nodeName } = pod.spec;
    if (nodeName === undefined) continue;
    for (const name of claimsOfPod(pod)) {
      const claim = `${pod.metadata.namespace}/${name}`;
      // If two Pods want the same disk, the one that waits for it isn't Ready.
      if (isPodReady(pod) || !nodesByClaim.has(claim)) nodesByClaim.set(claim, nodeName);
    }
  }
  return ofKind(objects, 'PersistentVolume').flatMap((volume) => {
    const { claimRef, csi } = volume.spec;
    const node = nodesByClaim.get(`${claimRef?.namespace}/${claimRef?.name}`);
    return node === undefined || csi?.driver !== Cloud.driver ? [] : { volume, node };
  });
}

function withVolumes(node: Node, uses: readonly Use[]): Node {
  if (uses.length === 0) return node;
  const volumesInUse = uses.map(({ volume }) => uniqueVolumeName(volume)).sort();
  const volumesAttached = volumesInUse.map((name) => ({ name, devicePath: '' }));
  return { ...node, status: { ...node.status, volumesInUse, volumesAttached } };
}
