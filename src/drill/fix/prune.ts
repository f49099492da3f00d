import { sortBy } from '../../lib/order.ts';
import type { RemedyStep } from '../proposals/plan.ts';
import type { DrillCell } from '../result.ts';
import { allCells } from '../status.ts';
import { isSameCell, isWorseIn, type FixTrials } from './trials.ts';

export interface FixStep extends RemedyStep {
  /** The failed cells that asked for it. */
  readonly cells: DrillCell[];
}

/** Drops the steps that no cell needs. To save runs, it tests each step only against the cells that asked for it, and then checks the whole. */
export async function pruneSteps(trials: FixTrials, steps: readonly FixStep[]): Promise<readonly FixStep[]> {
  const goal = allCells(await trials.run(steps));
  const passed = goal.filter(({ status }) => status === 'passed');
  /** Cells that turned out to need a step that they had not asked for. */
  const dependent: DrillCell[] = [];
  const cellsOf = (step: FixStep) => [
    ...passed.filter((cell) => step.cells.some((own) => isSameCell(own, cell))),
    ...dependent,
  ];
  for (;;) {
    let kept = steps.filter((step) => cellsOf(step).length > 0);
    for (const batch of independentBatches(kept, cellsOf)) {
      let spare = batch;
      const rest = () => kept.filter((step) => !spare.includes(step));
      const shortestFirst = sortBy(batch.flatMap(cellsOf), ({ seconds }) => seconds);
      for (const failure of new Set(shortestFirst.map((cell) => cell.failure))) {
        const atRisk = (step: FixStep) => cellsOf(step).filter((cell) => cell.failure === failure);
        if (spare.flatMap(atRisk).length === 0) continue;
        const result = await trials.run(rest(), [failure]);
        spare = spare.filter((step) => !atRisk(step).some((cell) => isWorseIn(result, cell)));
      }
      kept = rest();
    }
    const result = await trials.run(kept);
    const lost = goal.filter((cell) => isWorseIn(result, cell));
    if (lost.length === 0) return kept;
    // Only a run that broke can contradict an earlier one. The full set is still proven.
    if (lost.some((cell) => dependent.includes(cell))) return steps;
    dependent.push(...lost);
  }
}

/** One drill can test the same remedy on several workloads, as long as no row depends on two of them. */
function independentBatches(steps: readonly FixStep[], cellsOf: (step: FixStep) => DrillCell[]): FixStep[][] {
  const batches: FixStep[][] = [];
  for (const step of steps) {
    const rows = new Set(cellsOf(step).map(({ workload }) => workload));
    const fits = (other: FixStep) =>
      other.title === step.title && !cellsOf(other).some(({ workload }) => rows.has(workload));
    const batch = batches.find((batch) => batch.every(fits));
    if (batch === undefined) batches.push([step]);
    else batch.push(step);
  }
  return batches;
}
