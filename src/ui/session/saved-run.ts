import { parseRecording } from '../../recording/recording.ts';
import { isObject } from '../../lib/json.ts';
import type { Recording } from '../../sim/session.ts';
import { MODES, type ViewState } from '../stores/view-store.ts';
import type { Files } from './laptop-files.ts';
import { messageOf } from './messages.ts';
import type { RunOrigin } from './work.ts';

export const AUTOSAVE_FORMAT = 'kubarium-autosave/1';

type SavedView = Partial<Pick<ViewState, 'mode' | 'example'>>;

/** An autosave as IndexedDB holds it. fixtures/autosave-1.json is an example. */
export interface StoredRun {
  readonly format: typeof AUTOSAVE_FORMAT;
  readonly id: string;
  /** Milliseconds since the Unix epoch. */
  readonly savedAt: number;
  /** The user has left this run for another one, so the page does not offer it after a reload. */
  readonly isClosed: boolean;
  /** The run began in this browser. False or missing: it may come from a link or a file. */
  readonly isOwn: boolean;
  readonly isPaused?: boolean;
  readonly view?: SavedView;
  readonly origin?: RunOrigin | undefined;
  readonly recording: Recording | undefined;
  /** Pairs of path and text. */
  readonly files: readonly (readonly [string, string])[];
  readonly drafts: readonly (readonly [string, string])[];
}

export interface SavedRun extends Pick<
  StoredRun,
  'id' | 'savedAt' | 'isClosed' | 'isOwn' | 'isPaused' | 'view' | 'origin'
> {
  /** A text says why the run cannot be replayed. Its files are still there. */
  readonly recording: Recording | string;
  readonly files: Files;
  readonly drafts: Files;
}

/** Undefined: the value has another format, perhaps that of a newer version. */
export function parseSavedRun(value: unknown): SavedRun | undefined {
  if (!isObject(value) || value['format'] !== AUTOSAVE_FORMAT) return undefined;
  const { id, savedAt, isClosed, isOwn, isPaused, view, origin, recording, files, drafts } = value;
  if (typeof id !== 'string' || typeof savedAt !== 'number') return undefined;
  return {
    id,
    savedAt,
    isClosed: isClosed === true,
    isOwn: isOwn === true,
    isPaused: isPaused === true,
    view: viewOf(view),
    origin: originOf(origin),
    recording: recordingOf(recording),
    files: filesOf(files),
    drafts: filesOf(drafts),
  };
}

function viewOf(value: unknown): SavedView {
  const { mode: named, example } = isObject(value) ? value : {};
  const mode = MODES.find((known) => known === named);
  const { name, isReady, step } = isObject(example) ? example : {};
  // Nothing would finish the set-up of an example that was interrupted.
  const isExample = typeof name === 'string' && isReady === true;
  return {
    ...(mode && { mode }),
    ...(isExample && { example: { name, isReady, ...(typeof step === 'number' && { step }) } }),
  };
}

function originOf(value: unknown): RunOrigin | undefined {
  const { title, labStart } = isObject(value) ? value : {};
  return typeof title === 'string' ? { title, ...(typeof labStart === 'string' && { labStart }) } : undefined;
}

function recordingOf(value: unknown): Recording | string {
  try {
    return parseRecording(value);
  } catch (error) {
    return messageOf(error);
  }
}

const isPair = (pair: unknown): pair is [string, string] =>
  Array.isArray(pair) && typeof pair[0] === 'string' && typeof pair[1] === 'string';

const filesOf = (value: unknown): Files => new Map(Array.isArray(value) ? value.filter(isPair) : []);
