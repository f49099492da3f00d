import { conditionOf } from '../../api/conditions.ts';
import type { Overload } from '../../observe/diagnosis/overload.ts';
import { between } from '../../observe/model/ring.ts';
import { list } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { isSameWorkload, type DrillFinding, type WorkloadName } from './finding.ts';
import { findingAbout, readyBefore, type FailureTrace } from './pod-history.ts';

const WINDOW = 5 * SECOND;
/** Visits reach pods at random, so a pod that is busy for more than half of the time has queues. */
const HEADROOM = 2;
/** A rush has five times the visitors. */
const MAX_GROWTH = 5;

export function findingOfOverload(run: FailureTrace, overload: Overload, probe?: string): DrillFinding | undefined {
  const { at, server, pod, pods, urls, shortage } = overload;
  const { workload } = run.podHistories.find(({ uid }) => uid === pod.metadata?.uid) ?? {};
  if (workload === undefined) return undefined;
  // A server with a queue works as fast as it can.
  const done = between(run.history.works, at - WINDOW, at).filter(({ source }) => source === server).length;
  const asked = between(run.history.answers, at - WINDOW, at).filter(({ url }) => urls.includes(url)).length;
  const estimate = done > 0 && asked > 0 ? Math.ceil((HEADROOM * asked) / done) : Infinity;
  const needed = Math.max(pods + 1, Math.min(estimate, MAX_GROWTH * readyBefore(run, workload).length));
  const { conditions } = autoscalerOf(run, workload)?.status ?? {};
  const lacksMetrics = conditionOf(conditions, 'ScalingActive')?.status === 'False';
  const isAtMaxReplicas = conditionOf(conditions, 'ScalingLimited')?.reason === 'TooManyReplicas';
  const autoscaler = isAtMaxReplicas ? 'at-maximum' : lacksMetrics ? 'no-metric' : undefined;
  return findingAbout(run, workload, { kind: 'overload', shortage: shortage.kind, needed, probe, autoscaler });
}

export function findingsOfScaling(run: FailureTrace, workload: WorkloadName): DrillFinding[] {
  const decisions = run.history.autoscalings.get(autoscalerOf(run, workload)?.metadata?.uid ?? '') ?? [];
  const to = Math.max(...decisions.filter(({ at }) => at >= run.from).map(({ replicas }) => replicas));
  return to > readyBefore(run, workload).length ? [findingAbout(run, workload, { kind: 'scaled', to })] : [];
}

function autoscalerOf({ world }: FailureTrace, workload: WorkloadName) {
  return list(world, 'horizontalpodautoscalers', workload.namespace).find(
    ({ spec }) => spec && isSameWorkload({ ...workload, ...spec.scaleTargetRef }, workload),
  );
}
