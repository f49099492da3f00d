import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';
import { isLight } from '../../observe/model/light-nodes.ts';
import { machineOf } from '../../observe/model/node-names.ts';
import { leaderBlocker, processBlocker, writeBlocker, type Blocker } from './blockers.ts';

/** Work that is due but not done. The trace has no record of an absence, so the page compares duties with facts. */
export interface Missing {
  readonly does: string;
  /** The last time it was done. */
  readonly last?: Micros;
  readonly due?: Micros;
  /** The first thing that prevents it. */
  readonly blocker?: Blocker;
}

interface Duty {
  /** `about`: the node, or the program that leads. */
  readonly does: (about: string) => string;
  readonly every?: Micros;
  /** The object that shows when it was done last. */
  readonly shownBy?: (about: string) => string;
  readonly blocker: (world: World, about: string) => Blocker | undefined;
}

const kubeletWrites = (world: World, node: string): Blocker | undefined =>
  writeBlocker(world, machineOf(world, node), 'kubelet');
const kubeletWorks = (world: World, node: string): Blocker | undefined =>
  processBlocker(world, machineOf(world, node), 'kubelet') ??
  (isLight(world, machineOf(world, node)) ? undefined : processBlocker(world, machineOf(world, node), 'containerd'));

const DUTIES = {
  'node lease': {
    does: (node) => `kubelet renews the Lease for ${node}`,
    every: 10 * SECOND,
    shownBy: (node) => `${PREFIX.leases}kube-node-lease/${node}`,
    blocker: kubeletWrites,
  },
  'leader lease': {
    does: (program) => `a ${program} renews the Lease`,
    every: 2 * SECOND,
    shownBy: (program) => `${PREFIX.leases}kube-system/${program}`,
    blocker: leaderBlocker,
  },
  'pod sync': { does: (node) => `kubelet starts and stops containers on ${node}`, blocker: kubeletWorks },
  'pod status': { does: (node) => `kubelet on ${node} reports this Pod's status`, blocker: kubeletWrites },
  schedule: {
    does: () => 'scheduler chooses a node for this Pod',
    blocker: (world) => leaderBlocker(world, 'kube-scheduler'),
  },
  reconcile: {
    does: () => 'controller-manager reconciles this object',
    blocker: (world) => leaderBlocker(world, 'kube-controller-manager'),
  },
} as const satisfies Readonly<Record<string, Duty>>;

/** A renewal may take this much longer than its period before it counts as missing. */
const SLACK: Micros = 2 * SECOND;

/** The duties that are prevented or late. */
export function missingWork(world: World, about: string, ...names: readonly (keyof typeof DUTIES)[]): Missing[] {
  return names.flatMap((name) => {
    const duty: Duty = DUTIES[name];
    const blocker = duty.blocker(world, about);
    const last = duty.shownBy === undefined ? undefined : world.objects.get(duty.shownBy(about))?.at;
    const due = last === undefined || duty.every === undefined ? undefined : last + duty.every;
    // Periodic work is judged by its deadline, and other work by whether anything blocks it.
    const isOnTrack = due === undefined ? blocker === undefined : due + SLACK > world.now;
    if (isOnTrack) return [];
    return [
      {
        does: duty.does(about),
        ...(last === undefined ? {} : { last }),
        ...(due === undefined ? {} : { due }),
        ...(blocker === undefined ? {} : { blocker }),
      },
    ];
  });
}
