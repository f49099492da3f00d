// The present load of pods and addresses.
import { SECOND } from '../../sim/env.ts';
import type { GroupLoad } from '../../sim/load-records.ts';
import { addCounts, NO_VISITS, RECENT_SECONDS } from '../model/fold-traffic.ts';
import type { VisitCounts, World } from '../model/world.ts';

/** Thousandths. Short bursts stay below this share. */
const HELD_BACK = 250;

export interface PodLoad extends GroupLoad {
  /** The CPU limit of a container holds the pod back. */
  readonly atLimit: boolean;
  /** Other pods take CPU that this one wants. */
  readonly starved: boolean;
}

/** Amounts add up. The shares are those of the container that waits most. */
export function totalLoad(loads: readonly GroupLoad[]): PodLoad {
  const sum = (field: keyof GroupLoad): number => loads.reduce((total, load) => total + load[field], 0);
  const most = (field: keyof GroupLoad): number => Math.max(0, ...loads.map((load) => load[field]));
  const throttled = most('throttled');
  const contended = most('contended');
  const amounts = { cpu: sum('cpu'), memory: sum('memory'), waiting: sum('waiting') };
  return { ...amounts, throttled, contended, atLimit: throttled >= HELD_BACK, starved: contended >= HELD_BACK };
}

/** `uid`: of the pod's sandbox. Undefined: its machine reports no load of it. */
export function loadOfPod({ sandboxes, loads }: World, uid: string): PodLoad | undefined {
  const sandbox = sandboxes.get(uid);
  const found = [...(sandbox?.containers.values() ?? [])].flatMap(
    ({ id }) => loads.get(`${sandbox?.node}/${id}`) ?? [],
  );
  return found.length === 0 ? undefined : totalLoad(found);
}

/** The visits of an address that have ended in this second and the nine before it. */
export function recentCounts({ visits, now }: World, url: string): VisitCounts {
  const seconds = visits.get(url)?.seconds ?? [];
  return seconds.filter(({ at }) => now - at < RECENT_SECONDS * SECOND).reduce(addCounts, NO_VISITS);
}
