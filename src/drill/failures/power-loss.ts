import { namesOf, type Machine } from '../../cluster/topology.ts';
import { SECOND } from '../../sim/env.ts';
import type { FailurePlan, FailureTarget } from '../job-data.ts';
import { keepsAThird, recovers } from '../rules.ts';
import { subjectsOf, type DrillStage, type Subject } from '../stage.ts';
import { workloadPods } from '../workload-pods.ts';
import type { InjectedFailure } from './failure.ts';
import { awaitRecovery } from './recovery.ts';
import { worstLabel, worstFailureDomains } from './targets.ts';

export const POWER_RECOVERY = 90 * SECOND;
export const POWER_RULE = recovers(30 * SECOND, POWER_RECOVERY);

/** `domainOf` gives the same name to machines that lose power together. */
export function planPowerLoss(stage: DrillStage, domainOf: (machine: Machine) => string): FailurePlan {
  const { machines } = stage;
  const groups = subjectsOf(stage)
    .flatMap((entry) => tiersOf(stage, entry))
    .map((tier) => tier.flatMap((name) => machines.filter((machine) => machine.name === name).map(domainOf)));
  const { size } = new Set(groups.flat());
  if (size === 0) return 'None of the Pods under test run on a machine that the drill can power off.';
  return worstFailureDomains(groups).map((place) => ({
    label: worstLabel(size, place),
    machines: namesOf(machines.filter((machine) => domainOf(machine) === place)),
  }));
}

export function runsElsewhere(stage: DrillStage, { machines = [] }: FailureTarget, entry: Subject): boolean {
  const places = tiersOf(stage, entry).flat();
  return places.length > 0 && !places.some((name) => machines.includes(name));
}

export async function injectPowerLoss(stage: DrillStage, { machines = [] }: FailureTarget): Promise<InjectedFailure> {
  const depleted = stage.entries.filter((entry) => !tiersOf(stage, entry).every((tier) => keepsAThird(tier, machines)));
  for (const name of machines) stage.run.fault(`power-off ${name}`);
  await awaitRecovery(stage, POWER_RULE, POWER_RECOVERY);
  return { rule: POWER_RULE, depleted };
}

/** The machine of each pod: one list for the entry, and one for each workload that it calls with those that can stand in for it. */
function tiersOf({ run, entries }: DrillStage, { workloads, needs }: Subject): string[][] {
  const called = needs
    .filter((workload) => !workloads.includes(workload))
    .map((workload) => entries.find((entry) => entry.workloads.includes(workload))?.workloads ?? [workload]);
  return [workloads, ...called].map((tier) => workloadPods(run, tier).map(({ spec }) => spec.nodeName ?? ''));
}
