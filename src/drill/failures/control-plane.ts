import { controlPlaneMachines } from '../../cluster/topology.ts';
import type { DrillFailure } from './failure.ts';
import { POWER_RECOVERY, POWER_RULE } from './power-loss.ts';
import { STABILITY_WINDOW } from './recovery.ts';

export const controlPlaneFailure: DrillFailure = {
  plan: () => [{}],
  async inject({ run }) {
    for (const { name } of controlPlaneMachines(run.topology)) run.fault(`power-off ${name}`);
    // A probe that asks the API server does its harm late, so served visits do not end this run.
    await run.runFor(POWER_RECOVERY + STABILITY_WINDOW);
    return { rule: POWER_RULE };
  },
};
