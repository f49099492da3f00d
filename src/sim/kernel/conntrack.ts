// Connection tracking: the addresses, in both directions, of the connections and UDP exchanges that cross a machine.
import { assert } from '../../lib/assert.ts';
import { SECOND, type CloseReason, type Tracked } from '../env.ts';
import { splitAddress } from '../net/netfilter.ts';
import type { HostTraits } from '../system.ts';
import { writeKernelLog } from './journal.ts';
import type { Blocked } from './packets.ts';
import type { Connection, Conntrack, Host } from './state.ts';
import type { Tracking, World } from './world.ts';

/** nf_conntrack_tcp_timeout_established, in seconds. Container hosts usually lower it to one day. */
const ESTABLISHED = 24 * 60 * 60;

/** nf_conntrack_tcp_timeout_time_wait and _close, in seconds. */
const CLOSED = { TIME_WAIT: 120, CLOSE: 10 } as const;

/** Expired connections are removed in batches, because each removal shifts the whole list. */
const BATCH = 256;

export function createConntrack({ conntrackMax: max = 0 }: HostTraits): Conntrack {
  return { limit: { max }, entries: 0, recountAt: 0, warnAt: 0 };
}

/** Adds a new exchange to every table on its path, unless one of them is full. */
export function track(world: World, path: readonly Host[]): Blocked | undefined {
  const full = path.find((host) => isFull(world, host));
  if (full === undefined) {
    for (const { conntrack } of path) conntrack.entries++;
    return undefined;
  }
  if (world.now >= full.conntrack.warnAt) {
    full.conntrack.warnAt = world.now + SECOND;
    writeKernelLog(full, world.now, 'nf_conntrack: nf_conntrack: table full, dropping packet');
  }
  return { where: [full.name, full.name], why: 'conntrack', table: full.conntrack.limit };
}

/** Only a table that seems full is searched for expired entries, at most once a second. */
function isFull(world: World, host: Host): boolean {
  const { conntrack } = host;
  const { max } = conntrack.limit;
  if (max === 0 || conntrack.entries < max) return false;
  if (world.now >= conntrack.recountAt) {
    conntrack.recountAt = world.now + SECOND;
    conntrack.entries = trackedBy(world, host).length;
  }
  return conntrack.entries >= max;
}

/** Keeps the entry of a closed connection until it expires. */
export function rememberClosed(world: World, connection: Connection, reason: CloseReason): void {
  const { client, server, path, hops, dialled, reached, source } = connection;
  if (server === undefined || dialled.startsWith('unix:') || dialled.startsWith('127.')) return;
  // Otherwise `trackedBy` would list it twice.
  assert(!world.connections.has(connection.id), 'a connection is tracked as both open and closed');
  const { closed, now } = world;
  while ((closed[BATCH]?.at ?? now) + CLOSED.TIME_WAIT * SECOND < now) closed.splice(0, BATCH);
  const state = reason === 'closed' ? 'TIME_WAIT' : 'CLOSE';
  closed.push({ state, at: now, path, hops, from: `${client.ip}:${portOf(source)}`, dialled, reached, source });
}

export function trackedBy(world: World, host: Host): Tracked[] {
  const found: Tracked[] = [];
  for (const { client, server, path, hops, dialled, reached, source } of world.connections.values()) {
    if (!path.includes(host) || dialled.startsWith('unix:') || client.state !== 'open' || server === undefined)
      continue;
    const idle = Math.floor((world.now - client.lastHeard) / SECOND);
    const addresses = across(host, { path, hops, from: `${client.ip}:${portOf(source)}`, dialled, reached, source });
    if (addresses !== undefined)
      found.push({
        protocol: 'tcp',
        state: 'ESTABLISHED',
        expires: Math.max(0, ESTABLISHED - idle),
        replied: true,
        ...addresses,
      });
  }
  for (const tracking of world.closed) {
    const { state, at } = tracking;
    if (at < host.bootedAt) continue;
    const expires = CLOSED[state] - Math.floor((world.now - at) / SECOND);
    const addresses = expires > 0 && tracking.path.includes(host) ? across(host, tracking) : undefined;
    if (addresses !== undefined) found.push({ protocol: 'tcp', state, expires, replied: true, ...addresses });
  }
  for (const { tracking, expiresAt } of world.flows.values()) {
    if (tracking?.path.includes(host) !== true || expiresAt <= world.now) continue;
    const addresses = across(host, tracking);
    const expires = Math.floor((expiresAt - world.now) / SECOND);
    if (addresses !== undefined) found.push({ protocol: 'udp', expires, replied: tracking.replied, ...addresses });
  }
  return found;
}

/** The addresses of the first packet before this host's NAT, and those of the reply. Loopback traffic is left out. */
function across(
  host: Host,
  { path, hops, from, dialled, reached, source }: Omit<Tracking, 'replied'>,
): Pick<Tracked, 'original' | 'reply'> | undefined {
  const index = path.indexOf(host);
  const [client, server, target] = [splitAddress(from), splitAddress(dialled), splitAddress(reached)];
  const before = hops[index - 1] ?? { source: client.ip, destination: server.ip, port: server.port };
  const after = hops[index] ?? { source: splitAddress(source).ip, destination: target.ip, port: target.port };
  if (after.destination.startsWith('127.') || before.destination === 'localhost') return undefined;
  return {
    original: { from: `${before.source}:${client.port}`, to: `${before.destination}:${before.port}` },
    reply: { from: `${after.destination}:${after.port}`, to: `${after.source}:${client.port}` },
  };
}

const portOf = (address: string): number => splitAddress(address).port;
