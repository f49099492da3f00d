import type { Outage } from '../../sim/faults/index.ts';
import { processOf } from '../../observe/model/leaders.ts';
import type { World } from '../../observe/model/world.ts';

export interface Reach {
  readonly quorum: { readonly together: number; readonly members: number; readonly holds: boolean };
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
  const majority = Math.floor(members.length / 2) + 1;
  const peers = (member: string): number =>
    runs(member, 'etcd') ? members.filter((other) => runs(other, 'etcd') && linked(member, other)).length : 0;
  const together = Math.max(0, ...members.map(peers));
  const balancer = [...world.machines.keys()].find((host) => runs(host, 'load-balancer'));
  const reachable = (host: string): boolean => balancer !== undefined && linked(host, balancer);
  const api = [...world.machines.keys()].some((host) => runs(host, 'kube-apiserver') && reachable(host));
  return {
    quorum: { together, members: members.length, holds: together >= majority },
    api,
    canLead: (member) => peers(member) >= majority,
    serves: (host, program) => api && runs(host, program) && reachable(host),
  };
}

/** Learners and removed members have no vote. */
function votersOf({ members }: World): string[] {
  const [newest] = [...members.values()].sort((a, b) => b.commit - a.commit);
  return newest?.configuration?.members.flatMap(({ name, vote }) => (vote ? [name] : [])) ?? [...members.keys()];
}
