import { refuse } from '../../unix/commands/refuse.ts';
import { checkFork } from '../../unix/shell/forks.ts';
import { lookUp, runTask, Task, type Command } from '../../unix/task.ts';

/** tini and dumb-init. Their child is not the first process, so a signal ends it even without a handler. */
export const init: Command = async (task) => {
  const { context, vars, cwd, stdin, stdout, stderr, tty } = task;
  const argv = task.argv.slice(1);
  const successes: number[] = [];
  while (argv[0]?.startsWith('-') === true) {
    const option = argv.shift() ?? '';
    if (option === '--') break;
    if (option === '-e') successes.push(Number(argv.shift()));
    else if (!/^(?:-[sgvwc]+|--single-child|--verbose)$/.test(option)) return refuse(task, `the option ${option}`);
  }
  const [word] = argv;
  if (word === undefined) {
    await task.printError(`Usage: ${task.name} [OPTIONS] PROGRAM -- [ARGS]\n`);
    return 1;
  }
  const found = lookUp(context.commands, task.fs, word, cwd, { path: vars.get('PATH') });
  if ('error' in found) {
    const [reason, code] =
      found.error === 'permission denied' ? ['Permission denied', 126] : ['No such file or directory', 127];
    const isTini = task.name !== 'dumb-init';
    await task.printError(
      `${isTini ? `[FATAL tini (${context.nextPid})] exec ${word} failed` : `[dumb-init] ${word}`}: ${reason}\n`,
    );
    return isTini ? code : 2;
  }
  checkFork(task);
  const child = new Task(context, { argv, vars, cwd, stdin, stdout, stderr, tty, parent: task });
  for (const signal of ['HUP', 'INT', 'QUIT', 'TERM', 'USR1', 'USR2'] as const)
    task.handlers.set(signal, () => child.signal(signal));
  const code = await runTask(child, found.command);
  return successes.includes(code) ? 0 : code;
};
