import { limited } from '../../lib/limits.ts';
import { textToBytes } from '../../lib/byte-text.ts';
import type { Command } from '../task.ts';
import { eachInput } from './files.ts';
import { bytesOf } from './input.ts';
import { parseOptions } from './options.ts';

const WIDTH = 16;

/** `hexdump [-C] [-v] [-n LENGTH] [-s OFFSET] [FILE…]` */
export const hexdump: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'Cv', 'ns');
  const start = Number(values.get('s') ?? 0);
  const end = start + Number(values.get('n') ?? Infinity);
  let all = '';
  const code = await eachInput(task, operands, async (name) => {
    for await (const part of bytesOf(task, name, end)) all = limited(all + part);
  });
  const bytes = textToBytes(all).subarray(start, end);
  const canonical = flags.has('C');
  const offset = (at: number): string => (start + at).toString(16).padStart(canonical ? 8 : 7, '0');
  let last: string | undefined;
  let skips = false;
  for (let at = 0; at < bytes.length; at += WIDTH) {
    await task.pace(WIDTH);
    const row = [...bytes.subarray(at, at + WIDTH)];
    const text = canonical ? canonicalRow(row) : wordRow(row);
    const same = text === last && !flags.has('v');
    if (!same) await task.print(`${offset(at)}${text}\n`);
    else if (!skips) await task.print('*\n');
    skips = same;
    last = text;
  }
  if (bytes.length > 0) await task.print(`${offset(bytes.length)}\n`);
  return code;
};

const hex = (number: number, digits: number): string => number.toString(16).padStart(digits, '0');

function canonicalRow(row: readonly number[]): string {
  const column = (from: number): string =>
    row
      .slice(from, from + WIDTH / 2)
      .map((byte) => ` ${hex(byte, 2)}`)
      .join('')
      .padEnd(3 * (WIDTH / 2));
  const letters = row.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
  return ` ${column(0)} ${column(WIDTH / 2)}  |${letters}|`;
}

/** Numbers of two bytes, the lower one first. */
function wordRow(row: readonly number[]): string {
  const words = Array.from({ length: Math.ceil(row.length / 2) }, (_, index) =>
    hex((row[2 * index] ?? 0) + 256 * (row[2 * index + 1] ?? 0), 4),
  );
  return ` ${words.join(' ')}`.padEnd(5 * (WIDTH / 2));
}
