// Who talks to whom, according to the connections that the components opened or tried to open.
import { BALANCER } from '../../observe/diagnosis/reach.ts';
import { processOf } from '../../observe/model/leaders.ts';
import { uplinkOf } from '../../observe/model/uplinks.ts';
import type { World } from '../../observe/model/world.ts';
import { isMissing } from '../selectors/missing-parts.ts';

/**
 * - `up`: the client has an open connection, and its server can answer.
 * - `broken`: the client is running but can't get through.
 * - `idle`: the client itself isn't running.
 */
export type WireState = 'up' | 'broken' | 'idle';

export interface Connection {
  /** The machine that has the load balancer, API server or etcd member. */
  readonly server: string;
  readonly state: WireState;
}

function serverProgramOf(client: string, server: string): string {
  if (client === 'kube-apiserver') return 'etcd';
  return server === BALANCER ? 'load-balancer' : 'kube-apiserver';
}

/** Undefined: the component isn't installed, or has never called a server. */
export function connectionOf(world: World, host: string, program: string): Connection | undefined {
  const uplink = uplinkOf(world, host, program);
  if (uplink === undefined || isMissing(world, host, program)) return undefined;
  const { server, open, pid } = uplink;
  if (!isRunning(world, host, program) || processOf(world, host, program)?.pid !== pid)
    return { server, state: 'idle' };
  const answers = (peer: string): boolean =>
    isRunning(world, peer, serverProgramOf(program, peer)) && !isCut(world, host, peer);
  const working = open.findLast((connection) => answers(connection.server));
  return working ? { server: working.server, state: 'up' } : { server, state: 'broken' };
}

function isRunning(world: World, host: string, program: string): boolean {
  return world.machines.get(host)?.state === 'on' && processOf(world, host, program)?.state === 'running';
}

function isCut({ faults }: World, a: string, b: string): boolean {
  return [...faults.values()].some(({ outage }) =>
    outage?.cuts.some(({ from, to }) => (from.includes(a) && to.includes(b)) || (from.includes(b) && to.includes(a))),
  );
}

/** For screen readers and tooltips: `connected to etcd on cp-1`. */
export function connectionText(program: string, connection: Connection | undefined): string | undefined {
  if (connection === undefined || connection.state === 'idle') return undefined;
  const { server, state } = connection;
  const name = program === 'kube-apiserver' ? 'etcd' : 'the API server';
  const peer = server === BALANCER ? 'the API load balancer' : `${name} on ${server}`;
  return `${state === 'up' ? 'connected to' : 'can’t reach'} ${peer}`;
}
