// Try five more seeds: repeats the play in workers, so that nobody mistakes luck for a result.
import { useEffect, type ReactNode } from 'react';
import { createStore, useStore, type StoreApi } from 'zustand';
import type { Outcome } from '../../course/experiment/play.ts';
import { rangeOf } from '../../course/experiment/score.ts';
import { startsOf } from '../../course/experiment/source.ts';
import { must } from '../../lib/assert.ts';
import { isSmallDevice } from '../session/device.ts';
import { messageOf } from '../session/messages.ts';
import { replayPool } from '../session/replay-pool.ts';
import type { Comparison } from './comparison.ts';
import { deliberate, hasTaken } from './outcome.ts';
import { seedsText } from './seeds-text.ts';
import css from './seeds.module.css';
import { useComparisonState, useExperiment } from './use-comparison.ts';

const MORE = 5;
/** Each worker holds all clusters of a seed, and needs about 500 MB for three. */
const AT_ONCE = isSmallDevice() ? 1 : 2;

interface Seeds {
  /** The first has the page's own seed, which tells the moves that fail anyway from those that another seed can't repeat. */
  readonly outcomes: readonly Outcome[];
  readonly text: string;
  /** The duration of the play, once all its seeds have ended. */
  readonly duration: number | undefined;
  readonly search: { readonly stop: AbortController; readonly total: number } | undefined;
}

const NONE: Seeds = { outcomes: [], text: '', duration: undefined, search: undefined };
const stores = new WeakMap<Comparison, StoreApi<Seeds>>();

function useSeeds(): StoreApi<Seeds> {
  const { comparison } = useExperiment();
  if (!stores.has(comparison))
    stores.set(
      comparison,
      createStore(() => NONE),
    );
  return must(stores.get(comparison));
}

async function trySeeds({ play: shown, experiment }: Comparison, store: StoreApi<Seeds>): Promise<void> {
  const play = deliberate(shown.moves).length === 0 ? { ...shown, moves: [] } : shown;
  const first = must(startsOf(experiment, play)[0]).seed;
  const { outcomes: known, duration } = store.getState();
  // Another click adds five further seeds, unless the clock has run on.
  const earlier = duration === play.duration ? known : [];
  const stop = new AbortController();
  const total = Math.max(1, earlier.length) + MORE;
  store.setState({ ...NONE, outcomes: earlier, search: { stop, total } });
  const playSeed = async (seed: number): Promise<Outcome> => {
    const outcome = await replayPool.run((replayer) => replayer.playSeed(play, seed), stop.signal);
    stop.signal.throwIfAborted();
    store.setState(({ outcomes }) => ({ outcomes: [...outcomes, outcome] }));
    return outcome;
  };
  try {
    const pending = earlier.map((outcome) => Promise.resolve(outcome));
    for (let i = pending.length; i < total; i++)
      pending.push(Promise.resolve(pending[i - AT_ONCE]).then(() => playSeed(first + i)));
    const outcomes = await Promise.all(pending);
    const isComplete = play.moves.length === 0 || experiment.actions.every((_, i) => hasTaken(play.moves, i));
    const text = seedsText(experiment, outcomes, isComplete);
    store.setState({ outcomes, text, duration: play.duration, search: undefined });
  } catch (error) {
    if (!stop.signal.aborted) store.setState({ ...NONE, text: `The other seeds could not run. ${messageOf(error)}` });
    stop.abort();
  }
}

function forget(store: StoreApi<Seeds>): void {
  store.getState().search?.stop.abort();
  store.setState(NONE);
}

export function SeedsButton(): ReactNode {
  const { comparison } = useExperiment();
  const store = useSeeds();
  const search = useStore(store, (seeds) => seeds.search);
  const done = useStore(store, (seeds) => seeds.outcomes.length);
  const isReady = useComparisonState(({ phase }) => phase === 'ready');
  // Undo prepares the clusters again.
  const moves = useComparisonState((state) => deliberate(state.moves).length);
  useEffect(() => () => forget(store), [store, moves, isReady]);
  const onClick = (): void => {
    if (search !== undefined) forget(store);
    else if (isReady) void trySeeds(comparison, store);
  };
  return (
    <button type="button" className={css.button} aria-disabled={!isReady} onClick={onClick}>
      {search ? `Stop (${done} of ${search.total} seeds)` : 'Try five more seeds'}
      {search && <progress value={done || undefined} max={search.total} aria-hidden />}
    </button>
  );
}

/** A variant's range over all tried seeds. */
export function SeedRange({ index }: { readonly index: number }): ReactNode {
  const { score } = useExperiment().comparison.experiment;
  const outcomes = useStore(useSeeds(), (seeds) => seeds.outcomes);
  const range = rangeOf(
    score,
    index,
    outcomes.map(({ results }) => results),
  );
  if (range === undefined || outcomes.length < 2) return null;
  return <p className={css.range} data-seed-range>{`${range} on ${outcomes.length} seeds`}</p>;
}

export function SeedsSummary(): ReactNode {
  const text = useStore(useSeeds(), (seeds) => seeds.text);
  return (
    <span role="status" className={css.summary} data-seeds>
      {text}
    </span>
  );
}
