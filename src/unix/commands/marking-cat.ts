import { textToBytes } from '../../lib/byte-text.ts';
import type { Command } from '../task.ts';
import { eachInput } from './files.ts';
import { linesIn } from './input.ts';
import { parseOptions } from './options.ts';

/** `cat -n` numbers the lines, and `cat -A` shows invisible characters. */
export const markingCat: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'AETentv');
  const hasAny = (letters: string): boolean => [...letters].some((letter) => flags.has(letter));
  let number = 0;
  return eachInput(task, operands, async (name) => {
    for await (let line of linesIn(task, name)) {
      if (hasAny('Aetv'))
        line = line.replace(/[^\t\n -~]+/g, (text) => Array.from(textToBytes(text), visible).join(''));
      if (hasAny('ATt')) line = line.replaceAll('\t', '^I');
      if (hasAny('AEe')) line = line.replace('\n', '$\n');
      await task.print(flags.has('n') ? `${String(++number).padStart(6)}\t${line}` : line);
    }
  });
};

function visible(byte: number): string {
  if (byte > 127) return `M-${visible(byte - 128)}`;
  return byte < 32 || byte === 127 ? `^${String.fromCharCode(byte ^ 64)}` : String.fromCharCode(byte);
}
