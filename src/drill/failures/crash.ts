import { SECOND } from '../../sim/env.ts';
import { recovers } from '../rules.ts';
import { subjectsOf } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';
import type { DrillFailure } from './failure.ts';
import { awaitRecovery } from './recovery.ts';
import { hitWorkloads, workloadTargets } from './workload-targets.ts';

const RECOVERY = 60 * SECOND;
const RULE = recovers(5 * SECOND, RECOVERY);
const MAX_RESTART = 10 * SECOND;

export const crashFailure: DrillFailure = {
  plan(stage) {
    const groups = subjectsOf(stage).map(({ needs }) => needs);
    const targets = workloadTargets(stage, [...new Set(groups.flat())], groups);
    return targets.length > 0 ? targets : 'The Pods under test are not part of a long-running workload.';
  },
  isUnaffected: (stage, target, { needs }) =>
    needs.length > 0 && !hitWorkloads(stage, target).some((workload) => needs.includes(workload)),
  async inject(stage, target) {
    const { run } = stage;
    const victims = new Map(
      hitWorkloads(stage, target).map((workload) => [
        workloadPods(run, [workload])[0]?.metadata.uid,
        workload.container,
      ]),
    );
    const processes = () =>
      [...run.view.containers.values()]
        .filter(({ uid, container, state }) => state === 'running' && victims.get(uid) === container)
        .map(({ node, id }) => `${node}/${id}`)
        .filter((process) => run.view.processes.has(process));
    // The length of the first outage depends on the phases of timers. The second has the kubelet's back-off of 10 s.
    const first = processes();
    for (const process of first) run.fault(`kill ${process}`);
    await run.until(
      () => processes().filter((process) => !first.includes(process)).length === first.length,
      MAX_RESTART,
    );
    for (const process of processes()) run.fault(`kill ${process}`);
    await awaitRecovery(stage, RULE, RECOVERY);
    return { rule: RULE };
  },
};
