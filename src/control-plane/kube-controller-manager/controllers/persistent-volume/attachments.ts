import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { conditionOf } from '../../../../api/conditions.ts';
import { isPodTerminal } from '../../../../api/pods.ts';
import { claimsOfPod, uniqueVolumeName } from '../../../../api/storage.ts';
import type { KubeObject, Node, PersistentVolume, Pod, VolumeAttachment } from '../../../../api/types.gen.ts';
import type { Cache } from '../../../../client/controller/cache.ts';
import { updateStatus, type Plan, type Request, type Write } from '../../../../client/controller/controller.ts';
import { event } from '../../../../client/controller/pod-control.ts';
import { isGone, isTaken } from '../../../../client/controller/refusals.ts';
import { CSIDrivers, Nodes, PersistentVolumes, Pods, VolumeAttachments } from '../../../../client/resources.ts';
import { MINUTE, type Micros } from '../../../../sim/env.ts';

/** A disk leaves a machine that does not answer after this time: `--attach-detach-reconcile…` maxWaitForUnmountDuration. */
const UNMOUNT_TIMEOUT: Micros = 6 * MINUTE;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

interface Memory {
  /** Machines that should lose the disk, and since when. */
  readonly leaving: ReadonlyMap<string, Micros>;
  /** What pods have been told, so that each event comes once. */
  readonly told: ReadonlySet<string>;
}

interface Disk {
  readonly volume: PersistentVolume;
  /** Its name in the statuses of nodes. */
  readonly name: string;
  readonly users: readonly Pod[];
  readonly attachments: readonly VolumeAttachment[];
  readonly cache: Cache;
  readonly told: Set<string>;
}

export function reconcileAttachments({
  key,
  cache,
  memory,
  uptime,
}: Pick<Request<KubeObject, Memory>, 'key' | 'cache' | 'memory' | 'uptime'>): Plan<Memory> {
  const volume = cache.get(PersistentVolumes, key);
  const attachments = cache.list(VolumeAttachments).filter(({ spec }) => spec.source.persistentVolumeName === key);
  if (volume === undefined || !isAttachable(volume, cache)) return { writes: [] };
  const told = new Set(memory?.told);
  const disk: Disk = {
    volume,
    name: uniqueVolumeName(volume),
    users: usersOf(volume, cache),
    attachments,
    cache,
    told,
  };
  const wanted = [...new Set(disk.users.map(({ spec }) => spec.nodeName ?? ''))];
  const leaving = new Map<string, Micros>();
  const writes: Write[] = [];
  for (const attachment of attachments) {
    const { nodeName } = attachment.spec;
    if (wanted.includes(nodeName) || attachment.metadata.deletionTimestamp !== undefined) continue;
    const since = memory?.leaving.get(nodeName) ?? uptime;
    leaving.set(nodeName, since);
    if (canDetach(disk, cache.get(Nodes, nodeName), uptime - since)) writes.push(...detach(disk, attachment));
  }
  for (const node of wanted) writes.push(...attach(disk, node));
  const next = Math.min(...[...leaving.values()].map((since) => since + UNMOUNT_TIMEOUT - uptime));
  return { writes, memory: { leaving, told }, ...(next > 0 && next < Infinity ? { again: next } : {}) };
}

function isAttachable({ spec }: PersistentVolume, cache: Cache): boolean {
  return spec.csi !== undefined && cache.get(CSIDrivers, spec.csi.driver)?.spec.attachRequired !== false;
}

function usersOf({ spec: { claimRef } }: PersistentVolume, cache: Cache): readonly Pod[] {
  if (claimRef === undefined) return [];
  return cache.list(Pods, claimRef.namespace).filter((pod) => {
    const isPlaced = (pod.spec.nodeName ?? '') !== '' && !hasStopped(pod);
    return isPlaced && claimsOfPod(pod).includes(claimRef.name ?? '');
  });
}

/** Models IsPodTerminated. */
function hasStopped(pod: Pod): boolean {
  const isRunning = (pod.status?.containerStatuses ?? []).some(({ state }) => state?.running !== undefined);
  return isPodTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !isRunning);
}

/** The kubelet must have unmounted the disk. A machine that is down cannot do this. */
function canDetach({ name }: Disk, node: Node | undefined, waited: Micros): boolean {
  if (node?.status?.volumesInUse?.includes(name) !== true) return true;
  const isHealthy = conditionOf(node.status.conditions, 'Ready')?.status === 'True';
  const isOutOfService = (node.spec.taints ?? []).some(({ key }) => key === OUT_OF_SERVICE);
  return isOutOfService || (!isHealthy && waited >= UNMOUNT_TIMEOUT);
}

/** The kubelet learns first that it must not mount the disk again. */
function detach(disk: Disk, { metadata, spec }: VolumeAttachment): readonly Write[] {
  const node = disk.cache.get(Nodes, spec.nodeName);
  const deletion: Write = { do: 'delete', resource: VolumeAttachments, name: metadata.name, accepts: isGone };
  return [...(node === undefined ? [] : reportAttached(disk, node, false)), deletion];
}

function attach(disk: Disk, nodeName: string): readonly Write[] {
  const { volume, attachments, users, cache } = disk;
  const node = cache.get(Nodes, nodeName);
  if (node === undefined) return [];
  const pods = users.filter(({ spec }) => spec.nodeName === nodeName);
  const own = attachments.find(({ spec }) => spec.nodeName === nodeName);
  const title = `volume ${JSON.stringify(volume.metadata.name)}`;
  if (own?.metadata.deletionTimestamp !== undefined) return [];
  if (own?.status?.attached === true) {
    const report = reportAttached(disk, node, true);
    const message = `AttachVolume.Attach succeeded for ${title} `;
    return report.length === 0
      ? []
      : [...report, ...pods.map((pod) => event(pod, 'Normal', 'SuccessfulAttachVolume', message))];
  }
  if (own !== undefined) {
    const problem = own.status?.attachError?.message;
    return problem === undefined ? [] : warn(disk, pods, `AttachVolume.Attach failed for ${title} : ${problem}`);
  }
  if (attachments.length > 0 && isExclusive(volume)) {
    const blockers = users.filter(({ spec }) => attachments.some((other) => other.spec.nodeName === spec.nodeName));
    const reason =
      blockers.length === 0
        ? "Volume is already exclusively attached to one node and can't be attached to another"
        : `Volume is already used by pod(s) ${blockers.map(({ metadata }) => metadata.name).join(', ')}`;
    return warn(disk, pods, `Multi-Attach error for ${title} ${reason}`);
  }
  return [{ do: 'create', resource: VolumeAttachments, object: attachmentOf(volume, nodeName), accepts: isTaken }];
}

export function attachmentOf(volume: PersistentVolume, nodeName: string): VolumeAttachment {
  const { driver = '', volumeHandle = '' } = volume.spec.csi ?? {};
  const id = bytesToHex(sha256(utf8ToBytes(volumeHandle + driver + nodeName)));
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: `csi-${id}` },
    spec: { attacher: driver, nodeName, source: { persistentVolumeName: volume.metadata.name } },
  };
}

/** Models isMultiAttachForbidden. */
function isExclusive({ spec: { accessModes = [] } }: PersistentVolume): boolean {
  return accessModes.length > 0 && !accessModes.includes('ReadWriteMany') && !accessModes.includes('ReadOnlyMany');
}

function warn({ told }: Disk, pods: readonly Pod[], message: string): readonly Write[] {
  return pods.flatMap((pod) => {
    const note = `${pod.metadata.uid ?? ''} ${message}`;
    if (told.has(note)) return [];
    told.add(note);
    return [event(pod, 'Warning', 'FailedAttachVolume', message)];
  });
}

/** Adds the disk to the node's status or removes it. The stored version prevents lost updates. */
function reportAttached({ name }: Disk, node: Node, isAttached: boolean): readonly Write[] {
  const { volumesAttached = [], ...status } = node.status ?? {};
  const others = volumesAttached.filter((one) => one.name !== name);
  if (isAttached === others.length < volumesAttached.length) return [];
  const now = isAttached ? [...others, { name, devicePath: '' }] : others;
  const object = { ...node, status: { ...status, ...(now.length === 0 ? {} : { volumesAttached: now }) } };
  return [updateStatus(Nodes, object)];
}
