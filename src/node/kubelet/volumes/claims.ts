// Finds the persistent volume behind a claim. Models createVolumeSpec of pkg/kubelet/volumemanager/populator.
import { controllerOf } from '../../../api/owner-references.ts';
import { claimNameOf } from '../../../api/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '../../../api/types.gen.ts';
import { PersistentVolumeClaims, PersistentVolumes } from '../../../client/resources.ts';
import type { NodeAgent } from '../context.ts';
import { isApiFailure, messageOf, uidOf } from '../format.ts';

/** The claim or its volume is not ready, so the kubelet cannot even try to mount it. */
export class ClaimError extends Error {
  override readonly name = 'ClaimError';
}

/** Throws ClaimError. */
export async function volumeOfClaim(kubelet: NodeAgent, pod: Pod, volume: Volume): Promise<PersistentVolume> {
  const name = claimNameOf(pod, volume) ?? '';
  const { namespace = 'default' } = pod.metadata;
  const fail = (reason: string): ClaimError => new ClaimError(`error processing PVC ${namespace}/${name}: ${reason}`);
  const claim = await read(
    () => kubelet.client.get(PersistentVolumeClaims, name, namespace),
    (reason) => fail(`failed to fetch PVC from API server: ${reason}`),
  );
  const problem = problemOf(claim);
  if (problem !== undefined) throw fail(problem);
  if (volume.ephemeral !== undefined && controllerOf(claim)?.uid !== uidOf(pod))
    throw new ClaimError(
      `PVC ${namespace}/${name} was not created for pod ${namespace}/${pod.metadata.name} (pod is not owner)`,
    );
  const volumeName = claim.spec.volumeName ?? '';
  const found = await read(
    () => kubelet.client.get(PersistentVolumes, volumeName),
    (reason) => fail(`failed to fetch PV ${volumeName} from API server: ${reason}`),
  );
  const { claimRef } = found.spec;
  if (claimRef?.uid === claim.metadata.uid) return found;
  throw fail(
    claimRef === undefined
      ? `found PV object ${volumeName} but it has a nil pv.Spec.ClaimRef indicating it is not yet bound to the claim`
      : `found PV object ${volumeName} but its pv.Spec.ClaimRef.UID ${claimRef.uid ?? ''} does not point to claim.UID ${claim.metadata.uid ?? ''}`,
  );
}

async function read<T>(get: () => Promise<T>, fail: (reason: string) => ClaimError): Promise<T> {
  try {
    return await get();
  } catch (error) {
    if (!isApiFailure(error)) throw error;
    throw fail(messageOf(error));
  }
}

function problemOf({ metadata, spec, status }: PersistentVolumeClaim): string | undefined {
  const isProtected = metadata.finalizers?.includes('kubernetes.io/pvc-protection') === true;
  if (metadata.deletionTimestamp !== undefined && !isProtected) return 'PVC is being deleted';
  if (status?.phase !== 'Bound') return 'PVC is not bound';
  return (spec.volumeName ?? '') === '' ? 'PVC has empty pvc.Spec.VolumeName' : undefined;
}
