import { formatTime } from '../lib/time.ts';
import type { HostProcess } from '../sim/services.ts';
import { commandLine } from '../unix/commands/processes.ts';
import type { Command, CommandTable } from '../unix/task.ts';
import { inspect } from './units.ts';

/** `ps aux`, `ps -ef` and `ps`: every process of the machine, those in containers too. */
const ps: Command = async (task) => {
  const words = task.argv.slice(1).join('');
  const { processes } = await inspect(task);
  const clock = ({ startedAt }: HostProcess): string => formatTime(startedAt).slice(11, 16);
  const init: HostProcess = {
    pid: 1,
    parent: 0,
    name: 'init',
    program: 'init',
    args: {},
    startedAt: task.env.now() - task.env.uptime(),
  };
  const all = [init, ...processes];
  if (words.includes('e') && words.includes('f')) {
    await task.print('UID          PID    PPID  C STIME TTY          TIME CMD\n');
    for (const process of all)
      await task.print(
        `root     ${String(process.pid).padStart(7)} ${String(process.parent).padStart(7)}  0 ${clock(process)} ?        00:00:00 ${commandLine(process)}\n`,
      );
    return 0;
  }
  if (words.includes('a') || words.includes('x')) {
    await task.print('USER         PID START COMMAND\n');
    for (const process of all)
      await task.print(`root     ${String(process.pid).padStart(7)} ${clock(process)} ${commandLine(process)}\n`);
    return 0;
  }
  await task.print(`    PID TTY          TIME CMD\n${String(task.pid).padStart(7)} pts/0    00:00:00 bash\n`);
  return 0;
};

/** Prints the pids of the processes whose name or command line matches. */
const find =
  (matches: (process: HostProcess, word: string, whole: boolean) => boolean, separator: string): Command =>
  async (task) => {
    const word = task.argv.slice(1).find((each) => !each.startsWith('-')) ?? '';
    const whole = task.argv.some((each) => /^-\w*f/.test(each));
    const { processes } = await inspect(task);
    const found = processes.filter((process) => matches(process, word, whole));
    if (found.length === 0) return 1;
    await task.print(`${found.map(({ pid }) => pid).join(separator)}\n`);
    return 0;
  };

export const MACHINE_PROCESS_COMMANDS: CommandTable = {
  pgrep: find((process, word, whole) => (whole ? commandLine(process) : process.program).includes(word), '\n'),
  pidof: find(({ program }, word) => program === word, ' '),
  ps,
};
