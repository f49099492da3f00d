// The files that describe processes: /proc/PID, /run/netns and the containers' cgroups. Task.refreshProc loads this on demand.
import { isObject } from '../../lib/json.ts';
import { CORES } from '../../sim/hardware.ts';
import { INIT_PID, NAMESPACE_TYPES } from '../../sim/isolation.ts';
import { DIRECTORY_MARK } from '../attributes.ts';
import { capabilitiesOf, maskOf } from '../capabilities.ts';
import { cgroupFiles } from '../cgroup-files.ts';
import { CGROUP_MOUNT, limitsOf, usageOf } from '../control-group.ts';
import { FileError, FileSystem, NO_SUCH_FILE, type MountPoint } from '../file-system.ts';
import type { Task } from '../task.ts';
import { inodeOf, NETNS_FOLDER, networkNamespaces } from './namespaces.ts';
import { mayInspect, processTable, type Process, type ProcessTable } from './table.ts';

/** The file system below each view, so that views don't pile up in a shell. */
const bases = new WeakMap<FileSystem, FileSystem>();

const NAMESPACE_LINKS = [...NAMESPACE_TYPES, 'pid_for_children', 'time_for_children'];
const STATES = { R: 'R (running)', S: 'S (sleeping)', T: 'T (stopped)' };
const NO_CAPABILITIES = maskOf(new Set());
const ALL_CAPABILITIES = maskOf(capabilitiesOf(true, {}, 0).bounding);

/** Replaces the task's file system with a view that also has these files, as they are now. */
export async function mountProc(task: Task): Promise<void> {
  const table = await processTable(task, { withImage: true });
  const base = bases.get(task.fs) ?? task.fs;
  const view = new ProcView(task, base, table);
  // Every method of a file system that takes arguments starts with a path, apart from `as`.
  task.fs = new Proxy(base, {
    get(_, name: keyof FileSystem) {
      if (typeof base[name] !== 'function') return base[name];
      if (name === 'as') return base.as.bind(base);
      if (name === 'list' || name === 'linkTarget' || name === 'copy') return view[name].bind(view);
      return (path: string, ...rest: unknown[]): unknown => {
        const [files, inner] = view.resolve(path);
        return name === 'realPath' && files !== base
          ? path
          : Reflect.apply(files[name] as () => unknown, files, [inner, ...rest]);
      };
    },
  });
  bases.set(task.fs, base);
}

class ProcView {
  readonly #task: Task;
  readonly #base: FileSystem;
  readonly #table: ProcessTable;
  readonly #isMachine: boolean;

  constructor(task: Task, base: FileSystem, table: ProcessTable) {
    this.#task = task;
    this.#base = base;
    this.#table = table;
    this.#isMachine = table.self.namespaces.mnt === INIT_PID;
  }

  /** The file system that holds a path, and the path in it. */
  resolve(path: string): readonly [FileSystem, string] {
    const { process, rest } = this.#split(path);
    const [, link, inner = ''] = /^(root|cwd)(\/.*)?$/.exec(rest) ?? [];
    if (process !== undefined && link !== undefined)
      return [this.#rootOf(process), `${link === 'cwd' ? (process.task?.cwd ?? '') : ''}${inner}`.replace(/^\/*/, '/')];
    if (process !== undefined)
      return [this.#readOnly(this.#filesOf(process), '/process'), `/process/${rest}`.replace(/\/$/, '')];
    if (this.#isMachine && path.startsWith(`${CGROUP_MOUNT}/kubepods.slice`))
      return [this.#readOnly(this.#cgroups(), CGROUP_MOUNT), path];
    if (!this.#isMachine || !path.replace(/^\/var/, '').startsWith(NETNS_FOLDER)) return [this.#base, path];
    const names = [DIRECTORY_MARK, ...networkNamespaces(this.#table).keys()];
    return [
      this.#readOnly(
        names.map((name) => [name, '']),
        NETNS_FOLDER,
      ),
      path.replace(/^\/var/, ''),
    ];
  }

  list(path: string): readonly string[] {
    const [files, inner] = this.resolve(path);
    return [
      ...(path === '/proc' ? [...this.#table.visible.map(({ pid }) => String(pid)), 'self'] : []),
      ...files.list(inner),
    ];
  }

  linkTarget(path: string): string | undefined {
    const { process, rest } = this.#split(path);
    const type = NAMESPACE_TYPES.find((name) => rest.replace(/_for_children$/, '') === `ns/${name}`);
    if (process !== undefined && type !== undefined) return `${type}:[${inodeOf(type, process.namespaces[type])}]`;
    if (process !== undefined && (rest === 'root' || rest === 'cwd'))
      return (rest === 'cwd' && process.task?.cwd) || '/';
    const [files, inner] = this.resolve(path);
    return files.linkTarget(inner);
  }

  copy(from: string, to: string): void {
    const [[source, path], [target, destination]] = [this.resolve(from), this.resolve(to)];
    if (source === target) source.copy(path, destination);
    else target.write(destination, source.read(path));
  }

  #split(path: string): { readonly process: Process | undefined; readonly rest: string } {
    const [, pid, rest = ''] = /^\/proc\/(self|\d+)(?:\/(.*))?$/.exec(path) ?? [];
    return { process: pid === 'self' ? this.#table.self : this.#table.find(Number(pid)), rest };
  }

  #readOnly(files: readonly (readonly [string, string])[], folder: string): FileSystem {
    const lower = new Map(files.map(([name, text]) => [`${folder}/${name}`, text]));
    return new FileSystem(this.#task.env.disk, '/proc/.empty', lower, [], { readOnlyRoot: true });
  }

  #rootOf(process: Process): FileSystem {
    if (process.namespaces.mnt === this.#table.self.namespaces.mnt) return this.#base;
    if (!mayInspect(this.#task, process)) throw new FileError('Permission denied');
    const { disk } = this.#task.env;
    const { user } = this.#base;
    if (process.namespaces.mnt === INIT_PID) return new FileSystem(disk, '', new Map(), [], { user });
    if (process.owner.passive) return this.#readOnly([['pause', '']], '');
    const { root, rootfs, mounts = [], security } = process.owner.args;
    const upper = root ?? rootfs;
    if (typeof upper !== 'string') throw new FileError(NO_SUCH_FILE);
    const readOnlyRoot = isObject(security) && security['readonlyRootfs'] === true;
    return new FileSystem(disk, upper, new Map(process.report?.image), mounts as unknown as MountPoint[], {
      user,
      readOnlyRoot,
    });
  }

  #filesOf(process: Process): (readonly [string, string])[] {
    const { argv, comm, task, owner } = process;
    const { env } = owner.args;
    const vars = task?.vars ?? (Array.isArray(env) ? env : Object.entries(isObject(env) ? env : {}));
    const environ = (vars as readonly (readonly string[])[]).map((pair) => `${pair.join('=')}\0`).join('');
    return [
      ['cgroup', `0::${this.#cgroupOf(process)}\n`],
      ['cmdline', argv.map((word) => `${word}\0`).join('')],
      ['comm', `${comm}\n`],
      ...(mayInspect(this.#task, process) ? [['environ', environ] as const] : []),
      ['status', statusOf(process)],
      ...['cwd', 'root', ...NAMESPACE_LINKS.map((name) => `ns/${name}`)].map((name) => [name, ''] as const),
    ];
  }

  /** In a cgroup namespace, paths start at the reader's own cgroup. */
  #cgroupOf({ cgroup }: Process): string {
    const { self } = this.#table;
    if (self.namespaces.cgroup === INIT_PID) return cgroup;
    const [own, other] = [self.cgroup.split('/'), cgroup.split('/')];
    const common = own.findIndex((name, index) => name !== other[index]);
    return common < 0 ? '/' : `/${[...own.slice(common).fill('..'), ...other.slice(common)].join('/')}`;
  }

  #cgroups(): (readonly [string, string])[] {
    const { env } = this.#task;
    const { all } = this.#table;
    return all.flatMap(({ owner: { name, pid, isolation }, hostPid, memory, cgroup }) => {
      if (isolation?.container !== name || hostPid !== pid) return [];
      const idle = { cpu: 0, rate: 0, periods: 0, throttledPeriods: 0, throttledTime: 0, memory: memory * 1024 };
      const group = { limits: limitsOf(env.disk, name), usage: usageOf(env, name) ?? idle };
      const pids = all.filter((other) => other.cgroup === cgroup).map((other) => other.hostPid);
      return cgroupFiles(group, pids).map(([file, text]) => [`${cgroup.slice(1)}/${file}`, text] as const);
    });
  }
}

function statusOf({ comm, state, pid, ppid, innerPid = pid, user, memory, report, owner }: Process): string {
  const { uid, gid, groups } = user;
  const unreported = owner.isolation === undefined ? ALL_CAPABILITIES : maskOf(capabilitiesOf(false, {}, 0).bounding);
  const { effective = uid === 0 ? unreported : NO_CAPABILITIES, bounding = unreported } = report?.capabilities ?? {};
  const rows = {
    Name: comm,
    Umask: '0022',
    State: STATES[state],
    Tgid: pid,
    Pid: pid,
    PPid: ppid,
    Uid: [uid, uid, uid, uid].join('\t'),
    Gid: [gid, gid, gid, gid].join('\t'),
    Groups: `${groups.join(' ')} `,
    NSpid: [...new Set([pid, innerPid])].join('\t'),
    VmRSS: `${String(memory).padStart(8)} kB`,
    Threads: 1,
    CapInh: NO_CAPABILITIES,
    CapPrm: effective,
    CapEff: effective,
    CapBnd: bounding,
    CapAmb: NO_CAPABILITIES,
    NoNewPrivs: report?.noNewPrivs ? 1 : 0,
    Seccomp: report?.seccomp ? 2 : 0,
    Cpus_allowed_list: `0-${CORES - 1}`,
  };
  return Object.entries(rows)
    .map(([name, value]) => `${name}:\t${value}\n`)
    .join('');
}
