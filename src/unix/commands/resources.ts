// Commands that show free memory and disk space, and the files that use it.
import { sortBy } from '../../lib/order.ts';
import { entriesOf } from '../attributes.ts';
import { attachedDisks } from '../block-devices.ts';
import type { Command, CommandTable, Task } from '../task.ts';
import { CGROUP_MOUNT } from '../control-group.ts';
import { machineMemory } from '../virtual-files.ts';
import { eachOperand } from './operands.ts';
import { parseOptions } from './options.ts';

const BLOCK = 4_096;
const KIBIBYTE = 1_024;
const MEBIBYTE = 1_048_576;
const GIBIBYTE = 1_073_741_824;

/** 1536 → `1.5K`. */
export function shortSize(bytes: number): string {
  let value = bytes;
  let unit = -1;
  for (; value >= 1024 && unit < 4; unit++) value /= 1024;
  return unit < 0 ? String(bytes) : `${(Math.round(value * 10) / 10).toFixed(1)}${'KMGTP'[unit] ?? ''}`;
}

/** The option that chooses the unit. The default and `-k` are kibibytes. */
function sizeText(flags: ReadonlySet<string>): (bytes: number) => string {
  if (flags.has('h')) return shortSize;
  const unit = flags.has('b') ? 1 : flags.has('m') ? MEBIBYTE : flags.has('g') ? GIBIBYTE : KIBIBYTE;
  return (bytes) => String(Math.floor(bytes / unit));
}

const free: Command = async (task) => {
  const { flags } = parseOptions(task.argv.slice(1), 'bkmgh');
  const { total, used, free: unused, cached, available } = machineMemory(task.env);
  const size = sizeText(flags);
  const row = (name: string, cells: readonly string[]): string =>
    `${name.padEnd(7)}${cells.map((cell) => cell.padStart(12)).join('')}\n`;
  await task.print(row('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']));
  await task.print(row('Mem:', [total, used, unused, 0, cached, available].map(size)));
  await task.print(row('Swap:', [0, 0, 0].map(size)));
  return 0;
};

/** Models busybox's df: `-h` prints 97.6G, the default and `-k` blocks of 1024 bytes. */
const df: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'hkmPTa');
  const row = (device: string, [first = '', ...others]: readonly string[], last: string, where: string): string =>
    `${device.padEnd(20)} ${first.padStart(9)} ${others.map((cell) => cell.padStart(9)).join(' ')} ${last.padStart(4)} ${where}\n`;
  await task.print(
    row('Filesystem', [flags.has('h') ? 'Size' : '1K-blocks', 'Used', 'Available'], 'Use%', 'Mounted on'),
  );
  const places = placesOf(task);
  const wanted = operands.map((operand) => placeOf(places, task.fs.realPath(task.path(operand))));
  for (const where of places) {
    if (wanted.length > 0 && !wanted.includes(where)) continue;
    const { size, used, available } = task.fs.space(where);
    const share = `${Math.ceil((100 * used) / (used + available))}%`;
    await task.print(row(deviceOf(task, where), [size, used, available].map(sizeText(flags)), share, where));
  }
  return 0;
};

/** Directories on which file systems are mounted. */
function placesOf(task: Task): readonly string[] {
  const mounts = task.fs.mounts.map(({ containerPath }) => containerPath);
  if (!isMachine(task)) return ['/', '/dev', '/dev/shm', ...mounts];
  const disks = attachedDisks(task.env.disk).filter(({ size }) => size !== undefined);
  return ['/', ...machineTmpfs(task), ...mounts, ...disks.map(({ path }) => path)];
}

const isMachine = ({ context }: Task): boolean => context.group === undefined;

/** The nodes of minikube and kind have their /tmp in memory, apart from the folders that are bound to the disk. */
function machineTmpfs(task: Task): readonly string[] {
  if (!isMachine(task) || entriesOf(task.env.disk, '/tmp')['.']?.tmpfs === undefined) return [];
  const inside = task.fs.list('/tmp').map((name) => `/tmp/${name}`);
  return ['/tmp', ...inside.filter((path) => entriesOf(task.env.disk, path)['.']?.ext4 !== undefined)];
}

function deviceOf(task: Task, path: string): string {
  const host = task.fs.mounts.find(({ containerPath }) => containerPath === path)?.hostPath ?? path;
  const attached = attachedDisks(task.env.disk).find((disk) => `${host}/`.startsWith(`${disk.path}/`));
  if (attached !== undefined) return `/dev/${attached.name}`;
  const type = task.fs.typeOf(path);
  if (isMachine(task) && type !== 'tmpfs') return '/dev/vda1';
  return path === '/dev/shm' ? 'shm' : type === 'ext4' ? '/dev/vda1' : type;
}

function placeOf(places: readonly string[], path: string): string {
  const above = places.filter((place) => path === place || path.startsWith(`${place}/`));
  return sortBy(above, (place) => -place.length)[0] ?? '/';
}

const mount: Command = async (task) => {
  const listing = /^(?:-l ?)?(?:(?:-t ?|--types[= ])(\S+))?$/.exec(task.argv.slice(1).join(' '));
  if (listing === null) {
    await task.printError(
      task.context.capabilities?.effective.has('SYS_ADMIN') !== false
        ? `mount: mounting ${task.argv.slice(-2).join(' on ')} failed: No such device\n`
        : 'mount: permission denied (are you root?)\n',
    );
    return 1;
  }
  for (const [device, path, type, options] of mountTable(task))
    if (listing[1]?.split(',').includes(type) !== false)
      await task.print(`${device} on ${path} type ${type} (${options})\n`);
  return 0;
};

/** Device, directory, type and options of each mounted file system. */
function mountTable(task: Task): (readonly [string, string, string, string])[] {
  const kernel = 'nosuid,nodev,noexec,relatime';
  return [
    isMachine(task) ? ['/dev/vda1', '/', 'ext4', 'rw,relatime'] : ['overlay', '/', 'overlay', 'rw,relatime'],
    ['proc', '/proc', 'proc', `rw,${kernel}`],
    isMachine(task)
      ? ['cgroup2', CGROUP_MOUNT, 'cgroup2', `rw,${kernel}`]
      : ['cgroup', CGROUP_MOUNT, 'cgroup2', `ro,${kernel}`],
    ...machineTmpfs(task)
      .slice(0, 1)
      .map((path) => ['tmpfs', path, 'tmpfs', 'rw,nosuid,nodev,relatime'] as const),
    ...task.fs.mounts.map(({ containerPath, readonly }) => {
      const kind = task.fs.typeOf(containerPath);
      const size = kind === 'tmpfs' ? `,size=${task.fs.space(containerPath).size / KIBIBYTE}k` : '';
      return [deviceOf(task, containerPath), containerPath, kind, `${readonly ? 'ro' : 'rw'},relatime${size}`] as const;
    }),
  ];
}

const du: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'aschkmx', 'd');
  const size = sizeText(flags);
  const depth = flags.has('s') ? 0 : Number(values.get('d') ?? Infinity);
  let total = 0;
  const measure = async (path: string, shown: string, level: number): Promise<number> => {
    const { fs } = task;
    const isDirectory = fs.linkTarget(path) === undefined && fs.kind(path) === 'directory';
    let bytes = isDirectory ? BLOCK : fs.linkTarget(path) === undefined ? blocks(fs.status(path).size) : 0;
    if (isDirectory)
      for (const name of fs.list(path))
        bytes += await measure(`${path === '/' ? '' : path}/${name}`, `${shown.replace(/\/$/, '')}/${name}`, level + 1);
    if (level === 0 || (level <= depth && (isDirectory || flags.has('a'))))
      await task.print(`${size(bytes)}\t${shown}\n`);
    return bytes;
  };
  const code = await eachOperand(task, operands.length === 0 ? ['.'] : operands, async (operand) => {
    total += await measure(task.path(operand), operand, 0);
  });
  if (flags.has('c')) await task.print(`${size(total)}\ttotal\n`);
  return code;
};

const blocks = (bytes: number): number => Math.ceil(bytes / BLOCK) * BLOCK;

export const RESOURCE_COMMANDS: CommandTable = { df, du, free, mount };
