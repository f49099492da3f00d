import { runDrill } from './drill.ts';
import { runJob } from './job.ts';
import type { DrillInput, DrillResult } from './result.ts';

/** A drill without a pool. It runs one cluster at a time. */
export function drillInThisThread(input: DrillInput): Promise<DrillResult> {
  let queue: Promise<unknown> = Promise.resolve();
  return runDrill(input, (job) => {
    const next = queue.then(() => runJob(job));
    queue = Promise.allSettled([next]);
    return next;
  });
}
