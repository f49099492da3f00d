// The threads that run a search's upcoming trials. Each of them runs this file's bundle, so load it with `import()`.
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { spareThreads, type SpareThreads } from '../proof/lookahead.ts';
import type { ProofTrial } from '../proof/trial.ts';
import { threadPools } from './thread-pool.ts';

/** The further ahead a trial is, the less likely the search is to need it. */
const MAX_THREADS = 3;

const poolOf = threadPools(import.meta.url, async (trial: ProofTrial) =>
  (await import('../proof/trial.ts')).runTrial(trial),
);

/** The caller's thread runs trials too, so it keeps one core. `signal` ends the trials that are still running. */
export function trialThreads(signal: AbortSignal): SpareThreads<ProofTrial> | undefined {
  const wanted = Math.min(availableParallelism() - 1, MAX_THREADS);
  if (wanted === 0) return undefined;
  const pool = poolOf(wanted);
  const threads = spareThreads(pool.size, (trial: ProofTrial) => pool.run((run) => run(trial), signal));
  // A replay doesn't return to the event loop, so the messages of finished threads are still waiting.
  return { ...threads, idle: () => setImmediate().then(() => threads.idle()) };
}
