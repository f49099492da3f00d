import { namesOf } from '../../cluster/topology.ts';
import type { FailureTarget } from '../job-data.ts';
import { subjectsOf, type DrillStage } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';
import type { DrillFailure } from './failure.ts';
import { planPowerLoss, injectPowerLoss, runsElsewhere } from './power-loss.ts';

export const zoneFailure: DrillFailure = {
  plan(stage) {
    if (new Set(stage.machines.map(({ zone }) => zone)).size < 2) return 'The cluster has only one zone.';
    const plan = planPowerLoss(stage, ({ zone = '' }) => zone);
    return typeof plan === 'string' ? plan : [...plan, ...emptiestZone(stage)];
  },
  isUnaffected: runsElsewhere,
  inject: injectPowerLoss,
};

/** In an empty cluster, a tie in the scheduler can spread pods by luck. In this run, one zone wins each tie. */
function emptiestZone(stage: DrillStage): FailureTarget[] {
  const { run, machines } = stage;
  if (subjectsOf(stage).every(({ workloads }) => workloadPods(run, workloads).length < 2)) return [];
  const zone = machines[0]?.zone;
  const inside = namesOf(machines.filter((machine) => machine.zone === zone));
  const busy = namesOf(machines.filter((machine) => machine.zone !== zone));
  return [{ label: `${zone}, which had the most room`, machines: inside, busy }];
}
