import type { Sink } from '../pipe.ts';
import { checkFork, FORK_STEPS } from '../shell/forks.ts';
import { lookUp, runTask, Task } from '../task.ts';

/** Runs a command with the files and streams of its parent. Undefined: there is no such command. */
export async function runChild(
  task: Task,
  argv: readonly string[],
  output?: Sink,
  errors = output,
): Promise<number | undefined> {
  const found = lookUp(task.context.commands, task.fs, argv[0] ?? '', task.cwd, { path: task.vars.get('PATH') });
  if ('error' in found) return undefined;
  await task.pace(FORK_STEPS);
  checkFork(task);
  const { vars, cwd, stdin, tty } = task;
  const [stdout, stderr] = [output ?? task.stdout, errors ?? task.stderr];
  const child = new Task(task.context, { argv, vars, cwd, stdin, stdout, stderr, tty, parent: task });
  return task.wait(runTask(child, found.command));
}
