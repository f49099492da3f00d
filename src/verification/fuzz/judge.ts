import { shrink } from '../../lib/shrink.ts';
import { runPlan, shortfall, type RandomPlan, type RunReport } from './random-run.ts';
import { replayCommand } from './command-line.ts';
import { scenarioLines, withInputs } from './shrink.ts';

/** Returns the problems of a run, one per line. With `minutes`, too few events in that time count as a problem. */
export function judge(report: RunReport, minutes: number | undefined): string[] {
  const problems = report.violations.map(({ invariant, at, text }) => `${invariant} at ${at / 1_000_000} s: ${text}`);
  if (problems.length > 0) return problems;
  const few = minutes === undefined ? undefined : shortfall(report, minutes);
  return few === undefined ? [] : [`too little happened: ${few}`];
}

/** Finds the fewest inputs that still violate the invariant. Returns them as a scenario and as a replay command. */
export async function shrunk(plan: RandomPlan, minutes: number, invariant: string, runs: number): Promise<string[]> {
  const fails = async (kept: readonly number[]): Promise<boolean> => {
    const { violations } = await runPlan(withInputs(plan, kept));
    return violations.some((violation) => violation.invariant === invariant);
  };
  const kept = await shrink(plan.inputs.length, fails, runs);
  return [...scenarioLines(withInputs(plan, kept)), replayCommand(plan, minutes, kept.join(','))];
}
