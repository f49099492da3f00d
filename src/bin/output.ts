// The text forms that several commands print.
import { textToBytes } from '../lib/byte-text.ts';

/** Replaces the last line of a terminal. Pipes and files get no progress. */
export function showProgress(text: string): void {
  const { stderr } = process;
  if (stderr.isTTY) stderr.write(`\r\x1b[K${text.slice(0, (stderr.columns || 80) - 1)}`);
}

/** As in Node itself, FORCE_COLOR overrides NO_COLOR. */
export function usesColour(): boolean {
  const { FORCE_COLOR, NO_COLOR, TERM } = process.env;
  if (FORCE_COLOR) return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return process.stdout.isTTY === true && !NO_COLOR && TERM !== 'dumb';
}

/** Unlike `console.log`, this keeps bytes that aren't UTF-8. A reader such as `head` may close the pipe early. */
export function printBytes(text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException): void => (error.code === 'EPIPE' ? resolve() : reject(error));
    process.stdout.once('error', onError).write(textToBytes(text), (error) => {
      if (error) return;
      process.stdout.off('error', onError);
      resolve();
    });
  });
}

export const listOf = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : [`${title}:`, ...lines].join('\n  ');

export function columnsOf(lines: readonly (readonly string[])[]): string {
  const widths = (lines[0] ?? []).map((_, i) => Math.max(...lines.map((cells) => cells[i]?.length ?? 0)));
  const lineOf = (cells: readonly string[]): string => cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('   ');
  return lines.map((cells) => lineOf(cells).trimEnd()).join('\n');
}
