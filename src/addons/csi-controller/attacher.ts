// Connects disks to machines as VolumeAttachments demand. Models external-attacher.
import { Cloud } from '../../api/protocols/cloud.ts';
import type { VolumeAttachment } from '../../api/types.gen.ts';
import { NOTHING, updateStatus, type ControllerProgram, type Write } from '../../client/controller/controller.ts';
import { isGone } from '../../client/controller/refusals.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { PersistentVolumes, VolumeAttachments } from '../../client/resources.ts';
import { CloudError, type CloudClient } from '../../client/cloud-client.ts';
import { formatTime } from '../../lib/time.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

/** The attachment stays until the disk is detached. */
export const ATTACHER_FINALIZER = `external-attacher/${Cloud.driver.replace(/[^a-zA-Z0-9-]/g, '-')}`;
const RETRY = SECOND;

export function attacher(cloud: CloudClient): ControllerProgram {
  return controller({
    name: 'csi-attacher',
    reconciles: VolumeAttachments,
    reads: [PersistentVolumes],
    reconcile({ object: attachment, cache, now }) {
      if (attachment === undefined || attachment.spec.attacher !== Cloud.driver) return NOTHING;
      const { nodeName, source } = attachment.spec;
      const volume = cache.get(PersistentVolumes, source.persistentVolumeName ?? '');
      const handle = volume?.spec.csi?.volumeHandle ?? source.persistentVolumeName ?? '';
      const { deletionTimestamp, finalizers = [] } = attachment.metadata;
      if (deletionTimestamp !== undefined) {
        if (!finalizers.includes(ATTACHER_FINALIZER)) return NOTHING;
        const left = finalizers.filter((one) => one !== ATTACHER_FINALIZER);
        const object = { ...attachment, metadata: { ...attachment.metadata, finalizers: left } };
        const end: Write = { do: 'update', resource: VolumeAttachments, object, accepts: isGone };
        return { writes: [{ do: 'call', call: () => detach(cloud, handle, nodeName) }, end] };
      }
      if (attachment.status?.attached === true) return NOTHING;
      return {
        writes: protect(attachment, finalizers, (kept) => [
          { do: 'call', call: () => attach(cloud, kept, handle, now) },
        ]),
        again: RETRY,
      };
    },
  });
}

async function detach(cloud: CloudClient, handle: string, machine: string): Promise<readonly Write[]> {
  await cloud.send('POST', `disks/${handle}/detach`, { machine });
  return [];
}

/** Reports the result in the attachment's status. */
async function attach(
  cloud: CloudClient,
  attachment: VolumeAttachment,
  handle: string,
  now: Micros,
): Promise<readonly Write[]> {
  try {
    await cloud.send('POST', `disks/${handle}/attach`, { machine: attachment.spec.nodeName });
    return [updateStatus(VolumeAttachments, { ...attachment, status: { attached: true } })];
  } catch (error) {
    if (!(error instanceof CloudError)) throw error;
    const message = `rpc error: code = ${CODES[error.status] ?? 'Internal'} desc = ${error.message}`;
    if (attachment.status?.attachError?.message === message) return [];
    const attachError = { message, time: formatTime(now) };
    return [updateStatus(VolumeAttachments, { ...attachment, status: { attached: false, attachError } })];
  }
}

/** gRPC's codes for the answers of the cloud. */
const CODES: Readonly<Record<number, string>> = {
  409: 'FailedPrecondition',
  429: 'ResourceExhausted',
  503: 'Unavailable',
};

function protect(
  attachment: VolumeAttachment,
  finalizers: readonly string[],
  next: (kept: VolumeAttachment) => readonly Write[],
): readonly Write[] {
  if (finalizers.includes(ATTACHER_FINALIZER)) return next(attachment);
  const object = {
    ...attachment,
    metadata: { ...attachment.metadata, finalizers: [...finalizers, ATTACHER_FINALIZER] },
  };
  const done = (stored: unknown): readonly Write[] => next(stored as VolumeAttachment);
  return [{ do: 'update', resource: VolumeAttachments, object, done }];
}
