import { runDrill } from '../../drill/drill.ts';
import type { DrillInput, DrillProgress, DrillResult } from '../../drill/result.ts';
import { replayPool } from '../session/replay-pool.ts';

/** Counted from when a run leaves the queue. Runs take seconds, so even on a slow device only a hung one gets this far. */
export const RUN_TIMEOUT_MINUTES = 10;

export function drillInPool(
  input: DrillInput,
  signal: AbortSignal,
  onProgress?: (progress: DrillProgress) => void,
): Promise<DrillResult> {
  return runDrill(
    input,
    (job) => replayPool.run((worker) => worker.drill(job), signal, RUN_TIMEOUT_MINUTES * 60_000),
    onProgress,
    signal,
  );
}
