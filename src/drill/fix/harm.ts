import type { RemedyStep } from '../proposals/plan.ts';
import type { FailureName } from '../result.ts';
import { allCells } from '../status.ts';
import { cellIn, isWorseIn, type FixTrials } from './trials.ts';

/** Finds a step that makes a cell of these failures worse than it is in the user's files. */
export async function findHarm(
  trials: FixTrials,
  steps: readonly RemedyStep[],
  failures: readonly FailureName[],
): Promise<{ readonly key: string; readonly reason: string } | undefined> {
  if (steps.length === 0 || failures.length === 0) return undefined;
  let result = await trials.run(steps, failures);
  const unsafe = allCells(result).filter(({ status }) => status !== 'passed' && status !== 'not-applicable');
  const doubtful = failures.filter(
    (name) => result.obstacle !== undefined || unsafe.some(({ failure }) => failure === name),
  );
  if (doubtful.length === 0) return undefined;
  const harmed = allCells(await trials.run([], doubtful)).find((cell) => isWorseIn(result, cell));
  if (harmed === undefined) return undefined;

  // Bisects: the first `good` steps leave the cell alone, and the first `bad` steps harm it.
  let [good, bad] = [0, steps.length];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    const trial = await trials.run(steps.slice(0, middle), [harmed.failure]);
    if (isWorseIn(trial, harmed)) [bad, result] = [middle, trial];
    else good = middle;
  }
  const cell = cellIn(result, harmed);
  const effect = result.obstacle
    ? `the application did not start. ${result.obstacle.reason}`
    : `${harmed.failure} got worse for ${harmed.workload}. ${cell?.cause ?? cell?.outcome ?? ''}`;
  const step = steps[good];
  return step && { key: step.key, reason: `The drill tried ${step.title} for ${step.workload.name}, but ${effect}` };
}
