// Work that is not done has no recorded cause. These rules find the action that prevented it.
import { isPerson } from '../../sim/action.ts';
import type { Micros } from '../../sim/env.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { hostOf, type Cause, type ProcessState } from '../../observe/model/world.ts';
import type { Facts } from './question.ts';
import { causesOf } from './steps.ts';

/** A piece of work needs these programs on these machines, and the links from there to `peers`. */
export interface Needs {
  readonly hosts: readonly string[];
  readonly programs: readonly string[];
  readonly peers: readonly string[];
}

/** These faults stop nothing for certain, but they can. */
const DISTURBS = /^(loss|latency|slow|slow-disk|full-disk)\s/;

/**
 * The action that kept work from being done between two moments. A fault that lasted to the end comes first, then a process that a
 * person ended, then a shorter fault, then one that only disturbs.
 */
export function blamed(facts: Facts, needs: Needs, from: Micros, to: Micros): Cause | undefined {
  const { history } = facts;
  const faults = history.faults.items.filter(({ at, until = Infinity }) => at <= to && until >= from);
  const lasts = ({ until = Infinity }: FaultSpan): boolean => until >= to;
  const causeOf = (fault: FaultSpan | undefined): Cause | undefined => history.causes.get(fault?.cause ?? '');
  const stopping = faults.filter((fault) => stops(facts, fault, needs));
  const disturbs = ({ command, targets }: FaultSpan): boolean =>
    DISTURBS.test(command) && targets.some((target) => needs.hosts.includes(hostOf(target)));
  return (
    causeOf(stopping.find(lasts)) ??
    endedBy(facts, needs, from, to) ??
    causeOf(stopping.at(-1) ?? faults.filter(lasts).findLast(disturbs))
  );
}

function stops({ world }: Facts, { outage }: FaultSpan, { hosts, programs, peers }: Needs): boolean {
  if (outage === undefined) return false;
  const isNeeded = (id: string): boolean =>
    hosts.includes(id) || (hosts.includes(hostOf(id)) && programs.includes(world.processes.get(id)?.program ?? ''));
  const parts = (a: readonly string[], b: readonly string[]): boolean =>
    hosts.some((host) => a.includes(host)) && peers.some((peer) => b.includes(peer));
  return (
    [...outage.stopped, ...(outage.ended ?? [])].some(isNeeded) ||
    outage.cuts.some(({ from, to }) => parts(from, to) || parts(to, from))
  );
}

function endedBy(facts: Facts, { hosts, programs }: Needs, from: Micros, to: Micros): Cause | undefined {
  const ended = hosts
    .flatMap((host) => facts.world.residents.get(host)?.processes ?? [])
    .filter(
      ({ state, program, since }) => state === 'exited' && programs.includes(program) && since >= from && since <= to,
    )
    .sort((a, b) => b.since - a.since);
  return ended.map((process) => enderOf(facts, process)).find((cause) => cause !== undefined);
}

/** The action of a person that ended a process. */
export function enderOf({ history }: Facts, process: ProcessState | undefined): Cause | undefined {
  if (process?.state !== 'exited') return undefined;
  return causesOf(history, process.cause).findLast(({ action }) => isPerson(action));
}

/** The action that keeps a program from writing to the API: on its machine, on its way, or in the control plane. */
export function blamedForWrite(
  facts: Facts,
  host: string,
  program: string,
  from: Micros,
  to: Micros,
): Cause | undefined {
  return (
    blamed(facts, { hosts: [host], programs: [program], peers: ['balancer'] }, from, to) ??
    blamed(facts, { hosts: ['balancer'], programs: ['load-balancer'], peers: [] }, from, to) ??
    blamedForEtcd(facts, from, to, 'kube-apiserver')
  );
}

export function blamedForEtcd(facts: Facts, from: Micros, to: Micros, ...more: readonly string[]): Cause | undefined {
  const hosts = [...facts.world.members.keys()];
  return blamed(facts, { hosts, programs: ['etcd', ...more], peers: hosts }, from, to);
}
