import { setSlow, type Host, type Slowdown, type World } from '../kernel/world.ts';
import { calledIn, hostNamed, poweredHost, processNamed, usage, UsageError, type Fault } from './fault.ts';

interface Slow {
  readonly host: string;
  /** Name or program of a process; undefined: the whole machine. */
  readonly process: string | undefined;
  readonly times: number;
}

const MOST = 1_000;

export const slowFault: Fault<Slow> = {
  name: 'slow',
  label: 'Slow CPU',
  usage: 'slow <machine> <n>x | slow <machine>/<process> <n>x',
  summary: 'starves a machine or a process of CPU, so its work takes n times as long and queues up',
  onMap: {
    group: 'machine',
    key: 's',
    icon: 'slow',
    on: ['machine', 'process'],
    command: (where) => `slow ${where} 20x`,
  },
  parse([target, factor, ...rest], scene) {
    if (target === undefined || factor === undefined || rest.length > 0) throw usage(slowFault);
    const slash = target.indexOf('/');
    const host = poweredHost(scene, slash < 0 ? target : target.slice(0, slash)).name;
    if (slash >= 0) processNamed(scene, target);
    const times = /^\d{1,4}x$/.test(factor) ? Number(factor.slice(0, -1)) : 0;
    if (times < 2 || times > MOST) throw new UsageError(`the factor must be between 2x and ${MOST}x, not "${factor}"`);
    return { host, process: slash < 0 ? undefined : target.slice(slash + 1), times };
  },
  targets: (args) => [idOf(args)],
  describe: (args, scene) => `${calledIn(scene, idOf(args))} is ${args.times} times slower`,
  follows: () => ['Requests queue up and are handled in order.'],
  inject(world, args) {
    const { host, process, times } = args;
    // By name and not by process: what is started in its place is as starved.
    const slowdown: Slowdown = { process, times };
    const target = hostNamed(world, host);
    const name = calledIn(world, idOf(args));
    target.slowdowns.push(slowdown);
    review(world, target);
    return {
      heal(healed) {
        target.slowdowns.splice(target.slowdowns.indexOf(slowdown), 1);
        review(healed, target);
        return target.slowdowns.length === 0 ? `${name} is back to normal speed` : `something on ${host} is still slow`;
      },
    };
  },
};

function idOf({ host, process }: Slow): string {
  return process === undefined ? host : `${host}/${process}`;
}

function review(world: World, host: Host): void {
  for (const process of host.processes.values()) setSlow(world, process);
}
