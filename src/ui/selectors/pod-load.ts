// The load of a pod as a bar and in words.
import { quantityMilliValue } from '../../api/quantity.ts';
import type { World } from '../../observe/model/world.ts';
import { loadOfPod, type PodLoad } from '../../observe/selectors/load.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { CORES } from '../../sim/hardware.ts';
import { holdText } from './pod-hold.ts';

export interface ShownLoad {
  /** Of its CPU limit, or of its machine's cores. */
  readonly percent: number;
  readonly use: string;
  /** Empty: nothing waits. */
  readonly words: string;
}

/** A pod is quiet below both: millicores, and percent of its limit. */
const BUSY = { cpu: 100, percent: 25 };

/** Undefined: the pod is quiet. `isVeiled`: the learner of an exercise must find the cause. */
export function shownLoad(world: World, uid: string, isVeiled = false): ShownLoad | undefined {
  const load = loadOfPod(world, uid);
  if (load === undefined) return undefined;
  const limit = limitOf(world, uid);
  const percent = Math.min(100, Math.round((100 * load.cpu) / (limit ?? CORES * 1_000)));
  const words = [isVeiled ? '' : holdText(load), queueText(load)].filter(Boolean).join(', ');
  if (words === '' && load.cpu < BUSY.cpu && percent < BUSY.percent) return undefined;
  return {
    percent,
    words,
    use: `${load.cpu}m of ${limit === undefined ? `the machine's ${CORES} cores` : `its ${limit}m limit`}`,
  };
}

/** The count includes the requests at work, and each core can have one. */
const queueText = ({ waiting }: PodLoad): string => (waiting > CORES ? `${waiting}\u00a0waiting` : '');

/** Undefined: a container has no limit. */
function limitOf({ pods, sandboxes }: World, uid: string): number | undefined {
  const stored = pods.get(PREFIX.pods + (sandboxes.get(uid)?.pod ?? ''));
  const { containers = [], initContainers = [] } = (stored && readAs('pods', stored).spec) ?? {};
  const limits = [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always')].map(
    ({ resources }) => quantityMilliValue(resources?.limits?.['cpu'] ?? '0'),
  );
  return limits.length === 0 || limits.includes(0) ? undefined : limits.reduce((sum, limit) => sum + limit);
}
