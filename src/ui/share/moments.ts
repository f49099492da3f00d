// Moves the playhead of a run whose replay has ended.
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { oldest } from '../stores/journal.ts';
import { parseView } from './shared-view.ts';

/** "Play" starts so long before the first input, and takes the slowest of these speeds that ends within MAX_PLAY_TIME. */
const LEAD_IN = 2 * SECOND;
const SPEEDS = [1, 10, 100];
const MAX_PLAY_TIME = 45 * SECOND;

export function goTo(run: Run, at: Micros): void {
  const first = oldest(run.trace.getState().live.model.journal);
  run.playhead.lookAt(at);
  if (at < first)
    tell(run, `This run is long, so its history only goes back to ${duration(first)}, not ${duration(at)}.`, true);
}

/** Shows what the sender saw. */
export function showMoment(run: Run, { moment, until, view }: Recording): void {
  if (view !== undefined) run.view.getState().set({ ...parseView(view), showsRecords: false });
  goTo(run, moment ?? until);
}

/** Plays the run from its first input to its end. */
export function playThrough({ playhead }: Run, { inputs, until }: Recording): void {
  const start = Math.max(0, Math.min(inputs[0]?.at ?? 0, until) - LEAD_IN);
  if (start >= until) return;
  playhead.lookAt(start);
  playhead.setSpeed(SPEEDS.find((speed) => (until - start) / speed <= MAX_PLAY_TIME) ?? Infinity);
  playhead.toggle();
}
