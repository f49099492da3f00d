import { formatTime } from '../../lib/time.ts';
import { CORES, MEMORY_SIZE } from '../../sim/hardware.ts';
import type { Command, Task } from '../task.ts';
import { userName } from './owner.ts';
import { othersOf, tasksOf } from './processes.ts';
import { warnOfOtherOptions } from './refuse.ts';

interface Row {
  readonly pid: number;
  readonly parent: number;
  readonly user: string;
  readonly terminal: string;
  readonly state: string;
  /** `15:04` */
  readonly start: string;
  /** Percent of one core. */
  readonly processor: number;
  /** Kilobytes. */
  readonly memory: number;
  readonly command: string;
}

/** Kilobytes of a small program. All other memory of the container belongs to its first process. */
const SMALL = 3_456;

/** Larger distributions have the ps of procps: `ps aux`, `ps -ef` and `ps`. */
export const ps: Command = async (task) => {
  await warnOfOtherOptions(task, /^-[aAefuwx]+$/);
  const words = task.argv.slice(1).filter((word) => !word.startsWith('--'));
  const options = words.join('').replace(/[-\s]/g, '');
  const all = options === '' ? [] : await rowsOf(task);
  if (/[eA]/.test(options) && options.includes('f')) {
    await task.print('UID          PID    PPID  C STIME TTY          TIME CMD\n');
    for (const row of all)
      await task.print(
        `${row.user.padEnd(8)} ${number(row.pid, 7)} ${number(row.parent, 7)} ${number(Math.round(row.processor), 2)} ${row.start} ${row.terminal.padEnd(8)} 00:00:00 ${row.command}\n`,
      );
    return 0;
  }
  if (/[axu]/.test(options)) {
    await task.print('USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n');
    for (const row of all)
      await task.print(
        `${row.user.padEnd(8)} ${number(row.pid, 7)} ${row.processor.toFixed(1).padStart(4)} ${((row.memory * 102_400) / MEMORY_SIZE).toFixed(1).padStart(4)} ${number(row.memory * 2, 6)} ${number(row.memory, 5)} ${row.terminal.padEnd(8)} ${row.state.padEnd(4)} ${row.start}   0:00 ${row.command}\n`,
      );
    return 0;
  }
  await task.print('    PID TTY          TIME CMD\n');
  const own = task.tty ? 'pts/0' : '?';
  const shown = options === '' ? (await rowsOf(task)).filter(({ terminal }) => terminal === own) : all;
  for (const { pid, terminal, command } of shown)
    await task.print(
      `${number(pid, 7)} ${terminal.padEnd(8)} 00:00:00 ${/[^/\s]*(?=\s|$)/.exec(command)?.[0] ?? ''}\n`,
    );
  return 0;
};

const number = (value: number, width: number): string => String(value).padStart(width);

async function rowsOf(task: Task): Promise<readonly Row[]> {
  const { env, context } = task;
  const user = userName(task, task.fs.user.uid);
  const clock = (uptime: number): string => formatTime(env.now() - env.uptime() + uptime).slice(11, 16);
  const tasks = tasksOf(task);
  const total = Math.floor((context.group?.usage.memory ?? 0) / 1024);
  const own = tasks.map((other): Row => ({
    pid: other.pid,
    parent: other.parent?.pid ?? 0,
    user,
    terminal: other.tty ? 'pts/0' : '?',
    state: `${other === task || other.threads > 0 ? 'R' : 'S'}${other.parent === undefined ? 's' : ''}${other.tty ? '+' : ''}`,
    start: clock(other.startedAt),
    processor: Math.min(other.threads, CORES) * 100,
    memory: other.pid === 1 ? Math.max(SMALL, total - (tasks.length - 1) * SMALL) : SMALL,
    command: other.argv.join(' '),
  }));
  const others = (await othersOf(task)).map(({ pid, command }): Row => ({
    pid,
    parent: 0,
    user: 'root',
    terminal: '?',
    state: 'Ss',
    start: clock(0),
    processor: 0,
    memory: SMALL,
    command,
  }));
  return [...own, ...others].sort((a, b) => a.pid - b.pid);
}
