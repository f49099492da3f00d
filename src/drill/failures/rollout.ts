import { MAX_TOTAL_RATE } from '../../api/visitors.ts';
import { num } from '../../cli/kubectl/object.ts';
import { shellWord } from '../../lib/shell-word.ts';
import type { DrillWorkload } from '../application/application.ts';
import { visitLines } from '../entries/lines.ts';
import { noVisitFails } from '../rules.ts';
import { SPIKE_FACTOR, subjectsOf, type DrillStage, type Subject } from '../stage.ts';
import type { DrillFailure, DrillStall } from './failure.ts';
import { delayEndpoints, ReplacementWatch } from './replacement.ts';
import { hitWorkloads, workloadTargets } from './workload-targets.ts';

const NO_ROLLOUT = 'The Pods under test are not part of a workload with automatic rollouts.';

export const rolloutSkipReason = ({ needs }: Subject) =>
  needs.some(({ newVersion }) => newVersion) ? undefined : NO_ROLLOUT;

export function planRollouts(stage: DrillStage) {
  const { entries, workloads } = stage;
  if (subjectsOf(stage).every(rolloutSkipReason)) return NO_ROLLOUT;
  // Workloads behind one entry can stand in for each other. A caller fails with a workload that it calls in any case.
  return workloadTargets(
    stage,
    workloads.filter(({ newVersion }) => newVersion),
    entries.map((entry) => entry.workloads),
  );
}

const isPartial = (workloads: readonly DrillWorkload[]): boolean =>
  workloads.length > 1 ||
  workloads.some(({ object }) => num(object, 'spec', 'updateStrategy', 'rollingUpdate', 'partition'));

export const rolloutFailure: DrillFailure = {
  plan: planRollouts,
  skipReason: rolloutSkipReason,
  async prepare(stage) {
    // A rollout of few among many pods meets few visits. More visitors make its verdict sure, unless they could overload the pods.
    const partial = stage.entries.filter(
      ({ workloads, needs }) => isPartial(workloads) && !needs.some((workload) => workload.costsKnown),
    );
    const spare = MAX_TOTAL_RATE - stage.entries.length * stage.rate;
    const rate = Math.min(SPIKE_FACTOR * stage.rate, stage.rate + Math.floor(spare / partial.length));
    for (const line of visitLines(partial, rate)) await stage.run.must(line);
    await delayEndpoints(stage);
  },
  async inject(stage, target) {
    const workloads = hitWorkloads(stage, target);
    const watch = new ReplacementWatch(stage);
    const stalls: DrillStall[] = [];
    for (const { newVersion } of workloads) if (newVersion) await stage.run.must(newVersion.working);
    for (const workload of workloads) {
      const { kind, namespace, name } = workload;
      const line = `kubectl -n ${shellWord(namespace)} rollout status ${kind.toLowerCase()} ${shellWord(name)}`;
      if (!(await watch.follow(line))) stalls.push(...watch.stallsOf(`The rollout of ${name}`, [workload]));
    }
    await watch.finish();
    return { rule: noVisitFails, stalls };
  },
};
