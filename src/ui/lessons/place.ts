// The learner's place in the open lesson. It outlasts a reload, and in the course also the tab. fixtures/place-1.json is an example.
import { parseRecording } from '../../recording/recording.ts';
import type { DrillVerdict } from '../../course/drill-goal.ts';
import { isVersionOf, lessonHash, type Work } from '../../course/homework/hand-in.ts';
import type { Start } from '../../course/judge.ts';
import type { Guess } from '../../course/lesson.ts';
import { isObject } from '../../lib/json.ts';
import type { Recording } from '../../sim/session.ts';
import { recall, remember, storageName } from '../base/remembered.ts';
import { setBookmark, useBookmark } from '../saved-work/bookmark.ts';

const FORMAT = 'kubarium-lesson-place/1';
const KEY = storageName('kubarium.lesson');
const BOOKMARKED_KEY = 'lesson-place-1';
/** A longer place could fill localStorage, which the progress needs more. */
const MAX_BOOKMARKED_LENGTH = 500_000;

/** By the name of the prediction. Null: the learner has skipped the question. */
export type Guesses = ReadonlyMap<string, Guess | null>;

/** The help that the learner has taken. */
export type Help = Pick<Work, 'hints' | 'shown'>;
export const NO_HELP: Help = { hints: {}, shown: [] };

export interface Place {
  readonly start: Start;
  /** The run up to the place. */
  readonly recording: Recording;
  /** The index of the shown step. */
  readonly cursor: number;
  readonly guesses: Guesses;
  readonly help: Help;
  /** The editor's unsaved texts, by their paths. */
  readonly drafts: readonly (readonly [string, string])[];
  /** They spare the learner another drill after a reload. The grader runs its own. */
  readonly verdicts?: readonly DrillVerdict[];
  /** The id of the class lab in which the run began. No other run is shared with the teacher. */
  readonly lab?: string | undefined;
}

export interface Resume extends Place {
  /** The message after the replay. */
  readonly note: string;
  /** Set if the page has opened the run already. The lesson then leaves its pace alone. */
  readonly replayed?: Promise<unknown>;
}

/** A place belongs to one text and one seed. */
export interface Owner {
  readonly text: string;
  readonly seed: number;
  readonly isShared?: boolean;
  readonly name?: string | undefined;
  readonly isSurprise?: boolean;
  readonly homework?: object;
}

export function placeText({ text, seed }: Owner, place: Place): string {
  return JSON.stringify({ format: FORMAT, text, seed, ...place, guesses: [...place.guesses] });
}

/** Undefined: the text is damaged, or belongs to another lesson. */
export function parsePlace(owner: Owner, stored: string): Place | undefined {
  try {
    const value: unknown = JSON.parse(stored);
    if (!isObject(value) || value['format'] !== FORMAT) return undefined;
    return isVersionOf(owner.text, lessonHash(String(value['text']))) && value['seed'] === owner.seed
      ? readPlace(value)
      : undefined;
  } catch {
    return undefined;
  }
}

/** Undefined: a field is damaged. Throws if it is the recording. Older places have neither help nor drafts. */
export function readPlace({
  start,
  recording,
  cursor,
  guesses,
  help,
  drafts,
  verdicts,
  lab,
}: Record<string, unknown>): Place | undefined {
  if (!isObject(start) || typeof start['at'] !== 'number' || !isObject(start['values'])) return undefined;
  if (typeof cursor !== 'number' || !Array.isArray(guesses)) return undefined;
  return {
    start: start as unknown as Start,
    recording: parseRecording(recording),
    cursor: Math.max(0, Math.floor(cursor)),
    guesses: new Map((guesses as unknown[]).filter(isGuess)),
    help:
      isObject(help) && isObject(help['hints']) && Array.isArray(help['shown']) ? (help as unknown as Help) : NO_HELP,
    drafts: Array.isArray(drafts) ? (drafts as unknown[]).filter(isDraft) : [],
    ...(Array.isArray(verdicts) && { verdicts: (verdicts as unknown[]).filter(isVerdict) }),
    ...(typeof lab === 'string' && { lab }),
  };
}

const isVerdict = (value: unknown): value is DrillVerdict =>
  isObject(value) && typeof value['of'] === 'number' && isObject(value['failures']) && isText(value['obstacle'] ?? '');

const isDraft = (pair: unknown): pair is [string, string] =>
  Array.isArray(pair) && pair.length === 2 && pair.every(isText);

function isGuess(pair: unknown): pair is [string, Guess | null] {
  if (!Array.isArray(pair) || typeof pair[0] !== 'string') return false;
  const guess: unknown = pair[1];
  return guess === null || typeof guess === 'number' || (Array.isArray(guess) && guess.every(isText));
}

const isText = (value: unknown): boolean => typeof value === 'string';

/** Undefined: forgets the place. Without storage, a reload starts the lesson again. */
export function keepPlace(owner: Owner, place: Place | undefined): void {
  if (owner.isShared === true) return;
  bookmarkPlace(owner, place);
  try {
    sessionStorage.removeItem(KEY);
    if (place !== undefined) sessionStorage.setItem(KEY, placeText(owner, place));
  } catch {
    // The lesson works without it.
  }
}

/** Homework has its own storage, and a bookmark would give away a surprise's name. */
function bookmarkPlace(owner: Owner, place: Place | undefined): void {
  const { name, seed, isSurprise, homework } = owner;
  if (name === undefined || isSurprise === true || homework !== undefined) return;
  if (place === undefined) {
    if (useBookmark.getState().name === name) setBookmark({ epoch: undefined });
    return;
  }
  const text = placeText(owner, { ...place, lab: undefined });
  if (text.length <= MAX_BOOKMARKED_LENGTH) remember(BOOKMARKED_KEY, text);
  setBookmark({ name, seed, epoch: recall(BOOKMARKED_KEY) === text ? place.recording.epoch : undefined });
}

export const bookmarkedPlace = (owner: Owner): Place | undefined => parsePlace(owner, recall(BOOKMARKED_KEY) ?? '');

export function keptPlace(owner: Owner): Place | undefined {
  try {
    return parsePlace(owner, sessionStorage.getItem(KEY) ?? '');
  } catch {
    // The browser blocks its storage, so it has kept no place.
    return undefined;
  }
}
