// The threads of drills. Each of them runs this file's bundle, so load it with `import()`.
import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { runDrill, type DrillJob, type DrillJobResult } from '../../drill/drill.ts';
import type { DrillInput, DrillProgress, DrillResult } from '../../drill/result.ts';
import type { TrialJob, TrialsInput, TrialsResult, TrialVerdict } from '../../drill/snapshot/result.ts';
import { runTrials, type TrialsOptions } from '../../drill/snapshot/trials.ts';
import { threadMemory, threadPools } from '../thread-pool.ts';

/** Each thread loads and warms up its own copy of the simulator, and a small drill has only a few runs to share. */
const DEFAULT_THREADS = 4;
/** Wall-clock time, counted from when a thread takes the run. Draining 300 Pods takes several minutes. */
const RUN_LIMIT_MS = 30 * 60_000;

export interface ThreadOptions<Listener = (progress: DrillProgress) => void> {
  readonly jobs?: number | undefined;
  readonly onProgress?: Listener;
  readonly cancel?: AbortSignal | undefined;
}

const poolOf = threadPools(import.meta.url, async (job: DrillJob | TrialJob) =>
  'input' in job
    ? (await import('../../drill/job.ts')).runJob(job)
    : (await import('../../drill/snapshot/job.ts')).runTrial(job),
);

export async function drillInThreads(
  input: DrillInput,
  { jobs, onProgress, cancel }: ThreadOptions = {},
): Promise<DrillResult> {
  const pool = poolOf(jobs ?? Math.min(availableParallelism(), DEFAULT_THREADS));
  const ended = new AbortController();
  const signal = AbortSignal.any([ended.signal, ...(cancel ? [cancel] : [])]);
  // Each run adds a listener, and Node would warn of a leak.
  setMaxListeners(Infinity, signal);
  try {
    return await runDrill(
      input,
      (job) => pool.run((run) => run(job) as Promise<DrillJobResult>, signal, RUN_LIMIT_MS),
      onProgress,
      cancel,
    );
  } finally {
    // After an error, the remaining runs must not keep the process alive.
    ended.abort();
  }
}

/** After `cancel`, it resolves to the results so far. */
export function trialsInThreads(
  input: TrialsInput,
  { jobs, onProgress, cancel = new AbortController().signal }: ThreadOptions<TrialsOptions['onProgress']> = {},
): Promise<TrialsResult> {
  const pool = poolOf(jobs ?? Math.min(availableParallelism(), DEFAULT_THREADS));
  setMaxListeners(Infinity, cancel);
  const options = { threads: pool.size, bytes: threadMemory(), onProgress, cancel };
  return runTrials(input, (job) => pool.run((run) => run(job) as Promise<TrialVerdict>, cancel, RUN_LIMIT_MS), options);
}
