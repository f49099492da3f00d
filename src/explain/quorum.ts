import { memberRows } from '../observe/selectors/etcd-members.ts';
import { processOf } from '../observe/model/leaders.ts';
import type { World } from '../observe/model/world.ts';
import { cutsOf } from '../observe/selectors/links.ts';

export interface Quorum {
  /** The largest number of running voters that one of them reaches, with itself. */
  readonly working: number;
  readonly voters: number;
  readonly needed: number;
}

/** `hosts`: the machines that can have a member. Undefined: etcd has not started. */
export function quorumOf(world: World, hosts: readonly string[]): Quorum | undefined {
  const voters = memberRows(world, hosts).rows.filter(({ isVoter }) => isVoter);
  if (voters.length === 0) return undefined;
  const running = voters
    .map(({ host }) => host)
    .filter((host) => world.machines.get(host)?.state === 'on' && processOf(world, host, 'etcd')?.state === 'running');
  const cut = new Set(cutsOf(world.faults.values()).flatMap(({ a, b }) => [`${a} ${b}`, `${b} ${a}`]));
  const reached = running.map((host) => running.filter((other) => !cut.has(`${host} ${other}`)).length);
  return { working: Math.max(0, ...reached), voters: voters.length, needed: Math.floor(voters.length / 2) + 1 };
}
