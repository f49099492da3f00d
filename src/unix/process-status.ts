import { CORES } from '../sim/hardware.ts';
import { maskOf } from './capabilities.ts';
import type { Task } from './task.ts';

const NO_RIGHTS = maskOf(new Set());

/** The text of `/proc/PID/status`, with the lines that describe the process's user and rights. */
export function processStatus(task: Task, pid: string): string | undefined {
  const { tasks, capabilities, noNewPrivs, seccomp } = task.context;
  const found = pid === 'self' ? task : tasks.get(Number(pid));
  if (found === undefined || capabilities === undefined) return undefined;
  const { uid, gid, groups } = task.fs.user;
  const effective = maskOf(capabilities.effective);
  const rows: readonly (readonly [string, string])[] = [
    ['Name', found.name],
    ['Umask', '0022'],
    ['State', found === task ? 'R (running)' : 'S (sleeping)'],
    ['Tgid', String(found.pid)],
    ['Pid', String(found.pid)],
    ['PPid', String(found.parent?.pid ?? 0)],
    ['Uid', [uid, uid, uid, uid].join('\t')],
    ['Gid', [gid, gid, gid, gid].join('\t')],
    ['Groups', `${groups.join(' ')} `],
    ['Threads', '1'],
    ['CapInh', NO_RIGHTS],
    ['CapPrm', effective],
    ['CapEff', effective],
    ['CapBnd', maskOf(capabilities.bounding)],
    ['CapAmb', NO_RIGHTS],
    ['NoNewPrivs', noNewPrivs === true ? '1' : '0'],
    ['Seccomp', seccomp === true ? '2' : '0'],
    ['Cpus_allowed_list', `0-${CORES - 1}`],
  ];
  return rows.map(([name, value]) => `${name}:\t${value}\n`).join('');
}
