// Kernel modules and the files that configure the kernel at boot. Modules and parameters are lost when the machine restarts.
import { sortedStrings } from '../lib/order.ts';
import type { Disk } from '../sim/env.ts';
import type { FileSystem } from './file-system.ts';

/** The modules that modprobe can load, with their sizes. */
export const LOADABLE_MODULES: ReadonlyMap<string, number> = new Map([
  ['dm_crypt', 65_536],
  ['dummy', 12_288],
  ['ip_vs', 225_280],
  ['ip_vs_rr', 12_288],
  ['ip_vs_sh', 12_288],
  ['ip_vs_wrr', 12_288],
  ['nfs', 638_976],
  ['vxlan', 159_744],
  ['wireguard', 118_784],
  ['br_netfilter', 36_864],
]);

const stateFile = (module: string): string => `/sys/module/${module}/initstate`;

export const isModuleLoaded = (disk: Disk, module: string): boolean => disk.read(stateFile(module)) !== undefined;
export const loadModule = (disk: Disk, module: string): void => void disk.write(stateFile(module), 'live\n', 'memory');
export const unloadModule = (disk: Disk, module: string): void => disk.remove(stateFile(module));

/** The files of a folder such as `sysctl.d`, sorted by name. A file in /etc hides one with the same name in /run or /usr/lib. */
export function settingFiles(fs: FileSystem, folderName: string): readonly string[] {
  const byName = new Map(
    ['/usr/lib', '/run', '/etc']
      .map((parent) => `${parent}/${folderName}`)
      .filter((folder) => fs.kind(folder) === 'directory')
      .flatMap((folder) => fs.list(folder).map((name) => [name, `${folder}/${name}`] as const)),
  );
  return sortedStrings([...byName.keys()])
    .flatMap((name) => byName.get(name) ?? [])
    .filter((path) => path.endsWith('.conf') && fs.isFile(path));
}

export function settingsIn(text: string): readonly string[] {
  return text
    .split('\n')
    .filter((line) => /^\s*[^#;\s]/.test(line))
    .map((line) => line.trim());
}
