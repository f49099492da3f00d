// The stored versions of each pod in a run. A drill asks about pods that are long gone.
import { isConditionTrue } from '../../api/conditions.ts';
import type { Pod } from '../../api/types.gen.ts';
import { uidOf, versionsOf, type Observed } from '../../observe/model/writes.ts';
import { applicationOf, controllerOf } from '../../observe/notices/pods.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import type { Micros } from '../../sim/env.ts';
import type { FailureName } from '../result.ts';
import { isSameWorkload, type DrillFinding, type WorkloadFact, type WorkloadName } from './finding.ts';

/**
 * A Pod's state as the API records it. It can alternate between `unready` and `ready`, and `deleted` is final.
 *
 * - `unready`: its Ready condition is not True. Every Pod starts here.
 * - `ready`: its Ready condition is True, even if its machine has since lost power.
 * - `deleted`: it is terminating or gone, whatever its Ready condition says.
 */
type PodState = 'unready' | 'ready' | 'deleted';

export interface PodHistory {
  readonly uid: string;
  readonly workload: WorkloadName;
  /** The last version. */
  readonly pod: Partial<Pod>;
  readonly versions: readonly {
    readonly at: Micros;
    readonly pod: Partial<Pod>;
    readonly state: PodState;
  }[];
}

/** A run whose failure began at `from`. */
export interface FailureTrace extends Observed {
  readonly from: Micros;
  readonly failure?: FailureName;
  readonly podHistories: readonly PodHistory[];
}

export function failureTraceOf(run: Observed, from: Micros): FailureTrace {
  const podHistories = new Map<string, PodHistory>();
  for (const key of run.history.byKey.keys()) {
    if (!key.startsWith(PREFIX.pods)) continue;
    for (const { write, before, after } of versionsOf(run, 'pods', key, run.world.now)) {
      const uid = uidOf(write);
      const pod = after ?? before ?? {};
      const readiness = isConditionTrue(pod.status?.conditions, 'Ready') ? 'ready' : 'unready';
      const state = after === undefined || pod.metadata?.deletionTimestamp ? 'deleted' : readiness;
      const earlier = podHistories.get(uid)?.versions ?? [];
      podHistories.set(uid, { uid, workload: ownerOf(pod), pod, versions: [...earlier, { at: write.at, pod, state }] });
    }
  }
  return { world: run.world, history: run.history, from, podHistories: [...podHistories.values()] };
}

function ownerOf(pod: Partial<Pod>): WorkloadName {
  const owner = controllerOf(pod);
  const name = applicationOf(pod);
  const kind = owner?.kind === 'ReplicaSet' && owner.name !== name ? 'Deployment' : (owner?.kind ?? 'Pod');
  return { kind, namespace: pod.metadata?.namespace ?? '', name };
}

/** Undefined: the pod does not exist yet. */
export const podStateAt = ({ versions }: PodHistory, at: Micros) =>
  versions.findLast((version) => version.at <= at)?.state;

export const podHistoriesOf = ({ podHistories }: FailureTrace, workloads: readonly WorkloadName[]): PodHistory[] =>
  podHistories.filter(({ workload }) => workloads.some((one) => isSameWorkload(one, workload)));

export const readyBefore = (run: FailureTrace, workload: WorkloadName): PodHistory[] =>
  podHistoriesOf(run, [workload]).filter((podHistory) => podStateAt(podHistory, run.from) === 'ready');

export function findingAbout(
  run: FailureTrace,
  { kind, namespace, name }: WorkloadName,
  fact: WorkloadFact,
): DrillFinding {
  const workload = { kind, namespace, name };
  return { ...fact, workload, pods: readyBefore(run, workload).length };
}

export const isOff = ({ world }: FailureTrace, node = ''): boolean => world.machines.get(node)?.state === 'off';
export const lostPower = (run: FailureTrace, { pod }: PodHistory): boolean => isOff(run, pod.spec?.nodeName);
