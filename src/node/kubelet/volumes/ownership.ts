import type { Pod } from '../../../api/types.gen.ts';
import type { Disk } from '../../../sim/env.ts';
import { DIRECTORY_MARK, entriesOf, splitPath, writeEntries, type Attributes } from '../../../unix/attributes.ts';
import { findMounted } from '../../../unix/mounted.ts';
import { allContainers } from '../format.ts';

/** New files in a directory with this bit get its group. */
export const SET_GROUP_ID = 0o2000;
const STICKY = 0o1000;
/** The mode bits that fsGroup adds. */
const FILE_MASK = 0o660;
const DIRECTORY_MASK = 0o770 | SET_GROUP_ID;

/** The group that owns the pod's volumes. */
export function fsGroupOf({ spec }: Pod): number | undefined {
  const group = spec.securityContext?.fsGroup;
  return group === undefined ? undefined : Number(group);
}

/** Attributes of a volume's own directory. A tmpfs starts with the sticky bit. `tmpfs`: its size in bytes. */
export function volumeRoot(pod: Pod, tmpfs?: number): Attributes {
  const gid = fsGroupOf(pod);
  return {
    mode: 0o777 | (gid === undefined ? 0 : SET_GROUP_ID) | (tmpfs === undefined ? 0 : STICKY),
    ...(gid === undefined ? {} : { gid }),
    ...(tmpfs === undefined ? {} : { tmpfs }),
  };
}

/** Gives every file of a volume to the Pod's fsGroup. Models pkg/volume/volume_linux.go. */
export function applyFsGroup(disk: Disk, pod: Pod, root: string): void {
  const gid = fsGroupOf(pod);
  if (gid === undefined) return;
  const top = entriesOf(disk, root)['.'] ?? {};
  const rootMatches = (top.gid ?? 0) === gid && ((top.mode ?? 0) & DIRECTORY_MASK) === DIRECTORY_MASK;
  if (rootMatches && pod.spec.securityContext?.fsGroupChangePolicy === 'OnRootMismatch') return;
  const where = findMounted(disk, root)?.type === 'tmpfs' ? 'memory' : undefined;
  for (const [directory, files] of filesByDirectory(disk, root)) {
    const entries = { ...entriesOf(disk, directory) };
    entries['.'] = { ...entries['.'], gid, mode: (entries['.']?.mode ?? 0o755) | DIRECTORY_MASK };
    for (const name of files)
      entries[name] = { ...entries[name], gid, mode: (entries[name]?.mode ?? 0o644) | FILE_MASK };
    writeEntries(disk, directory, entries, where);
  }
}

function filesByDirectory(disk: Disk, root: string): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>([[root, []]]);
  for (const path of disk.list(`${root}/`)) {
    const [directory, name] = splitPath(path);
    for (let above = directory; !found.has(above); above = splitPath(above)[0]) found.set(above, []);
    if (name !== DIRECTORY_MARK) found.get(directory)?.push(name);
  }
  return found;
}

/** The user of all containers, if they have the same one. Models FsUserFrom. */
export function fsUserOf(pod: Pod): number | undefined {
  const users = new Set(
    allContainers(pod).map(({ securityContext }) => securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser),
  );
  const [user] = users;
  return users.size !== 1 || user === undefined ? undefined : Number(user);
}
