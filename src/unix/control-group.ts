// The control groups of a machine's containers: their limits and their use of processor and memory.
import { ln } from '../lib/ln.ts';
import { MEMORY_SIZE } from '../sim/hardware.ts';
import { MILLISECOND, SECOND, type Disk, type Env, type Micros } from '../sim/env.ts';

export const CGROUP_MOUNT = '/sys/fs/cgroup';
export const CGROUP_CONTROLLERS = 'cpuset cpu io memory hugetlb pids';
/** The weight of a container that requests no processor time. */
export const MIN_WEIGHT = 1;
const MAX_WEIGHT = 10_000;
/** Thousandths of a core. Linux takes no quota below a millisecond in each period. */
export const MIN_CPU_LIMIT = 10;

/** Linux keeps these files in memory. Like other files of a machine, the kubelet and containerd read them without asking the container. */
const ROOT = `${CGROUP_MOUNT}/kubepods`;
/** Limits on processor time apply to each of these periods. */
const PERIOD = 100 * MILLISECOND;
/** Memory and processor time of Linux, systemd, containerd and the kubelet. */
const SYSTEM_MEMORY = 620 * 1024 * 1024;
const SYSTEM_RATE = 45;
const SYSTEM_PROCESSES = 142;

/** The use of a group. It is written only when it changes in another way than by the rate, so it costs nothing in between. */
export interface Usage {
  /** Uptime of the last change. */
  readonly at: Micros;
  /** Processor time until then. */
  readonly cpu: Micros;
  /** Thousandths of a core in use since then. */
  readonly rate: number;
  /** Bytes. */
  readonly memory: number;
  readonly processes: number;
  /** The kernel killed the group's processes, because they needed more memory than allowed. */
  readonly outOfMemory: boolean;
}

export interface GroupLimits {
  /** Thousandths of a core. */
  readonly cpu?: number | undefined;
  /** Bytes. */
  readonly memory?: number | undefined;
  /** `cpu.weight`. Absent: MIN_WEIGHT. The simulation shows it, but never divides busy processors by it. */
  readonly weight?: number | undefined;
}

const usagePath = (id: string): string => `${ROOT}/${id}/usage`;
const cpuPath = (id: string): string => `${ROOT}/${id}/cpu.max`;
const memoryPath = (id: string): string => `${ROOT}/${id}/memory.max`;
const weightPath = (id: string): string => `${ROOT}/${id}/cpu.weight`;

/**
 * The weight for a request in thousandths of a core. The kubelet converts the request to shares of cgroup v1. runc maps 2, 1024 and 262144
 * shares to the weights 1, 100 and 10000, with a parabola through their logarithms.
 */
export function cpuWeight(request: number): number {
  const bits = ln(Math.max(2, Math.floor((request * 1_024) / 1_000))) / ln(2);
  // The margin keeps rounding errors from raising an exact weight.
  const wanted = ((bits * bits + 125 * bits) / 612 - 7 / 34) * ln(10) - 1e-12;
  let [low, high] = [MIN_WEIGHT, MAX_WEIGHT];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (ln(middle) < wanted) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The line of `cpu.max`: the quota and its period. */
export function cpuMaxText(cpu: number | undefined): string {
  return `${cpu === undefined ? 'max' : (Math.max(MIN_CPU_LIMIT, cpu) * PERIOD) / 1_000} ${PERIOD}`;
}

/** Creates a container's group. Programs in their own worker never change its use. */
export function createGroup(disk: Disk, id: string, usage: Usage, limits: GroupLimits): void {
  writeUsage(disk, id, usage);
  setLimits(disk, id, limits);
}

export function removeGroup(disk: Disk, id: string): void {
  for (const path of [usagePath(id), cpuPath(id), memoryPath(id), weightPath(id)]) disk.remove(path);
}

export function setLimits(disk: Disk, id: string, { cpu, memory, weight }: GroupLimits): void {
  const put = (path: string, text: string | undefined): void => {
    if (text === undefined) disk.remove(path);
    else disk.write(path, text, 'memory');
  };
  put(cpuPath(id), cpu === undefined ? undefined : `${cpuMaxText(cpu)}\n`);
  put(weightPath(id), weight === undefined ? undefined : `${weight}\n`);
  put(memoryPath(id), memory === undefined ? undefined : `${memory}\n`);
}

export function limitsOf(disk: Disk, id: string): GroupLimits {
  const [quota, period] = (disk.read(cpuPath(id)) ?? '').split(' ').map(Number);
  const memory = disk.read(memoryPath(id));
  const weight = disk.read(weightPath(id));
  return {
    ...(weight === undefined ? {} : { weight: Number(weight) }),
    ...(quota === undefined || period === undefined ? {} : { cpu: (quota * 1_000) / period }),
    ...(memory === undefined ? {} : { memory: Number(memory) }),
  };
}

function writeUsage(disk: Disk, id: string, { at, cpu, rate, memory, processes, outOfMemory }: Usage): void {
  disk.write(usagePath(id), [at, cpu, rate, memory, processes, Number(outOfMemory)].join(' '), 'memory');
}

export function usageOf(disk: Disk, id: string): Usage | undefined {
  const text = disk.read(usagePath(id));
  if (text === undefined) return undefined;
  const [at = 0, cpu = 0, rate = 0, memory = 0, processes = 0, outOfMemory = 0] = text.split(' ').map(Number);
  return { at, cpu, rate, memory, processes, outOfMemory: outOfMemory === 1 };
}

/** All processor time that the group has used until now. */
export function cpuTime({ at, cpu, rate }: Pick<Usage, 'at' | 'cpu' | 'rate'>, uptime: Micros): Micros {
  return cpu + Math.floor((rate * Math.max(0, uptime - at)) / 1_000);
}

/** The whole machine: its containers and the system. */
export function machineUsage({ disk, uptime }: Pick<Env, 'disk' | 'uptime'>): Omit<Usage, 'outOfMemory'> {
  const total = {
    at: uptime(),
    cpu: cpuTime({ at: 0, cpu: 0, rate: SYSTEM_RATE }, uptime()),
    rate: SYSTEM_RATE,
    memory: SYSTEM_MEMORY,
    processes: SYSTEM_PROCESSES,
  };
  for (const path of disk.list(`${ROOT}/`)) {
    const usage = path.endsWith('/usage') ? usageOf(disk, path.slice(ROOT.length + 1, -'/usage'.length)) : undefined;
    if (usage === undefined) continue;
    total.cpu += cpuTime(usage, total.at);
    total.rate += usage.rate;
    total.memory += usage.memory;
    total.processes += usage.processes;
  }
  return total;
}

/** Short work is written to the group's file when it adds up to this time, and at most once per interval. */
const WORTH_WRITING = 10 * MILLISECOND;
const WRITE_INTERVAL = SECOND;
/** The kernel looks for memory on the whole machine only for requests above this size. */
const LARGE = 16 * 1024 * 1024;
const MANY_PROCESSES = 64;

/** The group as its own processes change it. */
export class ControlGroup {
  readonly #env: Env;
  #written: Usage;
  /** Processor time of finished work that is not in the file yet. */
  #spent = 0;
  #cancelWrite: (() => void) | undefined;
  readonly #idleRate: number;
  readonly #idleMemory: number;
  /** Threads that compute without end, and others that finish some work. */
  #endless = 0;
  #finite = 0;
  readonly #held = new Map<object, number>();
  /** Bytes. */
  #files = 0;
  readonly #countProcesses: () => number;

  constructor(env: Env, countProcesses: () => number) {
    this.#env = env;
    this.#countProcesses = countProcesses;
    const nothing = { at: env.uptime(), cpu: 0, rate: 0, memory: 0, processes: 1, outOfMemory: false };
    this.#written = usageOf(env.disk, env.name) ?? nothing;
    this.#idleRate = this.#written.rate;
    this.#idleMemory = this.#written.memory;
  }

  get limits(): GroupLimits {
    return limitsOf(this.#env.disk, this.#env.name);
  }

  get usage(): Usage {
    const { at, cpu, rate } = this.#written;
    return {
      ...this.#written,
      at: this.#env.uptime(),
      cpu: cpuTime({ at, cpu, rate }, this.#env.uptime()) + this.#spent,
    };
  }

  /** Adds the processor time of work that is too short to wait for. */
  spend(time: Micros): void {
    this.#spent += time;
    if (this.#spent < WORTH_WRITING || this.#cancelWrite !== undefined) return;
    const wait = this.#written.at + WRITE_INTERVAL - this.#env.uptime();
    if (wait <= 0) this.#write();
    else this.#cancelWrite = this.#env.after(wait, () => this.#write());
  }

  /** The time that one thread needs for its work. A limit throttles all threads of the group. */
  begin(work: Micros): Micros {
    this.#finite++;
    return Math.ceil((work * 1_000) / this.#share());
  }

  end(work: Micros): void {
    this.#finite--;
    this.spend(work);
  }

  /** Keeps threads busy until the returned function is called. */
  occupy(threads = 1): () => void {
    const change = (by: number): void => {
      this.#endless += by;
      this.#write();
    };
    change(threads);
    let done = false;
    return () => {
      if (!done) change(-threads);
      done = true;
    };
  }

  /** Sets the memory of one holder, such as a process. The kernel kills all processes of a group that needs too much. */
  hold(holder: object, bytes: number): void {
    const before = this.#held.get(holder) ?? 0;
    if (bytes === before) return;
    if (bytes === 0) this.#held.delete(holder);
    else this.#held.set(holder, bytes);
    const { memory: limit = Infinity } = this.limits;
    const wanted = this.#memory();
    const free =
      bytes - before < LARGE ? Infinity : MEMORY_SIZE - machineUsage(this.#env).memory + this.#written.memory;
    const allowed = Math.min(limit, free);
    if (wanted <= allowed) {
      const isMuchMore = Math.floor(wanted / LARGE) > Math.floor(this.#written.memory / LARGE);
      if (isMuchMore) this.#env.trace({ type: 'memory', container: this.#env.name, bytes: wanted });
      return this.#write();
    }
    writeUsage(this.#env.disk, this.#env.name, { ...this.usage, memory: allowed, outOfMemory: true });
    this.#env.exit(137);
  }

  /** Files in a tmpfs are memory of the group that wrote them. */
  holdFiles(change: number): void {
    this.#files = Math.max(0, this.#files + change);
    this.hold(this, this.#files);
  }

  /** Reports a large change in the number of processes. */
  forked(): void {
    if (Math.abs(this.#countProcesses() - this.#written.processes) >= MANY_PROCESSES) this.#write();
  }

  /** Thousandths of a core for each thread. */
  #share(): number {
    const { cpu } = this.limits;
    return cpu === undefined ? 1_000 : Math.min(1_000, Math.ceil(cpu / (this.#finite + this.#endless)));
  }

  #memory(): number {
    let total = this.#idleMemory;
    for (const bytes of this.#held.values()) total += bytes;
    return total;
  }

  #write(usage = this.usage): void {
    this.#cancelWrite?.();
    this.#cancelWrite = undefined;
    this.#spent = 0;
    const rate = Math.min(this.#idleRate + this.#endless * 1_000, this.limits.cpu ?? Infinity);
    this.#written = { ...usage, rate, memory: this.#memory(), processes: this.#countProcesses() };
    writeUsage(this.#env.disk, this.#env.name, this.#written);
  }
}
