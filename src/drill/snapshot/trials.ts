// Hands out the runs of a snapshot's drill. It imports no cluster, so the page can run it.
import { parseTopology, topologyJson } from '../../cluster/topology.ts';
import { planTrials } from './plan.ts';
import {
  TRIAL_FAILURES,
  withoutRun,
  type TrialJob,
  type TrialResult,
  type TrialsInput,
  type TrialsResult,
  type TrialVerdict,
} from './result.ts';

export interface TrialsOptions {
  /** The most runs at a time. */
  readonly threads: number;
  /** The memory that they may take together. */
  readonly bytes: number;
  /** Is called with the plan, and then with each new result. */
  readonly onProgress?: ((result: TrialsResult, arrived?: TrialResult) => void) | undefined;
  readonly cancel?: AbortSignal | undefined;
  /** The results of a cancelled attempt with the same input, which aren't tried again. */
  readonly earlier?: readonly TrialResult[] | undefined;
}

/** A thread's memory in a zone outage. docs/design/snapshots.md has the measurements. */
const THREAD_BYTES = 200_000_000;
const BYTES_PER_OBJECT = 150_000;

const UNTRIED = withoutRun('untried', 'The drill stopped before it tried this fault.');
const NO_BUDGETS = withoutRun(
  'not-judged',
  "The snapshot doesn't include PodDisruptionBudgets, which decide whether a drain can finish.",
);

/** After `cancel`, it resolves to the results so far. A job that rejects costs only its own verdict. */
export async function runTrials(
  { name, topology: given, only = TRIAL_FAILURES, seed = 1 }: TrialsInput,
  run: (job: TrialJob) => Promise<TrialVerdict>,
  { threads, bytes, onProgress, cancel, earlier }: TrialsOptions,
): Promise<TrialsResult> {
  // No real client reaches these runs, so their recordings carry no secret.
  const parsed = parseTopology({ ...given, door: false, secret: '' });
  const { machines = [], snapshot } = parsed;
  const topology = topologyJson(parsed);
  if (snapshot === undefined) throw new Error('This cluster did not start from a snapshot.');
  let trials =
    earlier ??
    planTrials(machines, snapshot)
      .filter(({ failure }) => only.includes(failure))
      .map((trial) => ({ ...trial, ...(trial.failure === 'drain' && !snapshot.hasBudgets ? NO_BUDGETS : UNTRIED) }));
  if (trials.length === 0)
    return {
      name,
      topology,
      trials,
      obstacle: 'There is no zone to lose, because the nodes are not in several zones.',
    };
  onProgress?.({ name, topology, trials });

  const text = JSON.stringify(topology);
  const waiting = trials.filter(({ status }) => status === 'untried');
  const work = async (): Promise<void> => {
    for (let trial = waiting.shift(); trial !== undefined && !cancel?.aborted; trial = waiting.shift()) {
      const { failure, target } = trial;
      const verdict = await run({ failure, target, topology: text, seed }).catch(lost);
      if (cancel?.aborted) return;
      const arrived = { failure, target, ...verdict };
      trials = trials.with(trials.indexOf(trial), arrived);
      onProgress?.({ name, topology, trials }, arrived);
    }
  };
  // Unlike a queue of all jobs in the pool, this leaves it room for a proof, and bounds the memory of large clusters.
  const affordable = Math.floor(bytes / (THREAD_BYTES + BYTES_PER_OBJECT * snapshot.objects.length));
  await Promise.all(Array.from({ length: Math.max(1, Math.min(threads, affordable)) }, work));
  return { name, topology, trials };
}

const lost = (error: unknown): TrialVerdict =>
  withoutRun('not-judged', `The run did not finish: ${error instanceof Error ? error.message : String(error)}`);
