// Shows a run's saved picture, while its replay fills stores that nobody draws.
import { createModel, createTraceStore, type Model } from '../stores/trace-store.ts';
import type { OpenOptions } from './hub.ts';
import { createRunState, type RunStores } from './run-state.ts';
import type { PicturedRun, SavedPicture } from './saved-picture.ts';

export interface Restoring {
  /** The stores that take the trace. After `reveal`, they are the run's own. */
  stores: Pick<RunStores, 'state' | 'trace'>;
  /** Shows the replay's model in place of the picture. */
  reveal(): void;
  /** Lets the actions go ahead that have waited for the replay. */
  release(): void;
}

/** Milliseconds between two reports of the progress. */
const PROGRESS_INTERVAL = 500;

export function showPicture(run: PicturedRun, options: OpenOptions, picture: SavedPicture): Restoring {
  const until = options.recording?.until ?? 0;
  const { model: replayed } = run.trace.getState().live;
  const behind = { state: createRunState(options), trace: createTraceStore(replayed) };
  let resolve: (() => void) | undefined;
  const arriving = { done: new Promise<void>((done) => (resolve = done)), now: 0, until, events: 0 };
  const { world, history, phases, status, machines, pileEmptyings, output } = picture;
  const empty = createModel(replayed.guard);
  run.state.setState({ isRestoring: true, arriving, machines, pileEmptyings });
  run.view.getState().set(picture.view);
  run.terminals.showOutput(output.heard, output.before);
  showModel(run, { ...empty, world, phases, history: { ...empty.history, ...history } }, status);
  const progress = setInterval(() => {
    const { now, events } = behind.trace.getState().live.status;
    run.state.setState({ arriving: { ...arriving, now, events } });
  }, PROGRESS_INTERVAL);
  const restoring: Restoring = {
    stores: behind,
    reveal() {
      if (restoring.stores === run) return;
      restoring.stores = run;
      clearInterval(progress);
      if (!run.state.getState().isEmptyStart) run.state.setState({ machines: behind.state.getState().machines });
      showModel(run, replayed, behind.trace.getState().live.status);
    },
    release() {
      restoring.reveal();
      if (run.state.getState().isRestoring) run.state.setState({ isRestoring: false, arriving: undefined });
      resolve?.();
    },
  };
  return restoring;
}

function showModel({ trace }: RunStores, model: Model, status: SavedPicture['status']): void {
  trace.setState(({ live }) => ({ model, status, live: { model, status, beat: live.beat + 1 } }));
  trace.getState().show(undefined);
}
