import type { Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createRunState, type RunStores } from '../stores/run-state.ts';
import { createTraceStore } from '../stores/trace-store.ts';
import { createViewStore, type ViewState } from '../stores/view-store.ts';
import { createControl, type Control } from './control.ts';
import { Downloads } from './downloads.ts';
import { injectFault, tellFault } from './faults.ts';
import type { OpenOptions } from './hub.ts';
import { createPlayhead, type Playhead } from './playhead.ts';
import { Terminals } from './terminals.ts';
import { Work, type EarlierWork } from './work.ts';

/** Reads the trace as the hub sent it, after the page's own stores. */
export interface TraceListener {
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
}

/** `before`: the view of an earlier run. The new run keeps the user's choice of tabs. */
export function createRun(options: OpenOptions, before?: ViewState, earlier?: EarlierWork): Run {
  const stores = { state: createRunState(options), trace: createTraceStore(), view: createViewStore(before) };
  const control = createControl(stores);
  const terminals = new Terminals(stores.view);
  const work = new Work(options.recording, earlier, () => stores.trace.getState().live.model.story.story());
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
  return {
    ...stores,
    options,
    control,
    terminals,
    downloads,
    work,
    playhead: createPlayhead(stores, control),
    dashboard: new Set(),
    listeners: new Set(),
  };
}
