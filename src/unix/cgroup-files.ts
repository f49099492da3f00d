// The files of a container's own control group, as cgroup v2 shows them in the container.
import { CORES } from '../sim/hardware.ts';
import { CGROUP_CONTROLLERS, CGROUP_MOUNT, cpuMaxText, MIN_WEIGHT, type ControlGroup } from './control-group.ts';

type Group = Pick<ControlGroup, 'limits' | 'usage'>;

const FILES: Readonly<Record<string, (group: Group, pids: readonly number[]) => string | number>> = {
  'cgroup.controllers': () => CGROUP_CONTROLLERS,
  'cgroup.procs': (_, pids) => pids.join('\n'),
  'cgroup.type': () => 'domain',
  'cpu.max': ({ limits }) => cpuMaxText(limits.cpu),
  'cpu.stat': ({ usage }) =>
    [
      `usage_usec ${usage.cpu}`,
      `nr_periods ${usage.periods}`,
      `nr_throttled ${usage.throttledPeriods}`,
      `throttled_usec ${usage.throttledTime}`,
    ].join('\n'),
  'cpu.weight': ({ limits }) => limits.weight ?? MIN_WEIGHT,
  'cpuset.cpus.effective': () => `0-${CORES - 1}`,
  'memory.current': ({ usage }) => usage.memory,
  'memory.max': ({ limits }) => limits.memory ?? 'max',
  'memory.oom.group': () => 1,
  'memory.swap.max': () => 0,
  'pids.current': (_, pids) => pids.length,
};

export const cgroupFiles = (group: Group, pids: readonly number[]): (readonly [name: string, text: string])[] =>
  Object.entries(FILES).map(([name, make]) => [name, `${make(group, pids)}\n`]);

const PREFIX = `${CGROUP_MOUNT}/`;

/** The files of an image, with those of the control group. These have their present text at each `get`. */
export class FilesWithCgroup extends Map<string, string> {
  readonly #group: ControlGroup;
  readonly #tasks: ReadonlyMap<number, unknown>;

  constructor(image: ReadonlyMap<string, string>, group: ControlGroup, tasks: ReadonlyMap<number, unknown>) {
    super(image);
    this.#group = group;
    this.#tasks = tasks;
    for (const name of Object.keys(FILES)) this.set(PREFIX + name, '');
  }

  override get(path: string): string | undefined {
    const make = path.startsWith(PREFIX) && this.has(path) ? FILES[path.slice(PREFIX.length)] : undefined;
    return make === undefined ? super.get(path) : `${make(this.#group, [...this.#tasks.keys()])}\n`;
  }
}
