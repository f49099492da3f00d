import type { DrillFailure } from './failure.ts';
import { planPowerLoss, injectPowerLoss, runsElsewhere } from './power-loss.ts';

export const machineFailure: DrillFailure = {
  plan: (stage) => planPowerLoss(stage, ({ name }) => name),
  isUnaffected: runsElsewhere,
  inject: injectPowerLoss,
};
