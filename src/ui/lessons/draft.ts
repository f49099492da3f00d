// The teacher's lesson in the editor, and the drafts that it has replaced.
import { recall, remember } from '../base/remembered.ts';

const KEY = 'lesson-draft';
/** A JSON list of texts. */
const EARLIER_KEY = 'lesson-drafts-1';

/** The draft, if the browser has refused to store it. */
let unsaved: string | undefined;
/** The stored text that this tab's editor continues, and so may overwrite. Another tab may have stored a different one since. */
let continued: string | undefined;

/** The editor shows it when it next opens, and sets the draft aside. */
let offered: string | undefined;

export function offerText(text: string): void {
  offered = text;
}

export function takeOfferedText(): string | undefined {
  const text = offered;
  offered = undefined;
  return text;
}

/** The text of the teacher's lesson in the editor. Undefined: there is none. */
export function readDraft(): string | undefined {
  return (unsaved ?? recall(KEY)) || undefined;
}

/** Gives the draft to an editor that is opening. */
export function continueDraft(): string | undefined {
  if (unsaved === undefined) continued = recall(KEY);
  return readDraft();
}

/** Returns false if the draft lasts only as long as the page. */
export function keepDraft(text: string): boolean {
  const stored = recall(KEY) ?? '';
  if (stored === continued || stored === text || setDraftAside(stored)) remember(KEY, text);
  unsaved = recall(KEY) === text ? undefined : text;
  if (unsaved === undefined) continued = text;
  return unsaved === undefined;
}

/** The newest comes first. */
export function earlierDrafts(): string[] {
  try {
    const value: unknown = JSON.parse(recall(EARLIER_KEY) ?? '[]');
    return Array.isArray(value) ? value.filter((text) => typeof text === 'string') : [];
  } catch {
    // A damaged list has no drafts to offer.
    return [];
  }
}

/** Adds a text to the earlier drafts. Returns false if the browser has no room for it. */
export function setDraftAside(text: string): boolean {
  if (text.trim() === '') return true;
  remember(EARLIER_KEY, JSON.stringify([...new Set([text, ...earlierDrafts()])]));
  return earlierDrafts().includes(text);
}

export function forgetEarlierDraft(text: string): void {
  remember(EARLIER_KEY, JSON.stringify(earlierDrafts().filter((earlier) => earlier !== text)));
}
