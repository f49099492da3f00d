// File systems of disks. Models the part of the CSI drivers that runs on nodes, and pkg/volume/util/operationexecutor/node_expander.go.
import { quantityValue } from '../../../api/quantity.ts';
import { claimNameOf } from '../../../api/storage.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '../../../api/types.gen.ts';
import { sizeOf } from '../../../api/volume-binding.ts';
import { PersistentVolumeClaims, PersistentVolumes } from '../../../client/resources.ts';
import type { Disk } from '../../../sim/env.ts';
import { changeEntry, DIRECTORY_MARK, entriesOf } from '../../../unix/attributes.ts';
import type { Kubelet } from '../context.ts';
import { isApiFailure, podRef } from '../format.ts';

/** Gives an empty disk a file system of its size. */
export function formatDisk(disk: Disk, path: string, volume: PersistentVolume): void {
  if (entriesOf(disk, path)['.']?.ext4 !== undefined) return;
  changeEntry(disk, path, '.', { ext4: quantityValue(sizeOf(volume)) });
  disk.write(`${path}/lost+found/${DIRECTORY_MARK}`, '');
}

/** Lets the file system fill a disk that has grown. The pod's next sync tries again if the API does not answer. */
export async function expandVolume(kubelet: Kubelet, pod: Pod, volume: Volume, path: string): Promise<void> {
  const { client, config, env, recorder } = kubelet;
  const { namespace = 'default' } = pod.metadata;
  try {
    const claim = await client.get(PersistentVolumeClaims, claimNameOf(pod, volume) ?? '', namespace);
    if (!isPending(claim)) return;
    const grown = await client.get(PersistentVolumes, claim.spec.volumeName ?? '');
    changeEntry(env.disk, path, '.', { ext4: quantityValue(sizeOf(grown)) });
    const message = `MountVolume.NodeExpandVolume succeeded for volume "${grown.metadata.name}" ${config.nodeName}`;
    for (const object of [podRef(pod), claim]) recorder.event(object, 'Normal', 'FileSystemResizeSuccessful', message);
    await client.update(PersistentVolumeClaims, finished(claim, sizeOf(grown)), { subresource: 'status' });
  } catch (error) {
    if (!isApiFailure(error)) throw error;
  }
}

function isPending({ status }: PersistentVolumeClaim): boolean {
  return /^NodeResize(Pending|InProgress)$/.test(status?.allocatedResourceStatuses?.['storage'] ?? '');
}

const RESIZE_CONDITIONS = ['ControllerResizeError', 'FileSystemResizePending', 'NodeResizeError', 'Resizing'];

/** The claim after its volume has grown. Models MarkFSResizeFinished. */
function finished(claim: PersistentVolumeClaim, storage: string): PersistentVolumeClaim {
  const { allocatedResourceStatuses: _, conditions = [], ...status } = claim.status ?? {};
  const others = conditions.filter(({ type }) => !RESIZE_CONDITIONS.includes(type));
  return {
    ...claim,
    status: {
      ...status,
      ...(others.length === 0 ? {} : { conditions: others }),
      capacity: { ...status.capacity, storage },
    },
  };
}
