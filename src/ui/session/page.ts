import { createStore, type StoreApi } from 'zustand';
import type { DoorOffer } from './door.ts';
import type { Failure, Hub, OpenOptions } from './hub.ts';
import { optionsOf } from './options.ts';
import { createRun, type Run } from './run.ts';
import { startRun, type Started } from './start-run.ts';
import type { EarlierWork } from './work.ts';

export interface PageState {
  /** The run that the page shows. Undefined: the page still reads its address. */
  readonly run?: Run;
  /** Counts the runs since the page opened. */
  readonly opened: number;
}

/** The page: its hub, and the run that it shows. */
export interface Page {
  readonly state: StoreApi<PageState>;
  /** The page's server can connect real clients. */
  readonly hasDoor: boolean;
  /** Ends the shown run and opens another one. Resolves to that run when users can act on it, or to undefined if it fails. */
  open(options: OpenOptions, earlier?: EarlierWork): Promise<Run | undefined>;
  /** Shows the reason why there is no run. */
  fail(failure: Failure): void;
  /** Takes the connection of real clients from another page. */
  takeDoor(): void;
}

export function createPage(hub: Hub | undefined, offer: DoorOffer | undefined): Page {
  const state = createStore<PageState>()(() => ({ opened: 0 }));
  const hasDoor = offer !== undefined;
  let started: Started | undefined;
  let stopping: Promise<void> | undefined;
  const show = (options: OpenOptions, earlier?: EarlierWork): Run => {
    const { run: before, opened } = state.getState();
    const run = createRun(options, before?.view.getState(), earlier);
    state.setState({ run, opened: opened + 1 });
    return run;
  };
  return {
    state,
    hasDoor,
    async open(options, earlier) {
      const run = show(options, earlier);
      stopping = started?.stop() ?? stopping;
      started = undefined;
      await stopping;
      if (hub === undefined || state.getState().run !== run) return undefined;
      started = startRun(run, hub, offer);
      return (await started.ready) ? run : undefined;
    },
    fail: (failure) => (state.getState().run ?? show(optionsOf(1, {}, hasDoor))).state.setState({ failure }),
    takeDoor: () => void hub?.takeDoor(),
  };
}
