import type { Micros } from '../../sim/env.ts';
import type { WorkloadName } from './finding.ts';
import { lostPower, podHistoriesOf, podStateAt, type FailureTrace } from './pod-history.ts';

export interface Downtime {
  readonly from: Micros;
  readonly length: Micros;
  /** It lasted until the run ended. */
  readonly isOpen: boolean;
}

/** The longest time without a Ready Pod on a machine that has power. */
export function downtimeOf(run: FailureTrace, workloads: readonly WorkloadName[]): Downtime | undefined {
  const pods = podHistoriesOf(run, workloads).filter((pod) => !lostPower(run, pod));
  const changes = pods.flatMap(({ versions }) => versions.map(({ at }) => at)).filter((at) => at > run.from);
  let from: Micros | undefined;
  let longest: Downtime | undefined;
  for (const at of [run.from, ...changes.sort((a, b) => a - b), run.world.now]) {
    const isDown = pods.every((pod) => podStateAt(pod, at) !== 'ready');
    if (from !== undefined && at - from > (longest?.length ?? 0)) longest = { from, length: at - from, isOpen: isDown };
    from = isDown ? (from ?? at) : undefined;
  }
  return longest;
}

export const hasNewReadyPod = (run: FailureTrace, workloads: readonly WorkloadName[]): boolean =>
  podHistoriesOf(run, workloads).some(
    (pod) => podStateAt(pod, run.from) === undefined && pod.versions.some(({ state }) => state === 'ready'),
  );
