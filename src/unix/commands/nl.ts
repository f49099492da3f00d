import type { Command } from '../task.ts';
import { readOperands } from './files.ts';
import { linesOf } from './input.ts';
import { parseOptions } from './options.ts';

/** Numbers lines. */
export const nl: Command = async (task) => {
  const { values, operands } = parseOptions(task.argv.slice(1), '', 'bnswv');
  let number = 0;
  return readOperands(task, operands, async (text) => {
    const lines = linesOf(text);
    const numbered = lines.map((line) =>
      line === '' && values.get('b') !== 'a' ? '       \n' : `${String(++number).padStart(6)}\t${line}\n`,
    );
    await task.print(numbered.join(''));
  });
};
