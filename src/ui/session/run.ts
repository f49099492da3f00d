import { createGuard } from '../../observe/guard.ts';
import type { Micros } from '../../sim/env.ts';
import type { InputAction } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createRunState, followLocalCluster, type RunStores } from './run-state.ts';
import { createModel, createTraceStore, isPast, type Model } from '../stores/trace-store.ts';
import { createViewStore, type ViewState, type ViewStore } from '../stores/view-store.ts';
import { createControl, type Control } from './control.ts';
import { Downloads } from './downloads.ts';
import { injectFault, tellFault } from './faults.ts';
import type { OpenOptions } from './hub.ts';
import { tell } from './messages.ts';
import { createPlayhead, type Playhead } from './playhead.ts';
import { reportProblem } from './problems.ts';
import { showPicture, type Restoring } from './restore.ts';
import { Terminals } from './terminals.ts';
import { Work, type EarlierWork } from './work.ts';

/** Reads the trace as the hub sent it, after the page's own stores. */
export interface TraceListener {
  /** Names it for users if it fails. */
  readonly part?: string;
  see(event: TraceEvent): void;
  /** It has seen every record before this time. */
  reached(now: Micros): void;
}

/** One run of a cluster, as the page knows it. Runs share no state, so a page can hold several. */
export interface Run extends RunStores {
  readonly options: OpenOptions;
  readonly control: Control;
  readonly playhead: Playhead;
  readonly terminals: Terminals;
  readonly downloads: Downloads;
  readonly work: Work;
  /** Listeners for the output of the laptop's dashboard process. */
  readonly dashboard: Set<(text: string) => void>;
  readonly listeners: Set<TraceListener>;
  /** The run began with its saved picture. */
  restoring?: Restoring;
  /** The runs that are shown side by side with this one, and take its actions too. */
  peers?: readonly Run[];
  /** The run that takes an action of the user. In the past, it is a new branch. Undefined: the action is refused. */
  acting: (action: InputAction) => Run | undefined;
}

/** A branch shares its view with the other branches, and takes its past from its parent. */
export interface Inherited {
  readonly view: ViewStore;
  readonly model: Model | undefined;
}

/** `before`: the view of an earlier run. The new run keeps the user's choice of tabs. */
export function createRun(options: OpenOptions, before?: ViewState, earlier?: EarlierWork, inherited?: Inherited): Run {
  const stores = {
    state: createRunState(options),
    trace: createTraceStore(inherited?.model ?? createModel(createGuard(reportProblem))),
    view: inherited?.view ?? createViewStore(before),
  };
  followLocalCluster(stores);
  const control = createControl(stores, (action) => run.acting(action));
  const terminals = new Terminals(stores.view);
  const work = new Work(options.recording, earlier, () => stores.trace.getState().live.model.story.story());
  work.onDraftAside = (path, aside) =>
    tell(stores, `A command changed ${path}. The editor has your unsaved text as ${aside}.`);
  const downloads = new Downloads(!work.isOwn, control.answer);
  terminals.playsRecording(options.recording !== undefined);
  terminals.answerWith({
    // The terminal prints the error message, if there is one.
    async fault({ text }, session) {
      const result = await injectFault(stores, text);
      if (!result.bad) tellFault(stores, text, result);
      await control.answer(session, result.bad ? result.text : undefined);
    },
    download: (request, session) => downloads.request(request, session),
    cancel: (session) => downloads.cancel(session),
  });
  const run: Run = {
    ...stores,
    options,
    control,
    terminals,
    downloads,
    work,
    playhead: createPlayhead(stores, control),
    dashboard: new Set(),
    listeners: new Set(),
    // The branches replace this function when their code has loaded.
    acting() {
      if (!isPast(stores.trace.getState())) return run;
      tell(run, 'The page is still loading. Try again in a moment.', true);
      return undefined;
    },
  };
  if (earlier?.picture) run.restoring = showPicture(run, options, earlier.picture);
  return run;
}
