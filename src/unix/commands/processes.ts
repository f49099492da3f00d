import { formatTime } from '../../lib/time.ts';
import { isObject } from '../../lib/json.ts';
import { MINUTE, SECOND, type Micros, type Signal } from '../../sim/env.ts';
import { CORES } from '../../sim/hardware.ts';
import type { HostProcess, MachineState } from '../../sim/services.ts';
import { machineUsage } from '../control-group.ts';
import { signalOf, type Command, type CommandTable, type SignalName, type Task } from '../task.ts';
import { machineMemory } from '../virtual-files.ts';
import { parseOptions } from './options.ts';
import { userName } from './owner.ts';
import { warnOfOtherOptions } from './refuse.ts';

export const tasksOf = ({ context }: Task): readonly Task[] =>
  [...context.tasks.values()].sort((a, b) => a.pid - b.pid);

const ps: Command = async (task) => {
  await warnOfOtherOptions(task, /^-[aAefuwx]+$/);
  await task.print('PID   USER     TIME  COMMAND\n');
  const user = userName(task, task.fs.user.uid).slice(0, 8).padEnd(8);
  const row = (pid: number, owner: string, command: string): string =>
    `${String(pid).padStart(5)} ${owner}  0:00 ${command}\n`;
  const own = tasksOf(task).map((other) => ({ pid: other.pid, text: row(other.pid, user, other.argv.join(' ')) }));
  const others = (await othersOf(task)).map(({ pid, command }) => ({ pid, text: row(pid, 'root    ', command) }));
  for (const { text } of [...own, ...others].sort((a, b) => a.pid - b.pid)) await task.print(text);
  return 0;
};

interface Other {
  readonly pid: number;
  /** Undefined: no process of the machine, but the pod's sandbox. */
  readonly hostPid?: number;
  readonly command: string;
}

/** First processes of the other containers that share this container's process namespace. */
export async function othersOf(task: Task): Promise<readonly Other[]> {
  const { pidNamespace } = task.context;
  if (pidNamespace === undefined) return [];
  const answer = task.env.deferred<MachineState>();
  task.env.services.inspect('', (machine) => answer.resolve(machine));
  const { processes } = await task.wait(answer.promise);
  const namespaceOf = ({ args }: HostProcess): unknown =>
    isObject(args['security']) && args['security']['pidNamespace'];
  const others = processes
    .filter(
      (process) =>
        process.pid !== task.env.pid &&
        (pidNamespace === 'host' || process.name === pidNamespace || namespaceOf(process) === pidNamespace),
    )
    // In its own namespace, the target of a debug container is process 1.
    .map((process) => ({
      pid: process.name === pidNamespace ? 1 : process.pid,
      hostPid: process.pid,
      command: commandLine(process),
    }));
  return pidNamespace.startsWith('pod:') ? [{ pid: 1, command: '/pause' }, ...others] : others;
}

/** `/usr/bin/kubelet --node-ip=10.0.0.21 …`, or a container's command. */
export function commandLine({ program, args }: Pick<HostProcess, 'program' | 'args'>): string {
  const { argv } = args;
  const words = Array.isArray(argv) ? (argv as readonly string[]) : [];
  return (words[0]?.startsWith('-') === false ? words : [`/usr/bin/${program}`, ...words]).join(' ');
}

/** Signals that reach a process outside the own container. */
const FAR: Partial<Record<SignalName, Signal>> = { TERM: 'SIGTERM', KILL: 'SIGKILL', INT: 'SIGINT', HUP: 'SIGHUP' };

/** Signals a process of another container. Returns whether it exists and is visible. */
export async function signalOther(task: Task, pid: string, signal: SignalName): Promise<boolean> {
  const far = FAR[signal];
  const hostPid = (await othersOf(task)).find((other) => String(other.pid) === pid)?.hostPid;
  if (far === undefined || hostPid === undefined) return false;
  task.env.services.signal(hostPid, far);
  return true;
}

const kill: Command = async (task) => {
  const args = task.argv.slice(1);
  const signal =
    args[0]?.startsWith('-') === true ? signalOf(args[0] === '-s' ? (args[1] ?? '') : args[0].slice(1)) : 'TERM';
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

/** Splits `-9 nginx`, `-TERM nginx` or `-s TERM nginx` into the signal and the rest. */
function signalAndNames(task: Task): { readonly signal: SignalName; readonly names: readonly string[] } {
  const args = task.argv.slice(1).map((arg, i) => (/^(-s|--signal)$/.test(task.argv[i] ?? '') ? `-${arg}` : arg));
  const option = args.find((arg) => /^-\w/.test(arg) && signalOf(arg.slice(1)) !== undefined);
  return {
    signal: (option === undefined ? undefined : signalOf(option.slice(1))) ?? 'TERM',
    names: args.filter((arg) => !arg.startsWith('-')),
  };
}

type Target = Pick<Task, 'pid' | 'name' | 'argv'> & { signal(signal: SignalName): unknown };

/** Every other process that the command can see. */
async function targetsOf(task: Task): Promise<readonly Target[]> {
  const outside = (await othersOf(task)).map(({ pid, command }): Target => {
    const argv = command.split(' ');
    const name = argv[0]?.replace(/.*\//, '') ?? '';
    return { pid, name, argv, signal: (signal) => signalOther(task, String(pid), signal) };
  });
  return [...tasksOf(task).filter((other) => other !== task), ...outside];
}

const killall: Command = async (task) => {
  const { signal, names } = signalAndNames(task);
  let code = 0;
  for (const name of names) {
    const others = (await targetsOf(task)).filter((other) => other.name === name);
    for (const other of others) await other.signal(signal);
    if (others.length === 0) {
      await task.printError(`killall: ${name}: no process killed\n`);
      code = 1;
    }
  }
  return code;
};

const pidof: Command = async (task) => {
  const names = task.argv.slice(1).filter((arg) => !arg.startsWith('-'));
  const found = (await targetsOf(task)).filter((other) => names.includes(other.name));
  if (found.length === 0) return 1;
  await task.print(`${found.map(({ pid }) => pid).join(' ')}\n`);
  return 0;
};

/** pgrep prints the processes whose name matches, or whose command line does (`-f`). pkill signals them. */
const byPattern =
  (act: (task: Task, found: Target, signal: SignalName) => unknown): Command =>
  async (task) => {
    const { signal, names } = signalAndNames(task);
    const whole = task.argv.some((arg) => /^-\w*f/.test(arg));
    const { posixRegexp } = await task.wait(task.env.load(() => import('./regexp.ts')));
    const pattern = posixRegexp(names[0] ?? '', true);
    if (pattern === undefined) {
      await task.printError(`${task.name}: bad regex '${names[0] ?? ''}': Invalid regexp\n`);
      return 2;
    }
    const found = (await targetsOf(task)).filter((other) => pattern.test(whole ? other.argv.join(' ') : other.name));
    for (const other of found) await act(task, other, signal);
    return found.length === 0 ? 1 : 0;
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
  const tasks = tasksOf(task);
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

export const PROCESS_COMMANDS: CommandTable = {
  kill,
  killall,
  pgrep: byPattern((task, found) => task.print(`${found.pid}\n`)),
  pidof,
  pkill: byPattern((_task, found, signal) => found.signal(signal)),
  ps,
  top,
  uptime,
};
