import { memoize } from '../lib/memoize.ts';
import type { Disk, Env } from '../sim/env.ts';
import { FileError, FileSystem, resolvePath } from './file-system.ts';
import { Layers } from './layers.ts';
import type { ComponentFiles } from './mounts.ts';
import { fileFailureNotes } from './file-notes.ts';

/** The disk as a component's container sees it. The images of components have no files of their own. */
export function mountedDisk(env: Env, { rootfs = '', mounts = [], readOnlyRoot = false }: ComponentFiles): Disk {
  const { disk } = env;
  const noteFailure = fileFailureNotes(env);
  const files = new FileSystem(disk, rootfs, new Map(), mounts);
  const layers = new Layers(disk, rootfs, new Map(), files.mounts);
  // etcd appends to the same file for every write.
  const onHost = memoize((path) => layers.hostPath(resolvePath('/', path)) + (path.endsWith('/') ? '/' : ''));
  const isReadOnly = memoize((path) => layers.mountOf(resolvePath('/', path))?.readonly ?? readOnlyRoot);
  return {
    get full() {
      return disk.full;
    },
    space: () => disk.space(),
    isReadOnly,
    read(given) {
      const path = resolvePath('/', given);
      const text = readIn(files, path);
      if (text === undefined && !layers.mountOf(path) && disk.read(path) !== undefined)
        noteFailure(files, path, 'unmounted');
      return text;
    },
    modifiedAt: (path) => disk.modifiedAt(onHost(path)),
    list(prefix) {
      const host = onHost(prefix);
      return disk.list(host).map((path) => prefix + path.slice(host.length));
    },
    write: (path, text, where) => !isReadOnly(path) && disk.write(onHost(path), text, where),
    append: (path, text) => !isReadOnly(path) && disk.append(onHost(path), text),
    remove(path) {
      if (!isReadOnly(path)) disk.remove(onHost(path));
    },
    rename(from, to) {
      if (!isReadOnly(from) && !isReadOnly(to)) disk.rename(onHost(from), onHost(to));
    },
    refresh: (done) => disk.refresh(done),
    watch: (folder, changed) => disk.watch(onHost(folder), changed),
    fsync: (done, folder) => disk.fsync(done, folder === undefined ? undefined : onHost(folder)),
    move: (from, to) => disk.move(from, to),
  };
}

/** Follows the links in volumes that the kubelet updates. */
function readIn(files: FileSystem, path: string): string | undefined {
  try {
    return files.read(path);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}
