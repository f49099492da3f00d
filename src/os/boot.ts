// What systemd sets up once per boot. Models systemd-modules-load, systemd-sysctl and systemd-machine-id-setup.
import type { Disk, Env } from '../sim/env.ts';
import { DIRECTORY_MARK, entriesOf, writeEntries } from '../unix/attributes.ts';
import { FileSystem } from '../unix/file-system.ts';
import { isHostName, setHostName, STATIC_HOST_NAME } from '../unix/host-name.ts';
import { LOADABLE_MODULES, loadModule, settingFiles, settingsIn } from '../unix/kernel-settings.ts';
import { findMounted } from '../unix/mounted.ts';
import { changeParameter, PARAMETERS } from '../unix/virtual-files.ts';

/** Like everything in /proc/sys, this file is gone after a restart. */
const BOOTED = '/proc/sys/.booted';

/** The machine came without a cluster, so nobody has prepared it beyond installing the packages. */
export const isBare = (env: Env): boolean => env.args['bare'] === true;

export function configureAtBoot(env: Env): void {
  const { disk } = env;
  if (disk.read(BOOTED) !== undefined) return;
  disk.write(BOOTED, '', 'memory');
  // /run is a tmpfs on a real machine, which flannel's best-known failure depends on.
  for (const path of disk.list('/run/flannel/')) disk.remove(path);
  emptyTmpfs(disk, '/tmp');
  const fs = new FileSystem(disk, '', new Map(), []);
  const hostName = disk.read(STATIC_HOST_NAME)?.trim() ?? '';
  if (isHostName(hostName)) setHostName(env, hostName);
  const settings = (folder: string) => settingFiles(fs, folder).flatMap((path) => settingsIn(fs.read(path)));
  for (const module of settings('modules-load.d')) if (LOADABLE_MODULES.has(module)) loadModule(disk, module);
  for (const setting of settings('sysctl.d')) {
    const [name = '', value] = setting.split(/\s*=(.*)/);
    if (value !== undefined && Object.hasOwn(PARAMETERS, name)) changeParameter({ env }, name, value);
  }
  if (!isBare(env)) loadModule(disk, 'br_netfilter');
  else if (!fs.isFile('/etc/machine-id') && !disk.full) {
    disk.write('/etc/machine-id', env.choices.stream('machine id').hex(32));
    // Every login is root's, and the high availability guide copies certificates through this user's home.
    if (fs.kind('/home/ubuntu') === undefined) fs.link('/home/ubuntu', '/root');
  }
}

/** Does nothing if the folder is on the disk. What is mounted inside it stays. */
function emptyTmpfs(disk: Disk, folder: string): void {
  const own = entriesOf(disk, folder)['.'];
  if (own?.tmpfs === undefined) return;
  const files = disk.list(`${folder}/`).filter((path) => findMounted(disk, path)?.root === folder);
  for (const path of files) if (path !== `${folder}/${DIRECTORY_MARK}`) disk.remove(path);
  writeEntries(disk, folder, { '.': own }, 'memory');
}
