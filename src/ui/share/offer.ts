// Turns the shown run into what the user gives away.
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import type { InputAction, Recording } from '../../sim/session.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import type { Run } from '../session/run.ts';
import { isPast } from '../stores/trace-store.ts';
import { linkTo } from './run-link.ts';
import { viewJson } from './shared-view.ts';

/** Compression would keep the page busy, and cannot bring so much text into a link. */
const MAX_INPUT_TEXT = 2_000_000;

/** The run with a title, and with the shown moment and view. It needs no answer of the hub. */
export function sharedRecording({ work, trace, view, state }: Run, title: string): Recording {
  const recording = work.recording();
  if (recording === undefined) throw new Error('The cluster has not started, so there is no run to share.');
  const { title: _title, ...untitled } = recording;
  const titled = title.trim() === '' ? untitled : { title: title.trim(), ...untitled };
  // The page does not yet show the moment and the view of a recording that it replays.
  if (state.getState().replaying) return titled;
  const moment = isPast(trace.getState()) ? { moment: trace.getState().status.now } : {};
  return { ...titled, ...moment, view: { ...recording.view, ...viewJson(view.getState()) } };
}

export function isTooLarge({
  inputs,
  topology = {},
}: {
  readonly inputs: readonly InputAction[];
  readonly topology?: object;
}): boolean {
  const typed = inputs.reduce((sum, input) => sum + (input.kind === 'text' ? input.text.length : 1), 0);
  return typed + JSON.stringify(topology).length > MAX_INPUT_TEXT;
}

type Offer = { readonly link: string } | { readonly reason: string };

export const offerLink = (recording: Recording): Offer =>
  offerOf(isTooLarge(recording) ? undefined : linkTo(recording));

/** The link, or the reason why only a file will do. Undefined: there is too much to even try. */
export function offerOf(link: string | undefined): Offer {
  if (link !== undefined && link.length <= MAX_LINK_LENGTH) return { link };
  const size =
    link === undefined
      ? 'This run is too large for a link.'
      : `The link would be ${thousands(link.length)} characters long.`;
  return {
    reason: `${size} Chat and email apps truncate links over ${thousands(MAX_LINK_LENGTH)} characters, so send the file instead.`,
  };
}
