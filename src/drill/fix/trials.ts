import { ManifestDraft, type DraftSource } from '../proposals/draft.ts';
import type { RemedyStep } from '../proposals/plan.ts';
import {
  FAILURE_NAMES,
  patchedInput,
  type CellStatus,
  type DrillCell,
  type DrillInput,
  type DrillResult,
  type FailureName,
} from '../result.ts';
import { allCells } from '../status.ts';

export type DrillFunction = (input: DrillInput) => Promise<DrillResult>;

export const isSameCell = (a: DrillCell, b: DrillCell): boolean => a.workload === b.workload && a.failure === b.failure;

export const cellIn = (result: DrillResult, cell: DrillCell): DrillCell | undefined =>
  allCells(result).find((other) => isSameCell(other, cell));

/** Losing a verdict counts as harm. Numbers of failed requests are not compared, because runs differ in length. */
const RANK: Record<CellStatus, number> = { 'not-judged': 0, failed: 1, accepted: 1, 'not-applicable': 2, passed: 3 };

export const isWorseIn = (result: DrillResult, cell: DrillCell): boolean =>
  RANK[cellIn(result, cell)?.status ?? 'not-judged'] < RANK[cell.status];

/** Drills the application with different sets of steps. Drills are deterministic, so equal files share their results. */
export class FixTrials {
  readonly application: DraftSource;
  /** The failures that the user asked for. */
  readonly failures: readonly FailureName[];
  readonly #input: DrillInput;
  readonly #drill: DrillFunction;
  readonly #done: { patch: string; failures: readonly FailureName[]; result: DrillResult }[];

  constructor(application: DraftSource, input: DrillInput, drill: DrillFunction, before: DrillResult) {
    this.application = application;
    this.failures = input.only ?? FAILURE_NAMES;
    this.#input = input;
    this.#drill = drill;
    this.#done = [{ patch: '{}', failures: this.failures, result: before }];
  }

  /** The result may cover more failures than `only`. It always comes from a single drill. */
  async run(steps: readonly RemedyStep[], only = this.#input.only): Promise<DrillResult> {
    const draft = new ManifestDraft(this.application, steps);
    const patch = JSON.stringify(draft.files);
    const failures = only ?? FAILURE_NAMES;
    const known = this.#done.find(
      (trial) => trial.patch === patch && failures.every((name) => trial.failures.includes(name)),
    );
    if (known !== undefined) return known.result;
    const result = await this.#drill({
      ...patchedInput(this.#input, draft.patch),
      ...(only && { only }),
    });
    this.#done.push({ patch, failures, result });
    return result;
  }
}
