import type { ComponentType, ReactNode } from 'react';
import { createStore, type StoreApi } from 'zustand';
import type { GatewayOffer } from './gateway.ts';
import type { Failure, Hub, OpenOptions } from './hub.ts';
import { isLongBoot, optionsOf } from './options.ts';
import { createRun, type Run } from './run.ts';
import { startRun, type Launch, type Started } from './start-run.ts';
import type { EarlierWork } from './work.ts';

export interface PageState {
  /** The run that the page shows. Undefined: the page still reads its address. */
  readonly run?: Run;
  /** Counts the runs since the page opened. */
  readonly opened: number;
  /** Counts the changes from one branch to another. */
  readonly switched: number;
  /** The execution of the run that the page opened last. */
  readonly started?: Started | undefined;
  /** The window shows this other page for a while. */
  readonly guest?: Page | undefined;
  /** Replaces the ordinary page, as an exam does. */
  readonly screen?: Screen | undefined;
}

interface Screen {
  readonly View: ComponentType<ScreenProps>;
  /** Called when the address changes. Returns whether the page should open the new one. */
  onNavigate(oldUrl: string): boolean;
}

export interface ScreenProps {
  /** The ordinary page. */
  readonly children: ReactNode;
  /** Only the terminals and the editor. */
  readonly terminal: ReactNode;
}

/** The run starts only after this, so a listener that loads on demand still sees the whole trace. */
type Prepare = (run: Run) => Promise<void>;

/** The page: its hub, and the run that it shows. */
export interface Page {
  readonly state: StoreApi<PageState>;
  readonly hub: Hub | undefined;
  readonly offer: GatewayOffer | undefined;
  /** The page's server can connect real clients. */
  readonly hasGateway: boolean;
  /** Its runs are not the user's, so they are not saved. */
  readonly isGuest?: boolean;
  /** Ends the shown run and opens another one. Resolves to that run when users can act on it, or to undefined if it fails. */
  open(options: OpenOptions, earlier?: EarlierWork, launch?: Launch, prepare?: Prepare): Promise<Run | undefined>;
  /** Shows the reason why there is no run. */
  fail(failure: Failure): void;
  /** Takes the connection of real clients from another page. */
  takeGateway(): void;
}

export function createPage(hub: Hub | undefined, offer: GatewayOffer | undefined): Page {
  const state = createStore<PageState>()(() => ({ opened: 0, switched: 0 }));
  const hasGateway = offer !== undefined;
  let stopping: Promise<void> | undefined;
  const show = (options: OpenOptions, earlier?: EarlierWork): Run => {
    const { run: before, opened } = state.getState();
    const run = createRun(options, before?.view.getState(), earlier);
    state.setState({ run, opened: opened + 1, started: undefined });
    return run;
  };
  return {
    state,
    hub,
    offer,
    hasGateway,
    async open(options, earlier, launch, prepare) {
      stopping = state.getState().started?.stop() ?? stopping;
      const run = show(options, earlier);
      await Promise.all([stopping, prepare?.(run)]);
      if (isLongBoot(options) && !(await (await import('./memory-guard.ts')).confirmSize(run))) return undefined;
      if (hub === undefined || state.getState().run !== run) return undefined;
      const started = startRun(run, hub, offer, launch);
      state.setState({ started });
      return (await started.ready) ? run : undefined;
    },
    fail: (failure) => (state.getState().run ?? show(optionsOf(1, {}, hasGateway))).state.setState({ failure }),
    takeGateway: () => void hub?.takeGateway(),
  };
}

/** Pauses the page's run while a screen covers it. Returns the function that resumes it. */
export function pauseRun(home: Page): () => void {
  const { run } = home.state.getState();
  run?.view.getState().set({ dialog: undefined });
  const { session, isReadOnly } = run?.state.getState() ?? {};
  if (isReadOnly || !run?.trace.getState().live.status.running) return () => undefined;
  void session?.pause();
  return () => void session?.resume();
}
