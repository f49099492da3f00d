import { compareStrings } from '../lib/order.ts';
import type { Disk } from '../sim/env.ts';
import {
  DIRECTORY_MARK,
  entriesOf,
  isMachineDirectory,
  machineSubdirectories,
  STANDARD_DIRECTORIES,
} from './attributes.ts';
import { devicesOf, findMounted, type Mounted } from './mounted.ts';

export interface MountPoint {
  readonly containerPath: string;
  readonly hostPath: string;
  readonly readonly: boolean;
}

export const WHITEOUT = '.wh.';

/** Whether an image's file holds modes, owners and links, or hides a file. Such a mark has an effect only in the upper layer. */
export const isMark = (path: string, text: string): boolean =>
  path.includes(`/${WHITEOUT}`) || (text !== '' && path.endsWith(`/${DIRECTORY_MARK}`));

const isWithin = (path: string, directory: string): boolean =>
  path.length > directory.length ? path[directory.length] === '/' && path.startsWith(directory) : path === directory;

/**
 * Finds a path without links in the image's files, in the changes on the host's disk above them, or in a mounted volume. A removed file of
 * the image leaves a white-out, as in overlayfs.
 */
export class Layers {
  readonly #disk: Disk;
  readonly #upper: string;
  readonly #lower: ReadonlyMap<string, string>;
  readonly #mounts: readonly MountPoint[];
  readonly #mounted = new Map<MountPoint, Mounted | undefined>();

  /** `mounts`: the longest path first. */
  constructor(disk: Disk, upper: string, lower: ReadonlyMap<string, string>, mounts: readonly MountPoint[]) {
    this.#disk = disk;
    this.#upper = upper;
    this.#lower = lower;
    this.#mounts = mounts;
  }

  /** Sorted names in a directory. */
  names(real: string): readonly string[] {
    const prefix = real === '/' ? '/' : `${real}/`;
    const host = this.hostPath(real);
    const names = new Set(machineSubdirectories(host));
    for (const file of this.#disk.list(host.endsWith('/') ? host : `${host}/`)) {
      const name = file.slice(host.length).replace(/^\//, '').split('/')[0] ?? '';
      if (name !== DIRECTORY_MARK && !name.startsWith(WHITEOUT) && name !== '') names.add(name);
    }
    for (const [name, { link }] of Object.entries(entriesOf(this.#disk, host))) if (link !== undefined) names.add(name);
    if (this.mountOf(real) === undefined) {
      for (const file of this.#lower.keys()) {
        if (!file.startsWith(prefix)) continue;
        const name = file.slice(prefix.length).split('/')[0] ?? '';
        if (name !== DIRECTORY_MARK && !name.startsWith(WHITEOUT) && !this.#isWhitedOut(`${prefix}${name}`))
          names.add(name);
      }
    }
    for (const { containerPath } of this.#mounts) {
      if (containerPath.startsWith(prefix)) names.add(containerPath.slice(prefix.length).split('/')[0] ?? '');
    }
    return [...names].sort(compareStrings);
  }

  /** Files of a tmpfs need memory instead of room on the disk. */
  where(path: string): 'memory' | undefined {
    return this.mountedOn(path)?.type === 'tmpfs' ? 'memory' : undefined;
  }

  mountedOn(path: string): Mounted | undefined {
    const mount = this.mountOf(path);
    if (mount === undefined) return this.#upper === '' ? findMounted(this.#disk, path) : devicesOf(this.#upper, path);
    // A disk can grow while it is mounted.
    if (!this.#mounted.has(mount) || this.#mounted.get(mount)?.type === 'ext4')
      this.#mounted.set(mount, findMounted(this.#disk, mount.hostPath));
    return this.#mounted.get(mount);
  }

  readFile(path: string): string | undefined {
    const written = this.#disk.read(this.hostPath(path));
    if (written !== undefined) return written;
    return this.#lower.has(path) && this.#showsImage(path) ? this.#lower.get(path) : undefined;
  }

  isDirectory(path: string): boolean {
    if (this.#mounts.some(({ containerPath }) => isWithin(containerPath, path))) return true;
    const host = this.hostPath(path);
    if (isMachineDirectory(host)) return true;
    if (this.#disk.read(`${host}/${DIRECTORY_MARK}`) !== undefined) return true;
    if ((STANDARD_DIRECTORIES.has(path) || this.#hasLowerBelow(path)) && this.#showsImage(path)) return true;
    return this.#disk.list(`${host}/`).length > 0;
  }

  inLower(path: string): boolean {
    return this.#lower.has(path) || this.#hasLowerBelow(path);
  }

  #hasLowerBelow(path: string): boolean {
    for (const file of this.#lower.keys()) if (file.length > path.length && isWithin(file, path)) return true;
    return false;
  }

  /** Reads the disk once for each level of the path, so ask only about paths that the image has. */
  #showsImage(path: string): boolean {
    return this.mountOf(path) === undefined && !this.#isWhitedOut(path);
  }

  mountOf(path: string): MountPoint | undefined {
    return this.#mounts.find(({ containerPath }) => isWithin(path, containerPath));
  }

  hostPath(path: string): string {
    const mount = this.mountOf(path);
    if (mount === undefined) return `${this.#upper}${path === '/' ? '' : path}`;
    const base = mount.hostPath === '/' ? '' : mount.hostPath;
    return `${base}${path.slice(mount.containerPath.length)}` || '/';
  }

  whiteoutOf(path: string): string {
    const slash = path.lastIndexOf('/');
    return `${this.#upper}${path.slice(0, slash)}/${WHITEOUT}${path.slice(slash + 1)}`;
  }

  #isWhitedOut(path: string): boolean {
    for (let p = path; p !== ''; p = p.slice(0, p.lastIndexOf('/'))) {
      if (this.#disk.read(this.whiteoutOf(p)) !== undefined) return true;
    }
    return false;
  }

  clearWhiteout(path: string): void {
    const mark = this.whiteoutOf(path);
    if (this.#disk.read(mark) === undefined) return;
    this.#disk.remove(mark);
    // A new directory does not get the image's files of the removed one.
    for (const inner of this.names(path).map((name) => `${path}/${name}`))
      if (this.inLower(inner)) this.#disk.write(this.whiteoutOf(inner), '');
  }
}
