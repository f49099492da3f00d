// Try every node and zone: opens its screen, and runs a snapshot's faults in the pool.
import { create } from 'zustand';
import type { TrialsInput, TrialsResult } from '../../drill/snapshot/result.ts';
import { runTrials } from '../../drill/snapshot/trials.ts';
import { deepEqual } from '../../lib/json.ts';
import type { Page } from '../session/page.ts';
import { replayPool } from '../session/replay-pool.ts';
import { tabLimit } from '../session/tab-memory.ts';
import { RUN_TIMEOUT_MINUTES } from './drill-in-pool.ts';
import { useDrill } from './drill-store.ts';

interface TrialsState {
  readonly input?: TrialsInput;
  readonly result?: TrialsResult;
  /** Present while faults are being tried. */
  readonly running?: AbortController | undefined;
  /** The name of the fault whose Watch button gets the focus back. */
  readonly watched?: string | undefined;
}

/** The page's own cluster and a watched run need the rest of the tab's memory. */
const MEMORY_SHARE = 0.4;

/** The results outlast their screen. */
export const useTrials = create<TrialsState>()(() => ({}));

export function tryEveryFault(page: Page): void {
  const { watched, showsTrials } = useDrill.getState();
  if (watched !== undefined && showsTrials === true) return watched.leave();
  const { run } = page.state.getState();
  if (run === undefined) return;
  const input = { name: 'The cluster', topology: run.options.topology, seed: run.options.seed };
  if (!deepEqual(input, useTrials.getState().input)) {
    cancelTrials();
    useTrials.setState({ input }, true);
  }
  useTrials.setState({ watched: undefined });
  run.view.getState().set({ dialog: undefined });
  useDrill.setState({ showsTrials: true });
  void continueTrials();
  // The results must not pass for those of the next cluster.
  const stop = page.state.subscribe((now, before) => {
    if (now.opened === before.opened) return;
    stop();
    cancelTrials();
    useDrill.setState({ showsTrials: false });
  });
}

/** Tries the faults that have no result yet. */
export async function continueTrials(): Promise<void> {
  const { input, result, running: other } = useTrials.getState();
  if (input === undefined || other !== undefined) return;
  const running = new AbortController();
  const { signal } = running;
  useTrials.setState({ running });
  const last = await runTrials(
    input,
    (job) => replayPool.run((worker) => worker.tryFault(job), signal, RUN_TIMEOUT_MINUTES * 60_000),
    {
      threads: replayPool.size,
      bytes: tabLimit().bytes * MEMORY_SHARE,
      earlier: result?.trials,
      cancel: signal,
      onProgress: (soFar) => useTrials.setState({ result: soFar }),
    },
  );
  if (!signal.aborted) useTrials.setState({ result: last, running: undefined });
}

export function cancelTrials(): void {
  useTrials.getState().running?.abort();
  useTrials.setState({ running: undefined });
}
