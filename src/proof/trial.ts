// The entry point for a thread that runs one trial of a search.
import { tryEdits, type EditTrial } from './fields/trial.ts';
import { tryWithout, type ActionTrial } from './prove.ts';

export type ProofTrial = ActionTrial | EditTrial;

export const runTrial = (trial: ProofTrial): Promise<unknown> =>
  'goal' in trial ? tryEdits(trial) : tryWithout(trial);
