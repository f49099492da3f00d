import { SECOND } from '../sim/env.ts';
import { CONNTRACK_MAX, CORES, MEMORY_SIZE, KERNEL_RELEASE, PID_MAX } from '../sim/hardware.ts';
import { machineUsage } from './control-group.ts';
import { isModuleLoaded } from './kernel-settings.ts';
import { uuidText } from '../lib/uuid.ts';
import type { Task } from './task.ts';
import { FileError, WriteError } from './file-system.ts';

/** Files that the kernel provides in /proc, /sys and /dev, and the container's own name. `processes/proc-files.ts` has /proc/PID. */
export function virtualFile(task: Task, path: string): string | undefined {
  const parameter = parameterAt(path);
  if (parameter !== undefined) return parameterOf(task, parameter);
  const make = Object.hasOwn(FILES, path) ? FILES[path] : undefined;
  return make?.(task);
}

/** The text of a virtual or ordinary file. Throws FileError. */
export function readAnyFile(task: Task, path: string): string {
  const virtual = virtualFile(task, path);
  if (virtual !== undefined) return virtual;
  if (!path.startsWith('/proc/') || task.fs.kind(path) !== undefined) return task.fs.read(path);
  if (OTHER_FILES.test(path)) throw new FileError('Kubarium does not simulate this file');
  const parameter = parameterAt(path);
  if (parameter !== undefined && !lacksModule(task, parameter))
    throw new FileError('No such parameter, or Kubarium does not simulate it');
  return task.fs.read(path);
}

/** Files that every Linux machine has, so "No such file or directory" would mislead. */
const OTHER_FILES =
  /^\/proc\/(?:cgroups|cmdline|devices|diskstats|filesystems|interrupts|modules|mounts|partitions|stat|vmstat|net\/(?:arp|dev|fib_trie|netstat|route|snmp|sockstat|tcp6?|udp6?|unix)|pressure\/(?:cpu|io|memory)|(?:self|1)\/(?:io|limits|maps|mountinfo|mounts|oom_score|oom_score_adj|stat|statm))$/;

/** Parameters that describe the system, as `uname` does. */
export const IDENTITY: Readonly<Record<string, (task: Task) => string>> = {
  'kernel.arch': () => 'x86_64',
  'kernel.domainname': () => '(none)',
  'kernel.hostname': ({ context }) => context.hostname,
  'kernel.osrelease': () => KERNEL_RELEASE,
  'kernel.ostype': () => 'Linux',
  'kernel.random.uuid': ({ env }) => randomUuid(env.choices.stream('uuid').hex(32)),
  'kernel.version': () => '#1 SMP PREEMPT_DYNAMIC',
};

/** Version 4, with the variant bits set. */
const randomUuid = (hex: string): string => uuidText(`${hex.slice(0, 12)}4${hex.slice(13, 16)}8${hex.slice(17)}`);

const TRACKING_LIMIT = 'net.netfilter.nf_conntrack_max';
const FORWARDING = 'net.ipv4.ip_forward';
const ALIASES = new Map([
  ['net.nf_conntrack_max', TRACKING_LIMIT],
  ['net.ipv4.conf.all.forwarding', FORWARDING],
]);
const ownName = (name: string): string => ALIASES.get(name) ?? name;

/** The bridge parameters exist only while br_netfilter is loaded. */
export const lacksModule = ({ env }: Task, name: string): boolean =>
  name.startsWith('net.bridge.') && !isModuleLoaded(env.disk, 'br_netfilter');

/** Defaults of common parameters. */
export const PARAMETERS: Readonly<Record<string, string>> = {
  'fs.aio-max-nr': '65536',
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_queued_events': '16384',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '65536',
  'fs.nr_open': '1048576',
  'fs.suid_dumpable': '0',
  'kernel.core_pattern': 'core',
  'kernel.dmesg_restrict': '1',
  'kernel.keys.root_maxbytes': '25000000',
  'kernel.keys.root_maxkeys': '1000000',
  'kernel.kptr_restrict': '0',
  'kernel.msgmax': '8192',
  'kernel.msgmnb': '16384',
  'kernel.panic': '10',
  'kernel.panic_on_oops': '1',
  'kernel.pid_max': String(PID_MAX),
  'kernel.randomize_va_space': '2',
  'kernel.shm_rmid_forced': '0',
  'kernel.shmmax': '18446744073692774399',
  'net.bridge.bridge-nf-call-arptables': '1',
  'net.bridge.bridge-nf-call-ip6tables': '1',
  'net.bridge.bridge-nf-call-iptables': '1',
  'net.core.netdev_max_backlog': '1000',
  'net.core.rmem_max': '212992',
  'net.core.somaxconn': '4096',
  'net.core.wmem_max': '212992',
  'net.ipv4.conf.all.forwarding': '1',
  'net.ipv4.conf.all.rp_filter': '0',
  'net.ipv4.conf.default.rp_filter': '2',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.ip_local_reserved_ports': '',
  'net.ipv4.ip_nonlocal_bind': '0',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0\t2147483647',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_max_syn_backlog': '512',
  'net.ipv4.tcp_rmem': '4096\t131072\t6291456',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv4.tcp_tw_reuse': '2',
  'net.ipv4.tcp_wmem': '4096\t16384\t4194304',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'net.ipv6.conf.default.disable_ipv6': '0',
  'net.ipv6.conf.default.forwarding': '0',
  [TRACKING_LIMIT]: String(CONNTRACK_MAX),
  'vm.dirty_background_ratio': '10',
  'vm.dirty_ratio': '20',
  'vm.max_map_count': '1048576',
  'vm.overcommit_memory': '1',
  'vm.panic_on_oom': '0',
  'vm.swappiness': '60',
};

/** Each network namespace has its own parameters of the network. The machine's memory holds all changes. */
const changeOf = ({ env }: Pick<Task, 'env'>, name: string): string =>
  `/proc/sys/${name.startsWith('net.') && name !== TRACKING_LIMIT ? `${env.ip}/` : ''}${name}`;

/** Returns false if the kernel refuses the value. */
export function changeParameter(task: Pick<Task, 'env'>, key: string, value: string): boolean {
  const name = ownName(key);
  if (name === FORWARDING && !/^\d+$/.test(value.trim())) return false;
  if (name === FORWARDING) task.env.trace({ type: 'forwarding' });
  if (name === TRACKING_LIMIT) {
    if (!/^\d+$/.test(value.trim()) || Number(value) > 0x7fff_ffff) return false;
    task.env.net.limitTracking(Number(value));
  }
  task.env.disk.write(
    changeOf(task, name),
    /^[\d\s]+$/.test(value) ? value.trim().replace(/\s+/g, '\t') : value.trim(),
    'memory',
  );
  return true;
}

/** Only privileged containers and the machine's own shell may change parameters. */
export const mayChangeParameters = ({ context: { capabilities } }: Task): boolean =>
  capabilities === undefined || capabilities.effective.has('SYS_ADMIN');

/** Opens a file of /proc/sys for writing. Undefined: the path names no parameter. Throws FileError. */
export function parameterWriter(task: Task, path: string): ((text: string) => void) | undefined {
  const name = parameterAt(path);
  if (name === undefined || parameterOf(task, name) === undefined) return undefined;
  if (!mayChangeParameters(task)) throw new FileError('Read-only file system');
  if (Object.hasOwn(IDENTITY, name)) throw new FileError('Kubarium does not simulate writing to this file');
  return (text) => {
    if (text.trim() !== '' && !changeParameter(task, name, text)) throw new WriteError('write error: Invalid argument');
  };
}

const parameterAt = (path: string): string | undefined => /^\/proc\/sys\/(.+)$/.exec(path)?.[1]?.replaceAll('/', '.');

function parameterOf(task: Task, key: string): string | undefined {
  const name = ownName(key);
  const { context, env } = task;
  if (lacksModule(task, name)) return undefined;
  if (Object.hasOwn(IDENTITY, name)) return `${IDENTITY[name]?.(task)}\n`;
  const value =
    env.disk.read(changeOf(task, name)) ??
    context.sysctls?.[name] ??
    (Object.hasOwn(PARAMETERS, name) ? PARAMETERS[name] : undefined);
  return value === undefined ? undefined : `${value}\n`;
}

type Make = (task: Task) => string | undefined;

/** Every process is in its machine's user namespace. */
const HOST_ID_MAP = '         0          0 4294967295\n';

const FILES: Readonly<Record<string, Make>> = {
  '/dev/null': () => '',
  '/etc/hostname': ({ context, fs }) => (fs.isFile('/etc/hostname') ? undefined : `${context.hostname}\n`),
  '/proc/cpuinfo': () =>
    Array.from(
      { length: CORES },
      (_, index) =>
        `processor\t: ${index}\nvendor_id\t: GenuineIntel\nmodel name\t: Virtual CPU\ncpu cores\t: ${CORES}\n\n`,
    ).join(''),
  '/proc/loadavg': ({ env }) => {
    const { rate, processes } = machineUsage(env);
    const load = (rate / 1_000).toFixed(2);
    return `${load} ${load} ${load} ${Math.ceil(rate / 1_000)}/${processes} ${env.pid}\n`;
  },
  '/proc/meminfo': ({ env }) => {
    const { total, free, available, cached } = machineMemory(env);
    const row = (name: string, bytes: number): string =>
      `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1024)).padStart(8)} kB\n`;
    return `${row('MemTotal', total)}${row('MemFree', free)}${row('MemAvailable', available)}${row('Buffers', 0)}${row('Cached', cached)}${row('SwapTotal', 0)}${row('SwapFree', 0)}`;
  },
  '/proc/self/gid_map': () => HOST_ID_MAP,
  '/proc/self/uid_map': () => HOST_ID_MAP,
  '/proc/swaps': () => 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n',
  '/proc/uptime': ({ env }) => {
    const hundredths = Math.floor(env.uptime() / 10_000);
    return `${Math.floor(hundredths / 100)}.${String(hundredths % 100).padStart(2, '0')} 0.00\n`;
  },
  '/proc/version': () => `Linux version ${KERNEL_RELEASE} (debian-kernel@lists.debian.org) #1 SMP PREEMPT_DYNAMIC\n`,
  '/sys/class/dmi/id/product_uuid': ({ env }) => {
    const id = env.disk.read('/etc/machine-id');
    return id && `${uuidText(id)}\n`;
  },
};

export interface MachineMemory {
  readonly total: number;
  readonly used: number;
  readonly free: number;
  readonly cached: number;
  readonly available: number;
}

/** Linux fills a part of the free memory with files that it has read. */
export function machineMemory(env: Task['env']): MachineMemory {
  const used = Math.min(MEMORY_SIZE, machineUsage(env).memory);
  const available = MEMORY_SIZE - used;
  const cached = Math.floor(Math.min(available / 2, (env.uptime() / SECOND) * 1024 * 1024 + 1_200 * 1024 * 1024));
  return { total: MEMORY_SIZE, used, free: available - cached, cached, available };
}
