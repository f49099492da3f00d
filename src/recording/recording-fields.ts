// The checks that all parts of a recording share.

/** A recording that cannot be replayed. The message says what to do. */
export class RecordingError extends Error {
  constructor(what: string, remedy = 'Export the run again, or start a new one.') {
    super(`This is not a recording that Kubarium can play: ${what}. ${remedy}`);
  }
}

export function wholeNumber(value: unknown, name: string): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new RecordingError(`"${name}" is not a whole number`);
  return value;
}

/** Cuts a text that is too long. It only labels something, so it must not keep a run from opening. */
export function shortText(value: unknown, name: string, maxLength: number): string {
  if (typeof value !== 'string') throw new RecordingError(`"${name}" is not a string`);
  return value.slice(0, maxLength);
}
