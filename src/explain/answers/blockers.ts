import type { Micros } from '../../sim/env.ts';
import { COMPONENTS, etcdLeader, leaseHolder, processOf } from '../../observe/model/leaders.ts';
import type { World } from '../../observe/model/world.ts';
import { cutsOf } from '../../observe/selectors/links.ts';

/** A fact that keeps a component from doing its work. */
export interface Blocker {
  readonly text: string;
  readonly since?: Micros;
}

/** The first fact that keeps a program from writing to the API: the program, its machine, the network, the control plane. */
export function writeBlocker(world: World, host: string, program: string): Blocker | undefined {
  return processBlocker(world, host, program) ?? pathBlocker(world, host) ?? storeBlocker(world);
}

/** The same for a controller that works only while it leads. */
export function leaderBlocker(world: World, program: string): Blocker | undefined {
  const leader = leaseHolder(world, program);
  if (leader !== undefined) return writeBlocker(world, leader, program);
  return storeBlocker(world) ?? { text: `no ${COMPONENTS[program] ?? program} holds the lease` };
}

export function processBlocker(world: World, host: string, program: string): Blocker | undefined {
  const machine = world.machines.get(host);
  if (machine === undefined) return { text: `${host} has not been switched on` };
  if (machine.state === 'off') return { text: `${host} has no power`, since: machine.since };
  if (machine.state === 'paused') return { text: `${host} is paused`, since: machine.since };
  const process = processOf(world, host, program);
  const name = `the ${COMPONENTS[program] ?? program} on ${host}`;
  if (process === undefined) return { text: `${name} has not started` };
  if (process.state === 'exited') return { text: `${name} does not run`, since: process.since };
  if (process.state === 'paused') return { text: `${name} is paused`, since: process.since };
  return undefined;
}

const BALANCER = 'balancer';

/** Requests travel through the load balancer to any API server that runs. */
function pathBlocker(world: World, host: string): Blocker | undefined {
  const machine = world.machines.get(BALANCER);
  if (machine === undefined) return undefined;
  if (machine.state !== 'on') return { text: 'the load balancer does not answer', since: machine.since };
  for (const fault of world.faults.values()) {
    const cut = cutsOf([fault]).some(({ a, b }) => (a === host && b === BALANCER) || (a === BALANCER && b === host));
    if (cut) return { text: `the link between ${host} and the load balancer is cut`, since: fault.at };
  }
  return undefined;
}

/** API servers store nothing themselves. Without a majority of etcd, no write succeeds. */
export function storeBlocker(world: World): Blocker | undefined {
  const servers = [...world.processes.values()].filter(({ program }) => program === 'kube-apiserver');
  if (servers.length > 0 && !servers.some(({ state }) => state === 'running')) return { text: 'no API server runs' };
  const members = [...world.members.keys()];
  const working = members.filter((host) => processBlocker(world, host, 'etcd') === undefined);
  const majority = Math.floor(members.length / 2) + 1;
  if (working.length < majority)
    return {
      text: `etcd has no majority: ${working.length} of ${members.length} members work, ${majority} are needed`,
    };
  return etcdLeader(world) === undefined ? { text: 'etcd has no leader' } : undefined;
}
