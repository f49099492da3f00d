// Mistakes that come from copying YAML. They are hard to see, and the parser's errors don't name them.
import { NO_BREAK_SPACE } from '../look-alikes.ts';

export { NO_BREAK_SPACE };
export const NO_BREAK_PROBLEM =
  'a no-break space, often copied from a web page, is not a space in YAML. Replace it with a normal space';

export interface Mistake {
  /** Starts at 0. */
  readonly index: number;
  readonly text: string;
}

export const withNormalSpaces = (text: string): string => text.split(NO_BREAK_SPACE).join(' ');

export const linesWithoutComments = (document: string): string[] =>
  document
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(/(?:^| )#.*/, ''));

/** The first line with a no-break space before its value, or -1. */
export const noBreakIndex = (lines: readonly string[]): number =>
  lines.findIndex((line) => NO_BREAK_SPACE.test(/^[^:]*:?\s*/.exec(line)?.[0] ?? ''));

/** The line of a parser's error and the one above it, because the parser often notices a mistake only on the next line. */
export function suspectLines(lines: readonly string[], reported: number): [own: number, previous: number] {
  return [Math.min(reported, lines.length - 1), lines.slice(0, reported).findLastIndex((line) => line.trim() !== '')];
}

/** Why a document is invalid, if the cause is a code fence, a no-break space or a tab. `reported` is the line of its error. */
export function copyingMistake(
  document: string,
  reported: number,
  isValid: (document: string) => boolean,
): Mistake | undefined {
  const lines = linesWithoutComments(document);
  const fence = lines.findIndex((line) => /^(?:```|~~~)/.test(line));
  if (fence >= 0)
    return { index: fence, text: 'this Markdown code fence is not YAML. Remove both fences and any text outside them' };
  if (isValid(withNormalSpaces(document))) {
    const index = noBreakIndex(lines);
    return { index: index < 0 ? reported : index, text: NO_BREAK_PROBLEM };
  }
  const tab = suspectLines(lines, reported).find((index) => /^[ -]*\t/.test(lines[index] ?? ''));
  if (tab === undefined || /^\s*\{\s*"/.test(document)) return undefined;
  return { index: tab, text: 'this line is indented with a tab, which YAML does not allow. Use spaces' };
}
