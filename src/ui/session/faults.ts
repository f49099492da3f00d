import { create } from 'zustand';
import { LOOKAHEAD, type Micros } from '../../sim/env.ts';
import { newsAt } from '../../explain/faults/fault-news.ts';
import type { RunStores } from './run-state.ts';
import { currentVeil } from '../stores/guide.ts';
import type { TraceStore } from '../stores/trace-store.ts';
import { inputs } from './inputs.ts';
import { messageOf, REPLAYING } from './messages.ts';
import { isReadable, shownNames } from '../../observe/model/shown-names.ts';

/** The state of the cluster after a fault, or the reason why nothing happened. */
export interface FaultResult {
  readonly text: string;
  readonly bad: boolean;
  /** The command has started or changed a fault that lasts. */
  readonly lasts?: boolean;
  /** The command has stopped a chaos monkey, whose summary a toast would cover. */
  readonly hasSummary?: boolean;
}

/** The status line is on the page, so a fault that lasts gets a chip there or on its victim. */
export const useHasChips = create<boolean>()(() => false);

/** All faults and heals use this function. `command`: the words after `fault`. */
export async function injectFault({ state, trace }: RunStores, command: string): Promise<FaultResult> {
  const { arriving } = state.getState();
  if (arriving !== undefined) await arriving.done;
  const { session, replaying } = state.getState();
  if (session === undefined) return { text: 'The cluster is still starting', bad: true };
  if (replaying) return { text: REPLAYING, bad: true };
  try {
    const { at } = await session.input(inputs.fault(command));
    const news = await faultNews(trace, at);
    const lasts = [...trace.getState().live.model.world.faults.values()].some((fault) => fault.at === at);
    const spans = trace.getState().live.model.history.faults.items;
    const hasSummary = spans.some(({ fault, until }) => fault === 'monkey' && until === at);
    if (news !== '') return { text: news, bad: false, lasts, hasSummary };
    // The page shows faults with a delay, so only the run knows whether something is broken.
    return command === 'heal all'
      ? { text: 'Nothing is broken', bad: false }
      : { text: 'Nothing happened because the target no longer existed', bad: true };
  } catch (error) {
    return { text: messageOf(error), bad: true };
  }
}

export function tellFault({ view }: RunStores, command: string, { text, bad, lasts, hasSummary }: FaultResult): void {
  const showsCommand = !bad && !command.startsWith('heal') && isReadable(command);
  const shown = showsCommand ? `${text} (fault ${command})` : shownNames(text);
  const isShown = hasSummary === true || (lasts && useHasChips.getState());
  view.getState().set({ said: text, toast: isShown ? undefined : { text: shown, bad } });
}

/** Resolves when the records of an instant have arrived, which contain the fault's result. */
function faultNews(trace: TraceStore, at: Micros): Promise<string> {
  return new Promise((resolve) => {
    const look = (): boolean => {
      const { model, status } = trace.getState().live;
      // The records of an instant are complete after LOOKAHEAD, or when the run is paused.
      if (status.now <= (status.running ? at + LOOKAHEAD : at)) return false;
      resolve(newsAt(model.history, model.world, at, currentVeil() === 'exercise'));
      return true;
    };
    if (look()) return;
    const stop = trace.subscribe(() => {
      if (look()) stop();
    });
  });
}
