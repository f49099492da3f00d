// Follows each component's connections to its server: the API for most of them, and etcd for an API server.
import type { ProcessId, Protocol } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { COMPONENTS } from './leaders.ts';
import { hostOf, type Uplink, type World } from './world.ts';

/** The machines on which kubectl runs. Each counts as one client. */
const CLIENT_HOSTS = ['laptop', 'door'];
/** A connection to a dead server may end without a record, so old ones have to be dropped. */
const MAX_OPEN = 16;

/** Leave out `program` for a machine on which kubectl runs. */
export function uplinkOf(world: World, host: string, program?: string): Uplink | undefined {
  return world.uplinks.get(program === undefined ? host : `${host}/${program}`);
}

export function foldUplink(world: World, event: Extract<TraceEvent, { kind: 'connection' | 'drop' }>): void {
  if (event.kind === 'drop') {
    if (event.dial) foldAttempt(world, event.source, event.dial);
  } else if (event.state === 'open') foldAttempt(world, event.from, event, event.connection);
  else if (event.attempt) foldAttempt(world, event.from, event.attempt);
  else for (const end of [event.from, event.to]) foldClose(world, end, event.connection);
}

function keyOf(world: World, process: ProcessId): string | undefined {
  const host = hostOf(process);
  if (CLIENT_HOSTS.includes(host)) return host;
  const program = world.processes.get(process)?.program ?? '';
  return Object.hasOwn(COMPONENTS, program) ? `${host}/${program}` : undefined;
}

interface Attempt {
  readonly protocol: Protocol;
  readonly path: readonly string[];
}

/** `connection` is undefined if the attempt failed. */
function foldAttempt(world: World, client: ProcessId, { protocol, path }: Attempt, connection?: string): void {
  if (protocol !== 'api' && protocol !== 'etcd') return;
  const { program, pid = 0 } = world.processes.get(client) ?? {};
  const key = keyOf(world, client);
  const server = path.at(-1);
  if (key === undefined || server === undefined || (protocol === 'etcd') !== (program === 'kube-apiserver')) return;
  const before = world.uplinks.get(key);
  const earlier = before?.pid === pid ? before.open : [];
  const open =
    connection === undefined
      ? earlier.filter((own) => own.server !== server)
      : [...earlier, { id: connection, server }].slice(-MAX_OPEN);
  world.uplinks.set(key, { server, pid, open });
}

function foldClose(world: World, process: ProcessId, connection: string): void {
  const key = keyOf(world, process) ?? '';
  const uplink = world.uplinks.get(key);
  if (uplink?.open.some(({ id }) => id === connection))
    world.uplinks.set(key, { ...uplink, open: uplink.open.filter(({ id }) => id !== connection) });
}
