// The threads of drills. Each of them runs this file's bundle, so load it with `import()`.
import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { runDrill, type DrillJob } from '../../drill/drill.ts';
import type { DrillInput, DrillProgress, DrillResult } from '../../drill/result.ts';
import { threadPools } from '../thread-pool.ts';

/** Each thread loads and warms up its own copy of the simulator, and a small drill has only a few runs to share. */
const DEFAULT_THREADS = 4;
/** Wall-clock time, counted from when a thread takes the run. Draining 300 Pods takes several minutes. */
const RUN_LIMIT_MS = 30 * 60_000;

export interface ThreadOptions {
  readonly jobs?: number | undefined;
  readonly onProgress?: (progress: DrillProgress) => void;
  readonly cancel?: AbortSignal | undefined;
}

const poolOf = threadPools(import.meta.url, async (job: DrillJob) => (await import('../../drill/job.ts')).runJob(job));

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
    return await runDrill(input, (job) => pool.run((run) => run(job), signal, RUN_LIMIT_MS), onProgress, cancel);
  } finally {
    // After an error, the remaining runs must not keep the process alive.
    ended.abort();
  }
}
