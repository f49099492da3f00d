import { leaseHolder, leaseOf, processOf, skipsElection } from '../../../observe/model/leaders.ts';
import type { World } from '../../../observe/model/world.ts';
import { duration } from '../../../observe/selectors/time-text.ts';

export type Outage = 'powered off' | 'paused' | 'not running';

/** Undefined: the program is running on this machine. */
export function outageOf(world: World, host: string, program: string): Outage | undefined {
  const machine = world.machines.get(host)?.state;
  const process = processOf(world, host, program)?.state ?? 'exited';
  if (machine === 'off') return 'powered off';
  if (process === 'exited') return 'not running';
  return machine === 'paused' || process === 'paused' ? 'paused' : undefined;
}

export interface Instance {
  readonly host: string;
  /** An `active` replica has its leader election turned off. A standby has no role. */
  readonly role: 'leader' | 'active' | undefined;
  readonly outage: Outage | undefined;
}

/** The replicas of a control plane component. */
export function instancesOf(world: World, program: string): Instance[] {
  const leader = leaseHolder(world, program);
  const hosts = [...world.machines.keys()].filter((host) => processOf(world, host, program) !== undefined);
  return hosts.sort().map((host) => ({
    host,
    role: skipsElection(world, host, program) ? 'active' : host === leader ? 'leader' : undefined,
    outage: outageOf(world, host, program),
  }));
}

/** Why no replica leads yet, although the old leader is gone. */
export function leaseWaitText(world: World, program: string): string | undefined {
  const lease = leaseOf(world, program);
  if (lease?.isOrphaned !== true) return undefined;
  return `The leader on ${lease.host} stopped without releasing its Lease, which expires in ${duration(lease.expiresAt - world.now)}`;
}
