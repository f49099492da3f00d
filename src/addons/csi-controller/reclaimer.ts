// Deletes the disks of released volumes. Models the volume part of external-provisioner.
import { Cloud } from '../../api/protocols/cloud.ts';
import type { PersistentVolume } from '../../api/types.gen.ts';
import { PROVISIONED_BY } from '../../api/volume-binding.ts';
import type { CloudClient } from '../../client/cloud-client.ts';
import { NOTHING, type ControllerProgram, type Write } from '../../client/controller/controller.ts';
import { isGone } from '../../client/controller/refusals.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { PersistentVolumes, VolumeAttachments } from '../../client/resources.ts';
import { SECOND } from '../../sim/env.ts';
import { PROVISIONER_FINALIZER } from './provisioner.ts';

/** A disk in use must be detached first. */
const RETRY = 5 * SECOND;

export function reclaimer(cloud: CloudClient): ControllerProgram {
  return controller({
    name: 'csi-reclaimer',
    reconciles: PersistentVolumes,
    reads: [VolumeAttachments],
    reconcile({ object: volume, cache }) {
      if (volume === undefined || !isReleased(volume)) return NOTHING;
      const { name } = volume.metadata;
      const isAttached = cache.list(VolumeAttachments).some(({ spec }) => spec.source.persistentVolumeName === name);
      if (isAttached) return { writes: [], again: RETRY };
      const finalizers = (volume.metadata.finalizers ?? []).filter((one) => one !== PROVISIONER_FINALIZER);
      const object = { ...volume, metadata: { ...volume.metadata, finalizers } };
      const deletion: Write = { do: 'delete', resource: PersistentVolumes, name, accepts: isGone };
      const release: Write = {
        do: 'update',
        resource: PersistentVolumes,
        object,
        accepts: isGone,
        done: () => [deletion],
      };
      const { volumeHandle = '' } = volume.spec.csi ?? {};
      return { writes: [{ do: 'call', call: () => deleteDisk(cloud, volumeHandle, release) }] };
    },
  });
}

async function deleteDisk(cloud: CloudClient, name: string, next: Write): Promise<readonly Write[]> {
  await cloud.send('DELETE', `disks/${name}`);
  return [next];
}

function isReleased({ metadata, spec, status }: PersistentVolume): boolean {
  const isOurs = metadata.annotations?.[PROVISIONED_BY] === Cloud.driver;
  const isKept = metadata.finalizers?.includes(PROVISIONER_FINALIZER) === true;
  return isOurs && isKept && spec.persistentVolumeReclaimPolicy === 'Delete' && status?.phase === 'Released';
}
