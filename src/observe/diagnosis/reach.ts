import type { Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import type { Outage } from '../../sim/faults/index.ts';
import { processOf } from '../model/leaders.ts';
import type { World } from '../model/world.ts';

export const BALANCER = 'balancer';

export interface Quorum {
  /** The largest number of running voters that one of them reaches, with itself. */
  readonly together: number;
  readonly members: number;
  readonly needed: number;
  readonly holds: boolean;
}

export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

export interface Reach {
  readonly quorum: Quorum;
  /** The load balancer works and leads to an API server. */
  readonly api: boolean;
  canLead(member: string): boolean;
  /** The program runs there and reaches the API. */
  serves(host: string, program: string): boolean;
}

/** The components that reach each other, now or after an outage. */
export function reachOf(world: World, outage?: Outage): Reach {
  const stopped = new Set(outage?.stopped);
  const cut = new Set<string>();
  for (const { cuts } of [
    ...[...world.faults.values()].flatMap((fault) => fault.outage ?? []),
    ...(outage === undefined ? [] : [outage]),
  ])
    for (const { from, to } of cuts) for (const a of from) for (const b of to) cut.add(`${a}>${b}`);
  const runs = (host: string, program: string): boolean => {
    const process = processOf(world, host, program);
    const works = world.machines.get(host)?.state === 'on' && !stopped.has(host);
    return works && process?.state === 'running' && !stopped.has(process.id);
  };
  const linked = (a: string, b: string): boolean => a === b || !(cut.has(`${a}>${b}`) || cut.has(`${b}>${a}`));
  const members = votersOf(world);
  const majority = majorityOf(members.length);
  const peers = (member: string): number =>
    runs(member, 'etcd') ? members.filter((other) => runs(other, 'etcd') && linked(member, other)).length : 0;
  const together = Math.max(0, ...members.map(peers));
  const balances = runs(BALANCER, 'load-balancer');
  const reachable = (host: string): boolean => balances && linked(host, BALANCER);
  const api = [...world.machines.keys()].some((host) => runs(host, 'kube-apiserver') && reachable(host));
  return {
    quorum: { together, members: members.length, needed: majority, holds: together >= majority },
    api,
    canLead: (member) => peers(member) >= majority,
    serves: (host, program) => api && runs(host, program) && reachable(host),
  };
}

/** Learners and removed members have no vote. */
export function votersOf({ members }: World): string[] {
  const [newest] = [...members.values()].sort((a, b) => b.commit - a.commit);
  return newest?.configuration?.members.flatMap(({ name, vote }) => (vote ? [name] : [])) ?? [...members.keys()];
}

export function renewedAt({ objects, now }: World, node: string): Micros {
  return objects.get(`${PREFIX.leases}kube-node-lease/${node}`)?.at ?? now;
}
