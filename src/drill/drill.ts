// Hands out the runs of a drill and joins their results. It imports no cluster, so the page can run it.
import { MINOR_VERSIONS } from '../api/releases.ts';
import { withAccepted } from './accept.ts';
import { unjudged, type DrillJob, type DrillJobResult, type RunVerdict } from './job-data.ts';
import {
  FAILURE_NAMES,
  withoutVerdict,
  type DrillInput,
  type DrillProgress,
  type DrillResult,
  type FailureName,
  type FailureResult,
} from './result.ts';
import { downtimeWarnings, rowOfRuns } from './rows.ts';

export type { DrillJob, DrillJobResult };

const CHEAPEST_FIRST: readonly FailureName[] = [
  'crash',
  'rollout',
  'bad-rollout',
  'drain',
  'machine',
  'zone',
  'rush',
  'control-plane',
];
/** This many failures begin before the plan is known. Each of them is wasted if the application does not start. */
const PLANNING_JOBS = 2;

/** `run` gets many jobs at once and may queue them. A job that rejects costs only its own cells, unless `cancel` is aborted. */
export async function runDrill(
  input: DrillInput,
  run: (job: DrillJob) => Promise<DrillJobResult>,
  onProgress?: (progress: DrillProgress) => void,
  cancel?: AbortSignal,
): Promise<DrillResult> {
  const reason = validateOptions(input);
  if (reason !== undefined) return withoutVerdict(reason);
  const names = CHEAPEST_FIRST.filter((name) => input.only?.includes(name) ?? true);
  const lost = (error: unknown): DrillJobResult => {
    if (cancel?.aborted) throw error;
    return {
      head: withoutVerdict(`The run did not finish: ${error instanceof Error ? error.message : String(error)}`),
    };
  };
  const planningJobs = new Map<FailureName, Promise<DrillJobResult>>();
  // All planning jobs start identically, so they produce the same plan. If they are lost, the next failures take over.
  const planFrom = (start: number): Promise<DrillJobResult> => {
    const next = start + PLANNING_JOBS;
    for (const failure of names.slice(start, next)) planningJobs.set(failure, run({ input, failure }));
    return Promise.any(planningJobs.values()).catch(({ errors }: AggregateError) =>
      next < names.length && !cancel?.aborted ? planFrom(next) : lost(errors[0]),
    );
  };
  const { head, planned } = await planFrom(0);
  if (planned === undefined) {
    await Promise.allSettled(planningJobs.values());
    return { ...head, failures: [] };
  }

  const rows = new Map<FailureName, FailureResult>();
  const finished = new Map<FailureName, readonly RunVerdict[]>();
  const finish = (failure: FailureName, verdicts: readonly RunVerdict[]): void => {
    finished.set(failure, verdicts);
    rows.set(failure, rowOfRuns(failure, verdicts, planned));
  };
  const result = (): DrillResult => {
    const failures = FAILURE_NAMES.flatMap((name) => rows.get(name) ?? []);
    const warnings = [...head.warnings, ...downtimeWarnings(finished, planned)];
    return withAccepted({ ...head, failures, warnings }, planned.application.settings);
  };
  const runs = names.flatMap((name) => (typeof planned.plans[name] === 'string' ? [] : planned.plans[name])).length;
  let finishedRuns = 0;

  const judge = async (failure: FailureName): Promise<void> => {
    const plan = planned.plans[failure];
    if (typeof plan === 'string') return finish(failure, []);
    const verdicts: RunVerdict[] = [];
    let left = plan.length;
    const jobs = plan.map(async (target, i) => {
      // A planning job has already started on its failure's first target.
      const started = i === 0 ? planningJobs.get(failure) : undefined;
      const job = await (started ?? run({ input, failure, target })).catch(lost);
      const { reason = '', ...evidence } = job.head.obstacle ?? {};
      verdicts[i] = job.verdict ?? { ...unjudged(reason), ...evidence };
      left--;
      if (left === 0) finish(failure, verdicts);
      finishedRuns++;
      onProgress?.({ result: result(), finishedRuns, runs });
    });
    await Promise.all(jobs);
  };
  await Promise.all([...names.map(judge), Promise.allSettled(planningJobs.values())]);
  return result();
}

function validateOptions({ only, seed = 1, kubernetesVersion }: DrillInput): string | undefined {
  if (kubernetesVersion !== undefined && !MINOR_VERSIONS.includes(kubernetesVersion))
    return `The Kubernetes version must be ${MINOR_VERSIONS.join(' or ')}, not ${kubernetesVersion}.`;
  const unknown = only?.find((name) => !FAILURE_NAMES.includes(name));
  const known = `Valid names: ${FAILURE_NAMES.join(', ')}.`;
  if (unknown !== undefined) return `Unknown failure "${unknown}". ${known}`;
  if (only?.length === 0) return `"only" must list at least one failure. ${known}`;
  return Number.isSafeInteger(seed) && seed >= 0 ? undefined : `The seed must be a whole number, not ${seed}.`;
}
