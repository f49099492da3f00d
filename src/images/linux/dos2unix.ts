import { readOperands } from '../../unix/commands/files.ts';
import { parseOptions } from '../../unix/commands/options.ts';
import { refuse } from '../../unix/commands/refuse.ts';
import type { Command } from '../../unix/task.ts';

/** Dockerfiles repair scripts from Windows with it. */
export const dos2unix: Command = (task) => {
  const { operands, unknown } = parseOptions(task.argv.slice(1), 'uq');
  if (unknown !== undefined) return refuse(task, `the option -${unknown}`);
  return readOperands(task, operands, async (text, name) => {
    const converted = text.replaceAll('\r\n', '\n');
    if (name === '-') await task.print(converted);
    else task.fs.write(task.path(name), converted);
  });
};
