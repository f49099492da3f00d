import type { Disk } from '../../../sim/env.ts';
import { isMachineDirectory } from '../../../unix/attributes.ts';
import { makeHostDirectory } from '../../../unix/file-system.ts';
import { VolumeError, type VolumePlugin } from './plugin.ts';

/** A file or directory of the machine. */
export const hostPath: VolumePlugin = {
  source: 'hostPath',
  directory: 'host-path',
  pathOf: (volume) => (volume.hostPath?.path ?? '').replace(/\/+$/, '') || '/',
  async setUp({ kubelet, volume, path }) {
    const problem = checkHostPath(kubelet.env.disk, volume.hostPath?.type ?? '', path);
    if (problem !== undefined) throw new VolumeError(problem);
  },
};

/** Sockets and devices of every machine. The simulated disk contains only files and directories. */
const SOCKETS =
  /^(?:\/var)?\/run\/(?:containerd\/containerd\.sock|dbus\/system_bus_socket|systemd\/private|udev\/control)$/;
const KERNEL_DIRECTORIES = /^\/(?:sys\/fs\/(?:bpf|cgroup)|proc\/sys\/(?:kernel|net))$/;
const CHARACTER_DEVICES = /^\/dev\/(?:null|zero|full|random|urandom|tty|kmsg|fuse|net\/tun)$/;

/** Returns the reason why the path cannot be mounted. */
export function checkHostPath(disk: Disk, type: string, path: string): string | undefined {
  const problem = check(disk, type, path);
  return problem === undefined ? undefined : `hostPath type check failed: ${path} ${problem}`;
}

/** Creates the path if its type says so. Returns the reason why it does not have the type. */
function check(disk: Disk, type: string, path: string): string | undefined {
  if (type === '') return undefined;
  const isFile = disk.read(path) !== undefined;
  const isDirectory =
    path === '/' || isMachineDirectory(path) || KERNEL_DIRECTORIES.test(path) || disk.list(`${path}/`).length > 0;
  switch (type) {
    case 'Directory':
      return isDirectory ? undefined : 'is not a directory';
    case 'File':
      return isFile ? undefined : 'is not a file';
    case 'FileOrCreate':
      if (isDirectory) return 'is not a file';
      if (!isFile) disk.write(path, '');
      return undefined;
    case 'DirectoryOrCreate':
      if (isFile) return 'is not a directory';
      if (!isDirectory) makeHostDirectory(disk, path);
      return undefined;
    case 'Socket':
      return SOCKETS.test(path) ? undefined : 'is not a socket file';
    case 'CharDevice':
      return CHARACTER_DEVICES.test(path) ? undefined : 'is not a character device';
    case 'BlockDevice':
      return 'is not a block device';
    default:
      return `has the invalid type ${type}`;
  }
}
