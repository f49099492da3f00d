import { goJson } from '../../lib/go-json.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import type { FlagSpec } from '../kubectl/flags.ts';
import type { Context } from './command.ts';

export const OUTPUT_FLAG: FlagSpec = {
  name: 'output',
  short: 'o',
  type: 'string',
  fallback: 'table',
  usage: 'the output format: table, json or yaml',
  check: (format) => (['table', 'json', 'yaml'].includes(format) ? undefined : 'invalid format type'),
};

/** Prints `data` as JSON or YAML if `-o` asks for that, and `text` otherwise. JSON keeps the order of the keys. */
export function printOutput({ flags, out }: Context, data: unknown, text: string): void {
  const format = flags.string('output');
  if (format === 'json') out(`${goJson(data, { sorted: false })}\n`);
  else out(format === 'yaml' ? emitYaml(data) : text);
}

/** Pads every cell, including the last of a row, and separates them with tabs. Models gosuri/uitable. */
export function table(records: readonly (readonly string[])[], maxWidth = Infinity): string {
  const rows = records.flatMap(splitLines);
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, cell] of row.entries())
      widths[column] = Math.min(maxWidth, Math.max(widths[column] ?? 0, cell.length));
  const fit = (cell: string, width = 0): string =>
    cell.length > width ? `${cell.slice(0, Math.max(0, width - 3))}...` : cell.padEnd(width);
  return `${rows.map((row) => row.map((cell, column) => fit(cell, widths[column])).join('\t')).join('\n')}\n`;
}

/** A cell with several lines continues in its own column. Helm cuts the widest one short, which hides the cause of a failure. */
function splitLines(record: readonly string[]): string[][] {
  const cells = record.map((cell) => cell.split('\n'));
  const length = Math.max(...cells.map((lines) => lines.length));
  return Array.from({ length }, (_, index) => cells.map((lines) => lines[index] ?? ''));
}
