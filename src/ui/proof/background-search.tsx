// The replays that Why? runs in a worker of the pool. They continue while the user looks at something else.
import { proxy, type Remote } from 'comlink';
import { useEffect, type ReactNode } from 'react';
import { create } from 'zustand';
import { isLarge, parseTopology } from '../../cluster/topology.ts';
import { MAX_AUTOMATIC } from '../../explain/proof/cause-search.ts';
import type { Progress } from '../../proof/proof.ts';
import type { Micros } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { isSmallDevice } from '../session/device.ts';
import { messageOf } from '../session/messages.ts';
import { replayPool, type Replayer } from '../session/replay-pool.ts';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';
import css from './proof.module.css';

export type SearchStatus<Result> =
  | { readonly kind: 'running'; readonly progress?: Progress }
  | { readonly kind: 'done'; readonly result: Result }
  | { readonly kind: 'stopped' }
  | { readonly kind: 'failed'; readonly error: string };

interface Request<Result> {
  /** Identifies the problem and the user's changes, so that a redrawn answer doesn't search again. */
  readonly id: string;
  readonly at: Micros;
  /** Only the user starts it. */
  readonly isManual?: boolean;
  search(worker: Remote<Replayer>, recording: Recording, onProgress: (progress: Progress) => void): Promise<Result>;
}

interface Search<Result> {
  readonly status: SearchStatus<Result> | undefined;
  readonly start: () => void;
  readonly stop: () => void;
}

/** Returns a hook for one kind of search. The page runs one of each kind at a time. A cheap one starts by itself. */
export function backgroundSearch<Result>(): (request: Request<Result>) => Search<Result> {
  const useLatest = create<{ readonly run?: Run; readonly id?: string; readonly status?: SearchStatus<Result> }>()(
    () => ({}),
  );
  let current = new AbortController();
  return function useSearch({ id, at, isManual, search }) {
    const run = useRun();
    const status = useLatest((latest) => (latest.run === run && latest.id === id ? latest.status : undefined));
    const start = (): void => {
      current.abort();
      const { signal } = (current = new AbortController());
      const report = (next: SearchStatus<Result>): void => {
        if (!signal.aborted) useLatest.setState({ run, id, status: next });
      };
      const recording = run.work.recording();
      if (recording === undefined) return report({ kind: 'failed', error: 'The cluster is still starting.' });
      report({ kind: 'running' });
      const onProgress = proxy((progress: Progress) => report({ kind: 'running', progress }));
      replayPool
        .run((worker) => search(worker, recording, onProgress), signal)
        .then((result) => report({ kind: 'done', result }))
        .catch((error: unknown) => report({ kind: 'failed', error: messageOf(error) }));
    };
    const stop = (): void => {
      current.abort();
      useLatest.setState({ status: { kind: 'stopped' } });
    };
    const isCheap = at <= MAX_AUTOMATIC && !isSmallDevice() && !isLarge(parseTopology(run.options.topology));
    useEffect(() => {
      if (status === undefined && isCheap && !isManual) start();
    });
    return { status, start, stop };
  };
}

const progressText = (progress: Progress | undefined, maxReplays: number): string =>
  progress?.isShortened ? 'Replay without the quiet gaps' : `Replay ${progress?.run ?? 1} of at most ${maxReplays}`;

/** Shows the progress of a search, or offers to start it. */
export function SearchControls(props: {
  readonly search: Search<unknown>;
  readonly maxReplays: number;
  readonly label: string;
}): ReactNode {
  const { status, start, stop } = props.search;
  if (status?.kind === 'done') return null;
  const isRunning = status?.kind === 'running';
  // One button starts and stops the search, so that it keeps the focus.
  return (
    <header>
      {isRunning && progressText(status.progress, props.maxReplays)}
      {isRunning && (
        <progress aria-label="replay" value={status.progress?.now ?? 0} max={status.progress?.until ?? 1} />
      )}
      <button type="button" className={css.link} onClick={isRunning ? stop : start}>
        {isRunning ? 'Stop' : props.label}
      </button>
    </header>
  );
}
