// The checks that assignments and hand-ins share.
import { isObject } from '../../lib/json.ts';

/** A file that cannot be read. The message names the cause. */
export class HomeworkError extends Error {}

export type Fields = Readonly<Record<string, unknown>>;

export function parseJson(text: string, what: string, maxLength: number): unknown {
  if (text.length > maxLength) throw new HomeworkError(`The ${what} is larger than ${maxLength / 1_000_000} MB.`);
  try {
    return JSON.parse(text.replace(/^\ufeff/, ''));
  } catch {
    throw new HomeworkError(`The ${what} is ${text.trim() === '' ? 'empty' : 'truncated or not valid JSON'}.`);
  }
}

export function fieldsOf(value: unknown, what: string, format: string, ...laterFormats: readonly string[]): Fields {
  if (isObject(value) && [format, ...laterFormats].some((known) => known === value['format'])) return value;
  const given = isObject(value) ? value['format'] : undefined;
  if (typeof given === 'string' && given.replace(/\d{1,6}$/, '1') === format)
    throw new HomeworkError(`The ${what} uses the newer format "${given}". Update Kubarium to open it.`);
  throw new HomeworkError(`The ${what} is not in the format "${format}".`);
}

/** Control characters, and the marks that reverse the direction of the text after them. */
const INVISIBLE = /[\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069]/gu;

/** One line that a terminal and a table show as it is. */
export const plainLine = (text: string): string => text.replace(INVISIBLE, ' ').replace(/\s+/g, ' ').trim();

/** `what` is the subject of a sentence. */
export function lineOf(value: unknown, what: string, maxLength: number): string {
  const line = typeof value === 'string' ? plainLine(value) : '';
  if (line === '') throw new HomeworkError(`${what} is missing.`);
  if (line.length > maxLength) throw new HomeworkError(`${what} is longer than ${maxLength} characters.`);
  return line;
}
