// What a container or sshd tells others about its processes. It stands in for the kernel, which knows them all.
import type { Micros } from '../../sim/env.ts';
import { wrapPid } from '../../sim/hardware.ts';
import type { Exchange } from '../../sim/net/http.ts';
import type { User } from '../attributes.ts';
import { maskOf } from '../capabilities.ts';
import { firstForkedPid, type ContainerContext, type SignalName, type Task } from '../task.ts';

export interface ReportRequest {
  readonly withImage?: boolean;
  /** Delivers a signal first. */
  readonly signal?: { readonly pid: number; readonly name: SignalName };
}

export interface TaskReport {
  /** In its own PID namespace. */
  readonly pid: number;
  readonly hostPid: number;
  readonly parentHostPid: number | undefined;
  /** The PIDs of the subshell that it stands for, which `$!` gives. */
  readonly wrapper: { readonly pid: number; readonly hostPid: number } | undefined;
  readonly argv: readonly string[];
  readonly vars: readonly (readonly [string, string])[];
  readonly cwd: string;
  readonly user: User;
  readonly tty: boolean;
  readonly threads: number;
  /** The machine's uptime. */
  readonly startedAt: Micros;
}

export interface Report {
  readonly tasks: readonly TaskReport[];
  /** Masks, as in /proc/PID/status. Absent for the machine's own processes. */
  readonly capabilities: { readonly effective: string; readonly bounding: string } | undefined;
  readonly noNewPrivs: boolean;
  readonly seccomp: boolean;
  /** Bytes. */
  readonly memory: number | undefined;
  readonly image: readonly (readonly [string, string])[] | undefined;
}

type Contexts = readonly [ContainerContext, ...ContainerContext[]];

export function respond(contexts: Contexts, exchange: Exchange, image?: ReadonlyMap<string, string>): void {
  const { withImage, signal } = JSON.parse(exchange.request.body) as ReportRequest;
  if (signal !== undefined) for (const { tasks } of contexts) tasks.get(signal.pid)?.signal(signal.name);
  exchange.respond(200, JSON.stringify(reportOf(contexts, withImage ? image : undefined)));
}

export function reportOf(contexts: Contexts, image?: ReadonlyMap<string, string>): Report {
  const [{ capabilities, noNewPrivs = false, seccomp = false, group }] = contexts;
  return {
    tasks: contexts.flatMap(({ tasks }) => [...tasks.values()].filter(({ isWrapper }) => !isWrapper).map(taskReport)),
    capabilities: capabilities && {
      effective: maskOf(capabilities.effective),
      bounding: maskOf(capabilities.bounding),
    },
    noNewPrivs,
    seccomp,
    memory: group?.usage.memory,
    image: image && [...image],
  };
}

export function hostPidOf({ pid, context: { env, firstPid } }: Task): number {
  if (firstPid === undefined) return pid;
  return pid === firstPid ? env.pid : wrapPid(firstForkedPid(env) + pid - firstPid - 1);
}

function taskReport(task: Task): TaskReport {
  const { pid, argv, cwd, tty, threads, startedAt } = task;
  const wrapper = task.forkedBy?.isWrapper ? task.forkedBy : undefined;
  let parent = task.forkedBy;
  while (parent?.isWrapper) parent = parent.forkedBy;
  return {
    pid,
    argv,
    cwd,
    tty,
    threads,
    startedAt,
    hostPid: hostPidOf(task),
    parentHostPid: parent && hostPidOf(parent),
    wrapper: wrapper && { pid: wrapper.pid, hostPid: hostPidOf(wrapper) },
    vars: [...task.vars],
    user: task.fs.user,
  };
}
