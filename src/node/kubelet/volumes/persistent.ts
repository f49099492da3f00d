// Persistent volumes on the node. Each type of volume is one entry of a table.
import { Cloud } from '../../../api/protocols/cloud.ts';
import { claimNameOf, uniqueVolumeName } from '../../../api/storage.ts';
import type { PersistentVolume, Pod, Volume } from '../../../api/types.gen.ts';
import type { Kubelet } from '../context.ts';
import { compareStrings } from '../../../lib/order.ts';
import { changeEntry, entriesOf, splitPath } from '../../../unix/attributes.ts';
import { diskFolder } from '../../../unix/block-devices.ts';
import { allContainers, uidOf } from '../format.ts';
import { ClaimError, volumeOfClaim } from './claims.ts';
import { expandVolume, formatDisk } from './expand.ts';
import { checkHostPath } from './host-path.ts';
import { applyFsGroup } from './ownership.ts';
import { mountNfs, unmountNfs } from './nfs.ts';
import { podDirectory, VolumeError } from './plugin.ts';

/** The controller manager has not attached the disk yet. */
export class NotAttached extends Error {}

/** Returns the path of the volume's files. Throws VolumeError. */
type Find = (kubelet: Kubelet, pod: Pod, volume: PersistentVolume) => Promise<string>;

const FINDERS: readonly (readonly [source: keyof PersistentVolume['spec'], find: Find])[] = [
  ['hostPath', findHostPath],
  ['local', findLocal],
  ['csi', findDisk],
  ['nfs', findExport],
];

/** Mounts the volume behind a claim once. Throws ClaimError or VolumeError. */
export async function mountClaim(kubelet: Kubelet, pod: Pod, volume: Volume): Promise<void> {
  const key = keyOf(pod, volume);
  const mounted = kubelet.persistent.get(key);
  if (mounted?.path !== undefined) {
    if (mounted.disk !== undefined && mounted.isDevice !== true) await expandVolume(kubelet, pod, volume, mounted.path);
    return;
  }
  const found = await volumeOfClaim(kubelet, pod, volume);
  const { name } = found.metadata;
  const isDevice = found.spec.volumeMode === 'Block';
  checkMode(pod, volume, isDevice);
  const find = FINDERS.find(([source]) => found.spec[source] !== undefined)?.[1];
  if (find === undefined) throw new VolumeError('no volume plugin matched', name);
  const disk = uniqueVolumeName(found);
  const mount = disk === '' ? { name } : { name, disk };
  // The node's status must name the disk before it is mounted.
  kubelet.persistent.set(key, mount);
  const path = await find(kubelet, pod, found);
  if (!isDevice && takesFsGroup(kubelet, volume, found, path)) applyFsGroup(kubelet.env.disk, pod, path);
  if (disk !== '' && !isDevice) await expandVolume(kubelet, pod, volume, path);
  kubelet.persistent.set(key, isDevice ? { ...mount, isDevice, path: deviceIn(kubelet, path) } : { ...mount, path });
}

/** hostPath and NFS volumes keep their owners. */
function takesFsGroup({ persistent }: Kubelet, volume: Volume, { spec }: PersistentVolume, path: string): boolean {
  if (volume.persistentVolumeClaim?.readOnly === true) return false;
  // The first Pod that mounts a local volume decides its group.
  if (spec.local !== undefined) return ![...persistent.values()].some((mount) => mount.path === path);
  // The driver has the default fsGroupPolicy, ReadWriteOnceWithFSType.
  return spec.csi !== undefined && (spec.accessModes ?? []).some((mode) => mode.startsWith('ReadWriteOnce'));
}

/** Throws ClaimError. */
function checkMode(pod: Pod, { name }: Volume, isDevice: boolean): void {
  const [mode, uses] = isDevice ? (['Block', 'volumeMounts'] as const) : (['Filesystem', 'volumeDevices'] as const);
  if (allContainers(pod).some((container) => container[uses]?.some((use) => use.name === name)))
    throw new ClaimError(`volume ${name} has volumeMode ${mode}, but is specified in ${uses}`);
}

/** The group `disk`. */
const DISK_GROUP = 6;

/** A raw block volume is one file. */
function deviceIn({ env: { disk } }: Kubelet, folder: string): string {
  const path = `${folder}/device`;
  if (disk.read(path) !== undefined) return path;
  disk.write(path, '');
  changeEntry(disk, folder, 'device', { mode: 0o660, gid: DISK_GROUP, device: 'block' });
  return path;
}

export function isUnattached({ persistent }: Kubelet, pod: Pod, volume: Volume): boolean {
  const mount = persistent.get(keyOf(pod, volume));
  return mount?.disk !== undefined && mount.path === undefined;
}

/** Path of the files behind a claim. Undefined: the volume has another type. */
export function claimedPath(kubelet: Kubelet, pod: Pod, volume: Volume): string | undefined {
  return claimNameOf(pod, volume) === undefined ? undefined : kubelet.persistent.get(keyOf(pod, volume))?.path;
}

/** The pod has ended. Its disks may go to another machine when all data are on them. */
export async function unmountClaims(kubelet: Kubelet, uid: string): Promise<void> {
  for (const [key, { path, disk, isDevice = false }] of [...kubelet.persistent]) {
    if (!key.startsWith(`${uid}/`)) continue;
    if (path !== undefined) await unmountNfs(kubelet, path);
    if (disk !== undefined && path !== undefined) {
      const done = kubelet.env.deferred<undefined>();
      kubelet.env.disk.fsync(() => done.resolve(undefined), isDevice ? `${splitPath(path)[0]}/` : `${path}/`);
      await done.promise;
    }
    kubelet.persistent.delete(key);
  }
}

/** The disks that this node's pods use or need. Undefined: none. */
export function volumesInUse({ persistent }: Kubelet): readonly string[] | undefined {
  const disks = new Set([...persistent.values()].flatMap(({ disk }) => disk ?? []));
  return disks.size === 0 ? undefined : [...disks].sort(compareStrings);
}

export function keyOf(pod: Pod, volume: Volume): string {
  return `${uidOf(pod)}/${volume.name}`;
}

async function findHostPath({ env }: Kubelet, _pod: Pod, { metadata, spec }: PersistentVolume): Promise<string> {
  const path = trimmed(spec.hostPath?.path);
  const problem = checkHostPath(env.disk, spec.hostPath?.type ?? '', path);
  if (problem !== undefined) throw new VolumeError(problem, metadata.name);
  return path;
}

/** Models pkg/volume/local. An administrator prepares the directory. */
async function findLocal({ env }: Kubelet, _pod: Pod, { metadata, spec }: PersistentVolume): Promise<string> {
  const path = trimmed(spec.local?.path);
  if (env.disk.list(`${path}/`).length > 0) return path;
  throw new VolumeError(`path ${JSON.stringify(path)} does not exist`, metadata.name, 'NewMounter initialization');
}

/** Models the kubelet's part of pkg/volume/csi. */
async function findDisk({ env, node, config }: Kubelet, _pod: Pod, volume: PersistentVolume): Promise<string> {
  const { csi } = volume.spec;
  const name = uniqueVolumeName(volume);
  if (csi?.driver !== Cloud.driver)
    throw new VolumeError(
      `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name ${csi?.driver ?? ''} not found in the list of registered CSI drivers`,
      volume.metadata.name,
      'MountDevice',
    );
  const { volumesAttached = [], volumesInUse: reported = [] } = node.get(config.nodeName)?.status ?? {};
  if (!reported.includes(name) || !volumesAttached.some((one) => one.name === name)) throw new NotAttached();
  const done = env.deferred<undefined>();
  env.disk.refresh(() => done.resolve(undefined));
  await done.promise;
  const path = diskFolder(csi.driver, csi.volumeHandle).slice(0, -1);
  if (entriesOf(env.disk, path)['.'] === undefined) throw new NotAttached();
  if (volume.spec.volumeMode === 'Block') return path;
  formatDisk(env.disk, path, volume);
  return path;
}

async function findExport(kubelet: Kubelet, pod: Pod, { metadata, spec }: PersistentVolume): Promise<string> {
  const path = `${podDirectory(uidOf(pod))}/volumes/kubernetes.io~nfs/${metadata.name}`;
  if (spec.nfs !== undefined) await mountNfs(kubelet, spec.nfs, path, metadata.name);
  return path;
}

function trimmed(path = ''): string {
  return path.replace(/\/+$/, '') || '/';
}
