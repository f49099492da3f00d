import type { Task } from '../../task.ts';
import { refuse, warnOfMissing } from '../refuse.ts';
import { readCommandLine } from './command-line.ts';

/** Returns an exit code if the command must not run. Otherwise the task's arguments keep only the options that the command reads. */
export async function checkUsage(task: Task, program: string): Promise<number | undefined> {
  const verdict = readCommandLine(program, task.argv.slice(1));
  switch (verdict.kind) {
    case 'missing':
      return refuse(task, verdict.feature);
    case 'mistake':
      await task.printError(`${verdict.text}\n`);
      return verdict.code;
    case 'runs':
      for (const option of verdict.ignored) await warnOfMissing(task, `the option ${option}`);
      task.argv = [task.argv[0] ?? program, ...verdict.args];
      return undefined;
  }
}
