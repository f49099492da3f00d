import { formatTime } from '../../lib/time.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { CORES } from '../../sim/hardware.ts';
import { machineUsage } from '../control-group.ts';
import { lateCommand } from '../late-command.ts';
import { signalOf, type Command, type CommandTable, type SignalName, type Task } from '../task.ts';
import { machineMemory } from '../virtual-files.ts';
import { parseOptions } from './options.ts';
import { userName } from './owner.ts';

/** Signals a process outside the task's own container or session. Returns whether it exists and is visible. */
export async function signalOther(task: Task, pid: string, signal: SignalName): Promise<boolean> {
  const { signalPid } = await task.wait(task.env.load(() => import('../processes/signals.ts')));
  return signalPid(task, pid, signal);
}

const kill: Command = async (task) => {
  const args = task.argv.slice(1);
  const name = args[0] === '-s' ? args.splice(0, 2)[1] : args[0]?.startsWith('-') === true ? args[0].slice(1) : 'TERM';
  const signal = name === '0' ? 'CONT' : signalOf(name ?? '');
  for (const pid of args.filter((arg) => /^\d+$/.test(arg))) {
    const own = task.context.tasks.get(Number(pid));
    if (own !== undefined && signal !== undefined) own.signal(signal);
    else if (signal === undefined || !(await signalOther(task, pid, signal))) {
      await task.printError(`kill: can't kill pid ${pid}: No such process\n`);
      return 1;
    }
  }
  return 0;
};

const REFRESH: Micros = 5 * SECOND;

/** `top`: a picture of all processes every 5 seconds. `-b -n 1` prints one. */
const top: Command = async (task) => {
  const { flags, values } = parseOptions(task.argv.slice(1), 'bHm', 'nd');
  const wait = Number(values.get('d') ?? 0) * SECOND || REFRESH;
  const times = Number(values.get('n') ?? Infinity);
  for (let i = 0; i < times; i++) {
    if (i > 0) await task.sleep(wait);
    await task.print(`${flags.has('b') ? '' : '\u001b[H\u001b[J'}${picture(task)}`);
  }
  return 0;
};

function picture(task: Task): string {
  const { used, free, cached } = machineMemory(task.env);
  const { rate, processes } = machineUsage(task.env);
  const busy = Math.min(100, Math.round(rate / (10 * CORES)));
  const load = (rate / 1_000).toFixed(2);
  const kilobytes = (bytes: number): string => `${Math.floor(bytes / 1024)}K`;
  const user = userName(task, task.fs.user.uid).slice(0, 8).padEnd(8);
  const tasks = [...task.context.tasks.values()];
  const computing = tasks.reduce((sum, other) => sum + other.threads, 0);
  const own = task.context.group === undefined ? 0 : task.context.group.usage.rate / (10 * CORES);
  const rows = tasks
    .map((other) => ({ other, share: computing === 0 ? 0 : Math.round((own * other.threads) / computing) }))
    .sort((a, b) => b.share - a.share || a.other.pid - b.other.pid)
    .map(
      ({ other, share }) =>
        `${String(other.pid).padStart(5)} ${String(other.parent?.pid ?? 0).padStart(5)} ${user} ${other.threads > 0 || other === task ? 'R' : 'S'}    ${`${share}%`.padStart(4)} ${other.argv.join(' ')}\n`,
    );
  return [
    `Mem: ${kilobytes(used + cached)} used, ${kilobytes(free)} free, 0K shrd, 0K buff, ${kilobytes(cached)} cached\n`,
    `CPU: ${String(busy).padStart(3)}% usr   0% sys   0% nic ${String(100 - busy).padStart(3)}% idle   0% io   0% irq   0% sirq\n`,
    `Load average: ${load} ${load} ${load} ${Math.ceil(rate / 1_000)}/${processes} ${task.pid}\n`,
    '  PID  PPID USER     STAT %CPU COMMAND\n',
    ...rows,
  ].join('');
}

const uptime: Command = async (task) => {
  const load = (machineUsage(task.env).rate / 1_000).toFixed(2);
  const minutes = Math.floor(task.env.uptime() / MINUTE);
  const hours = Math.floor(minutes / 60);
  const time = hours === 0 ? `${minutes} min` : `${hours}:${String(minutes % 60).padStart(2, '0')}`;
  const clock = formatTime(task.env.now()).slice(11, 19);
  await task.print(` ${clock} up ${time},  0 users,  load average: ${load}, ${load}, ${load}\n`);
  return 0;
};

const byName = (name: 'killall' | 'pgrep' | 'pidof'): Command =>
  lateCommand(async () => (await import('../processes/signals.ts'))[name]);

export const PROCESS_COMMANDS: CommandTable = {
  kill,
  killall: byName('killall'),
  nsenter: lateCommand(async () => (await import('../processes/nsenter.ts')).nsenter),
  pgrep: byName('pgrep'),
  pidof: byName('pidof'),
  pkill: byName('pgrep'),
  ps: lateCommand(async () => (await import('../processes/ps.ts')).busyboxPs),
  top,
  uptime,
};

/** Machines and Debian's images have these as well, or instead of BusyBox's. */
export const LINUX_PROCESS_COMMANDS: CommandTable = {
  lsns: lateCommand(async () => (await import('../processes/namespaces.ts')).lsns),
  ps: lateCommand(async () => (await import('../processes/ps.ts')).ps),
};
