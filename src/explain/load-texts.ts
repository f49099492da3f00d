// The words for overloads and for the parts of a visit's time.
import type { MachineKill } from '../observe/diagnosis/machine-memory.ts';
import type { Overload, QueuedProbe } from '../observe/diagnosis/overload.ts';
import type { Part, Split } from '../observe/diagnosis/time-split.ts';
import { nameOfProcess } from '../observe/model/leaders.ts';
import { hostOf, type World } from '../observe/model/world.ts';
import { applicationOf } from '../observe/notices/pods.ts';
import { thousands } from '../observe/selectors/time-text.ts';
import { MILLISECOND } from '../sim/env.ts';

function overloadText({ pod, server, shortage, pods, alike, waiting }: Overload): string {
  const name = applicationOf(pod);
  const all = pods === 1 ? 'its Pod' : pods === 2 ? 'both Pods' : `all ${pods} Pods`;
  const who = alike === pods ? all : `${alike} of ${pods} Pods`;
  switch (shortage.kind) {
    case 'cpu-limit':
      return `${name} is ${waiting > 1 ? 'overloaded' : 'throttled'}: ${who} ${alike === 1 ? 'is at its' : 'are at their'} CPU limit.`;
    case 'neighbour':
      return `${name} is short of CPU: its neighbour ${applicationOf(shortage.pod)} is using ${(shortage.cpu / 1_000).toFixed(1)} cores on ${hostOf(server)}.`;
    case 'full-machine':
      return `${name} is overloaded: all cores on ${hostOf(server)} are busy.`;
    case 'busy':
      return `${name} is overloaded: ${who} ${alike === 1 ? 'has' : 'have'} a long request queue.`;
  }
}

export function demandText({ attempts, client }: Overload): string | undefined {
  if (client !== undefined) return `Most of its load comes from ${applicationOf(client)}.`;
  return attempts === undefined ? undefined : `Retries multiply the load by ${Number(attempts.toFixed(1))}.`;
}

export function overloadTexts(overload: Overload): string[] {
  const { waiting, pod } = overload;
  const queue = waiting > 1 ? `${thousands(waiting)} requests were queued in ${pod.metadata?.name ?? ''}.` : undefined;
  return [overloadText(overload), queue, demandText(overload)].filter((text) => text !== undefined);
}

export function queuedProbeTexts({ probe, overload }: QueuedProbe): string[] {
  const result = probe === 'readiness' ? 'the Pod is not Ready' : 'the kubelet restarts the container';
  return [
    `The ${probe} probe for ${applicationOf(overload.pod)} timed out in the request queue, so ${result}.`,
    ...overloadTexts(overload),
  ];
}

export function machineKillTexts({ host, victim, users }: MachineKill): string[] {
  return [
    `${host} ran out of memory, so its kernel killed a container of ${applicationOf(victim)}.`,
    ...users.map(({ pod, bytes }) => `${pod.metadata?.name ?? ''} was using ${thousands(bytes / 1_024 / 1_024)}Mi.`),
    `The OOM killer chooses by QoS class and memory usage. This Pod is ${victim.status?.qosClass ?? 'BestEffort'}.`,
  ];
}

const PARTS: readonly (readonly [Part, string])[] = [
  ['retries', 'Failed attempts'],
  ['network', 'Network'],
  ['queue', 'Queue'],
  ['throttling', 'Throttling'],
  ['contention', 'CPU contention'],
  ['work', 'Work'],
  ['calls', 'Outgoing calls'],
  ['other', 'Other server time'],
];

/** The rows add up to `millis`. */
export interface TimeTable {
  readonly title: string;
  readonly millis: number;
  readonly rows: readonly { readonly name: string; readonly millis: number }[];
}

/** One table for the visit, and one for each call that took most of its caller's time. */
export function timeTables(world: World, { parts, inner }: Split, title = 'The request'): TimeTable[] {
  let sum = 0;
  const rounded = (): number => Math.round(sum / MILLISECOND);
  const rows = PARTS.flatMap(([part, name]) => {
    const before = rounded();
    sum += parts[part];
    return rounded() > before ? [{ name, millis: rounded() - before }] : [];
  });
  const further = inner ? timeTables(world, inner, `The call to ${nameOfProcess(world, inner.server)}`) : [];
  return [{ title, millis: rounded(), rows }, ...further];
}
