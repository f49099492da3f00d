// Searches for one patch that makes failed cells pass. It imports no cluster, so the page can run it.
import { counted, listed } from '../../observe/selectors/words.ts';
import { readApplication } from '../application/read.ts';
import { isSameWorkload, type WorkloadName } from '../causes/finding.ts';
import { ManifestDraft, UNEDITABLE, type DraftSource } from '../proposals/draft.ts';
import { planRemedies, type RemedyStep } from '../proposals/plan.ts';
import { FAILURE_NAMES, type DrillCell, type DrillInput, type DrillResult, type FixResult } from '../result.ts';
import { allCells } from '../status.ts';
import { findHarm } from './harm.ts';
import { pruneSteps, type FixStep } from './prune.ts';
import { cellIn, FixTrials, isSameCell, type DrillFunction } from './trials.ts';

/** An overloaded workload could ask for more replicas forever. */
const MAX_ROUNDS = 5;

interface FixOptions {
  /** The result for the input, if it is already known. */
  readonly before?: DrillResult | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
}

/** The steps that were tried together, and the drill of all of them. */
interface Attempt {
  readonly application: DraftSource;
  /** Why a step must not be tried again, by its key. */
  readonly harmful: ReadonlyMap<string, string>;
  readonly steps: readonly FixStep[];
  readonly draft: ManifestDraft;
  readonly result: DrillResult;
}

/** Adds remedies until none is left, and drops the needless ones. If one does harm, it starts again without it. Rejects if `drill` does. */
export async function fixDrill(
  input: DrillInput,
  drill: DrillFunction,
  { before, onProgress }: FixOptions = {},
): Promise<FixResult> {
  before ??= await drill(input);
  if (failedCells(before).length === 0)
    return { before, after: before, patch: '', files: {}, changes: [], unfixed: [] };
  const trials = new FixTrials(await readDraftSource(input), input, drill, before);
  const otherFailures = FAILURE_NAMES.filter((name) => !trials.failures.includes(name));
  const harmful = new Map<string, string>();
  for (;;) {
    const attempt = await addRemedies(trials, harmful, onProgress);
    let harm = await findHarm(trials, attempt.steps, trials.failures);
    if (harm === undefined) {
      onProgress?.('Checking which changes are needed');
      const kept = await pruneSteps(trials, attempt.steps);
      // `only` limits what gets fixed, but the patch must not break anything else.
      if (otherFailures.length > 0) onProgress?.('Checking that no other failure gets worse');
      harm = await findHarm(trials, kept, otherFailures);
      if (harm === undefined) return { before, ...describeFix(attempt, kept, await trials.run(kept)) };
    }
    harmful.set(harm.key, harm.reason);
  }
}

async function readDraftSource(input: DrillInput): Promise<DraftSource> {
  const application = await readApplication(input);
  if (application.chartPath === undefined) return application;
  const { chartDraft } = await import('../chart/find-values.ts');
  return { ...application, chart: chartDraft(input, application.chartPath) };
}

const failedCells = (result: DrillResult): DrillCell[] => allCells(result).filter(({ status }) => status === 'failed');

const rowId = ({ workloads }: DrillResult, workload: WorkloadName): string =>
  workloads.find((row) => isSameWorkload(row, workload))?.id ?? workload.name;

/** One problem can hide another, and a remedy can need a second one, so each round starts from the latest findings. */
async function addRemedies(
  trials: FixTrials,
  harmful: Attempt['harmful'],
  onProgress: FixOptions['onProgress'],
): Promise<Attempt> {
  const { application } = trials;
  const planned = new Map<string, FixStep>();
  for (let round = 0; ; round++) {
    const steps = [...planned.values()];
    const attempt = {
      application,
      harmful,
      steps,
      draft: new ManifestDraft(application, steps),
      result: await trials.run(steps),
    };
    if (round === MAX_ROUNDS) return attempt;
    for (const cell of failedCells(attempt.result))
      for (const step of planCell(attempt, cell).steps) {
        if (!planned.has(step.key)) planned.set(step.key, { ...step, cells: [] });
        planned.get(step.key)?.cells.push(cell);
      }
    if (planned.size === steps.length) return attempt;
    onProgress?.(`Trying ${counted(planned.size, 'change')}`);
  }
}

/** The steps that may help a failed cell, and the reasons why others are ruled out. */
function planCell({ application, harmful, draft, result, steps: earlier }: Attempt, cell: DrillCell) {
  const steps: RemedyStep[] = [];
  const reasons: string[] = [];
  for (const workload of application.workloads) {
    const id = rowId(result, workload);
    const refuse = (reason: string) => reasons.push(`There is no safe change for ${id}, because ${reason}.`);
    const plan = planRemedies(cell.failure, cell.findings, draft.contextOf(workload), { precautions: false });
    if (plan.refusal !== undefined) refuse(plan.refusal);
    const own = earlier.filter((step) => isSameWorkload(step.workload, workload));
    for (const step of plan.steps) {
      const harm = harmful.get(step.key);
      if (harm !== undefined) reasons.push(harm);
      else if (cellIn(result, { ...cell, workload: id })?.status === 'accepted')
        reasons.push(`It depends on ${id}, whose weakness the drill file accepts.`);
      else {
        const { applied, refusals } = new ManifestDraft(application, [...own, step]);
        if (applied.has(step)) steps.push(step);
        else if (refusals.has(step)) reasons.push(`For ${id}, ${refusals.get(step)}.`);
        else refuse(UNEDITABLE);
      }
    }
  }
  return { steps, reasons };
}

function describeFix(attempt: Attempt, kept: readonly RemedyStep[], after: DrillResult): Omit<FixResult, 'before'> {
  const draft = new ManifestDraft(attempt.application, kept);
  const changes = [...draft.applied].map(([{ workload }, { title, caution }]) => ({
    workload: rowId(after, workload),
    title,
    ...(caution === undefined ? {} : { caution: `${caution.charAt(0).toUpperCase()}${caution.slice(1)}.` }),
  }));
  const unfixed = failedCells(after).map((cell) => ({
    workload: cell.workload,
    failure: cell.failure,
    reason: whyUnfixed(attempt, cellIn(attempt.result, cell) ?? cell),
  }));
  return { after, patch: draft.diff(), ...draft.patch, changes, unfixed };
}

function whyUnfixed(attempt: Attempt, cell: DrillCell): string {
  const { reasons } = planCell(attempt, cell);
  if (reasons.length > 0) return [...new Set(reasons)].join(' ');
  const tried = attempt.steps.filter(({ cells }) => cells.some((other) => isSameCell(other, cell)));
  const titles = [...new Set(tried.map(({ title }) => title))];
  const summary = titles.length > 0 ? `It still failed with ${listed(titles)}.` : 'The drill knows no remedy.';
  return `${summary} ${cell.cause ?? cell.outcome}`;
}
