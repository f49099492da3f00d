// Makes disks larger. The kubelet enlarges their file systems. Models external-resizer.
import { Cloud } from '../../api/protocols/cloud.ts';
import { compareQuantities } from '../../api/quantity.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/types.gen.ts';
import { requestedSize, sizeOf } from '../../api/volume-binding.ts';
import { NOTHING, updateStatus, type Write } from '../../client/controller/controller.ts';
import { event } from '../../client/controller/pod-control.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { PersistentVolumeClaims, PersistentVolumes } from '../../client/resources.ts';
import { formatTime } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';

const PENDING = 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.';

export const resizer = controller({
  name: 'csi-resizer',
  component: `external-resizer ${Cloud.driver}`,
  reconciles: PersistentVolumeClaims,
  reads: [PersistentVolumes],
  reconcile({ object: claim, cache, now }) {
    const volume = cache.get(PersistentVolumes, claim?.spec.volumeName ?? '');
    if (claim === undefined || volume?.spec.csi?.driver !== Cloud.driver || claim.status?.phase !== 'Bound')
      return NOTHING;
    const size = requestedSize(claim);
    const { allocatedResourceStatuses, capacity } = claim.status;
    const isOnNode = allocatedResourceStatuses?.['storage']?.startsWith('Node') === true;
    if (isOnNode || compareQuantities(size, capacity?.['storage'] ?? '0') <= 0) return NOTHING;
    const begin = updateStatus(PersistentVolumeClaims, marked(claim, 'ControllerResizeInProgress', size, now), {
      done: (stored) => [
        event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`),
        ...grow(volume, stored as PersistentVolumeClaim, size, now),
      ],
    });
    return { writes: [begin] };
  },
});

function grow(volume: PersistentVolume, claim: PersistentVolumeClaim, size: string, now: Micros): readonly Write[] {
  const end = volume.spec.volumeMode === 'Block' ? finish(claim, size) : leaveToNode(claim, size, now);
  if (sizeOf(volume) === size) return [end];
  const object = { ...volume, spec: { ...volume.spec, capacity: { ...volume.spec.capacity, storage: size } } };
  return [{ do: 'update', resource: PersistentVolumes, object, done: () => [end] }];
}

/** A raw block volume has no file system. */
function finish(claim: PersistentVolumeClaim, size: string): Write {
  const { conditions: _, allocatedResourceStatuses: __, ...status } = claim.status ?? {};
  const grown = { ...claim, status: { ...status, capacity: { ...status.capacity, storage: size } } };
  return updateStatus(PersistentVolumeClaims, grown, {
    done: () => [event(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded')],
  });
}

function leaveToNode(claim: PersistentVolumeClaim, size: string, now: Micros): Write {
  const message = 'Require file system resize of volume on node';
  return updateStatus(PersistentVolumeClaims, marked(claim, 'NodeResizePending', size, now), {
    done: () => [event(claim, 'Normal', 'FileSystemResizeRequired', message)],
  });
}

function marked(claim: PersistentVolumeClaim, state: string, storage: string, now: Micros): PersistentVolumeClaim {
  const { conditions = [] } = claim.status ?? {};
  const isPending = state === 'NodeResizePending';
  const type = isPending ? 'FileSystemResizePending' : 'Resizing';
  const condition = {
    type,
    status: 'True',
    lastTransitionTime: formatTime(now),
    ...(isPending && { message: PENDING }),
  };
  return {
    ...claim,
    status: {
      ...claim.status,
      allocatedResources: { storage },
      allocatedResourceStatuses: { storage: state },
      conditions: [...conditions.filter((one) => one.type !== type), condition],
    },
  };
}
