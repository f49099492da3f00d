import { lateCommand } from '../../unix/late-command.ts';
import type { Command } from '../../unix/task.ts';

/** A command that loads on first use. When it fails, a hint names any copied character in the YAML files among its arguments. */
export function yamlTool(get: () => Promise<Command>): Command {
  const command = lateCommand(get);
  return async (task) => {
    const code = await command(task);
    if (code === 0) return code;
    const paths = task.argv.map((word) => word.replace(/^--[\w-]+=/, ''));
    const files = paths.filter((path) => /\.ya?ml$/.test(path) && task.fs.isFile(task.path(path)));
    if (files.length === 0) return code;
    const { pastedFileHint } = await task.wait(task.env.load(() => import('./pasted-file-hint.ts')));
    const hints = files.map((file) => pastedFileHint(file, task.fs.read(task.path(file)))).join('');
    if (hints !== '') await task.printError(hints);
    return code;
  };
}
