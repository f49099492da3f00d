import type { Command, CommandTable, ContainerContext, Task } from '../../task.ts';

type Check = (task: Task, program: string) => Promise<number | undefined>;

/** Each container waits for the tables once. The order of its processes then does not depend on other users of the thread. */
const checks = new WeakMap<ContainerContext, Check>();

/** Compares the command line with the real program's subcommands and options before the command runs. */
export const checked =
  (program: string, command: Command): Command =>
  async (task) => {
    const check = checks.get(task.context) ?? (await task.wait(task.env.load(() => import('./check.ts')))).checkUsage;
    checks.set(task.context, check);
    return (await check(task, program)) ?? command(task);
  };

/** For programs without subcommands. A command line without options does not load the tables. */
export const withCheckedOptions = (commands: CommandTable): CommandTable =>
  Object.fromEntries(
    Object.entries(commands).map(([name, command]): [string, Command] => [
      name,
      (task) => (task.argv.some((word) => /^-./.test(word)) ? checked(name, command) : command)(task),
    ]),
  );
