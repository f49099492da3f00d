// Sets up TCP connections: listening, the handshake, refusals and connect timeouts.
import { assert } from '../../lib/assert.ts';
import { SECOND, type CloseReason, type ConnectOptions, type Micros } from '../env.ts';
import { splitAddress } from '../net/netfilter.ts';
import type { Effect } from '../wire.ts';
import { track } from './conntrack.ts';
import { deliver } from './delivery.ts';
import { reviewConnection } from './keep-alive.ts';
import { addressesOpenAt, listenerAt, listenKey, route, subjectOf, type Route } from './network.ts';
import { blockedOver, sendOver } from './packet-rules.ts';
import type { Connection, End, Host, Listener, Process } from './state.ts';
import {
  NO_COMMON_VERSION,
  certificateFor,
  certificateOf,
  distrustOfClient,
  distrustOfServer,
  provenCertificate,
  recordDistrust,
  remoteError,
} from './tls.ts';
import { createEnd, drop, finish, isBlocked, pump, recordDrop } from './transport.ts';
import type { World } from './world.ts';

const CONNECT_TIMEOUT: Micros = 30 * SECOND;
const DEAD_AFTER: Micros = 45 * SECOND;
/** Linux retransmits a SYN after 1 s, 2 s, 4 s, … */
const SYN_RTO: Micros = SECOND;

export function bind(world: World, process: Process, effect: Extract<Effect, { kind: 'listen' }>): void {
  const { host } = process;
  const { id, address, credentials, certificates = {}, clientAuthorities, isProxy = false } = effect;
  const key = listenKey(host, process.ip, address);
  const holder = host.listeners.get(key ?? '')?.process;
  if (key === undefined) {
    deliver(world, process, { kind: 'listen-error', listener: id, reason: 'cannot assign requested address' });
  } else if (holder !== undefined) {
    if (!address.startsWith('unix:')) notePortTaken(world, process, splitAddress(key).port, holder);
    deliver(world, process, { kind: 'listen-error', listener: id, reason: 'address in use' });
  } else {
    const certificate = provenCertificate(world, process, credentials);
    const named = Object.entries(certificates).flatMap(([name, credentials]) => {
      const proven = provenCertificate(world, process, credentials);
      return proven === undefined ? [] : [[name, proven] as const];
    });
    const listener: Listener = {
      id,
      key,
      process,
      certificate,
      certificates: new Map(named),
      clientAuthorities,
      tlsVersions: credentials?.tlsVersions,
      isProxy,
    };
    host.listeners.set(key, listener);
    process.listeners.set(id, listener);
    host.namespaces.get(process.ip)?.ports.add(splitAddress(key).port);
  }
}

function notePortTaken(world: World, process: Process, port: number, { id, program, partOf }: Process): void {
  world.trace.note(process.id, { type: 'port.taken', port, holder: { id, program, partOf } }, world.cause, world.now);
}

export function unbind(process: Process, id: number): void {
  const listener = process.listeners.get(id);
  if (listener === undefined) return;
  process.listeners.delete(id);
  process.host.listeners.delete(listener.key);
}

export function connect(
  world: World,
  process: Process,
  effect: Extract<Effect, { kind: 'connect' }>,
  at: Micros,
): void {
  const { options, end: id, address } = effect;
  const ip = options.from ?? process.ip;
  const relayed = relayedBy(world, process, options.relays);
  // The client's end and its connection refer to each other.
  const connection: Connection = {
    id,
    subject: subjectOf(process, address),
    protocol:
      options.protocol ?? world.system.protocols?.[process.host.namespaces.has(ip) ? 'namespace' : 'machine'] ?? 'tcp',
    dialled: address,
    clientIp: ip,
    serverIp: '',
    clientProgram: process.program,
    deadAfter: options.deadAfter ?? DEAD_AFTER,
    began: at,
    connectBefore: at + connectTimeoutOf(options),
    relayed,
    clientCertificate: relayed?.clientCertificate ?? provenCertificate(world, process, options.credentials),
    serverCertificate: undefined,
    toProxy: false,
    serverName: options.serverName,
    openssl: options.openssl === true,
    tlsVersions: options.tlsVersions,
    authorities: options.authorities,
    cause: effect.cause,
    path: [process.host],
    back: [process.host],
    rules: [],
    hops: [],
    untranslated: false,
    reached: address,
    source: `${ip}:${effect.port}`,
    get client() {
      return client;
    },
    server: undefined,
    synRto: SYN_RTO,
    synTries: 0,
    translations: new Map(),
    giveUp: undefined,
  };
  const client: End = createEnd(connection, id, process, ip);
  assert(!world.connections.has(id), 'two connections have the same ID');
  world.connections.set(id, connection);
  process.ends.set(id, client);
  connection.giveUp = world.queue.schedule(Math.max(connection.connectBefore, world.now), () =>
    fail(world, connection, 'timeout'),
  );
  trySyn(world, connection, ip, effect.port, at);
}

/** A program may pass on a user's text as NaN, as in `curl -m 5s`. From a worker that arrives as null, and both must mean the same. */
function connectTimeoutOf({ connectTimeout }: ConnectOptions): Micros {
  return Number.isNaN(connectTimeout) ? CONNECT_TIMEOUT : (connectTimeout ?? CONNECT_TIMEOUT);
}

function relayedBy(world: World, process: Process, relays: string | undefined): Connection | undefined {
  const relayed = relays === undefined ? undefined : world.connections.get(relays);
  return relayed?.server?.process === process ? relayed : undefined;
}

function trySyn(world: World, connection: Connection, ip: string, port: number, at: Micros): void {
  const { client } = connection;
  connection.synTries++;
  connection.rules = [];
  const found = route(
    world,
    client.host,
    ip,
    connection.dialled,
    `${connection.subject}#0`,
    'tcp',
    connection.rules,
    undefined,
    connection.translations,
  );
  connection.path = found.path;
  connection.back = [...found.path].reverse();
  connection.serverIp = found.kind === 'path' ? found.ip : '';
  const passage = sendOver(world, connection, found.path, connection.subject, ++client.out.attempts, connection.cause);
  keepTranslations(connection, isBlocked(passage) && passage.fault === undefined ? passage.where[1] : undefined);
  if (isBlocked(passage)) {
    retrySyn(world, connection, ip, port, passage);
    return;
  }
  if (found.kind === 'vanished') {
    const last = found.path.at(-1)?.name ?? '';
    retrySyn(world, connection, ip, port, { where: [last, last], why: found.why });
    return;
  }
  const arrives = Math.max(at + passage.latency, world.now);
  if (found.kind === 'rejected') {
    world.queue.schedule(arrives + passage.latency, () => fail(world, connection, found.reason));
    return;
  }
  const full = found.loopback || connection.server !== undefined ? undefined : track(world, found.path);
  if (full !== undefined) {
    retrySyn(world, connection, ip, port, full);
    return;
  }
  connection.hops = found.hops;
  connection.source = `${found.source}:${port}`;
  connection.reached = connection.dialled.startsWith('unix:') ? connection.dialled : `${found.ip}:${found.port}`;
  world.queue.schedule(arrives, () => synArrives(world, connection, found, ip, port));
}

/** conntrack sends a retransmitted SYN to the same endpoint, even if the rules have changed. `unreached`: the SYN was lost before this host. */
function keepTranslations({ path, rules, translations }: Connection, unreached: string | undefined): void {
  for (const host of path) {
    if (host.name === unreached) return;
    // A packet that a later rule drops leaves no entry.
    const isTranslated = rules.findLast((hit) => hit.host === host.name)?.does.startsWith('DNAT') === true;
    if (isTranslated && !translations.has(host)) translations.set(host, host.tables);
  }
}

function retrySyn(
  world: World,
  connection: Connection,
  ip: string,
  port: number,
  blocked: Parameters<typeof recordDrop>[3] | undefined,
): void {
  const retryAt = world.now + connection.synRto;
  connection.synRto *= 2;
  const again = retryAt < connection.connectBefore;
  if (blocked !== undefined) recordDrop(world, connection.client, 0, blocked, again ? retryAt : undefined);
  if (!again) return;
  world.queue.schedule(retryAt, () => {
    if (isPending(world, connection)) trySyn(world, connection, ip, port, world.now);
  });
}

/** The client is still connecting, or has closed with data left for its kernel to send. */
function isPending(world: World, connection: Connection): boolean {
  return world.connections.get(connection.id) === connection && !connection.client.out.ready;
}

function synArrives(
  world: World,
  connection: Connection,
  found: Extract<Route, { kind: 'path' }>,
  ip: string,
  port: number,
): void {
  if (!isPending(world, connection)) return;
  const blocked = blockedOver(world, connection, connection.path);
  if (blocked !== undefined) {
    retrySyn(world, connection, ip, port, blocked);
    return;
  }
  const listener = listenerAt(found, connection.dialled);
  const back = sendOver(
    world,
    connection,
    connection.back,
    `${connection.subject}'`,
    connection.synTries,
    connection.cause,
  );
  const vanished = !hasAddress(found.host, found.ip, found.loopback);
  if (isBlocked(back) || vanished) {
    // The response was lost, or the host no longer has the address.
    retrySyn(world, connection, ip, port, isBlocked(back) ? back : undefined);
    return;
  }
  const answered = world.now + back.latency;
  if (listener === undefined) {
    if (world.trace.observed && found.host.namespaces.has(found.ip))
      connection.listening = addressesOpenAt(found.host, found.ip);
    world.queue.schedule(answered, () => fail(world, connection, 'refused'));
    return;
  }
  if (connection.server === undefined) admit(world, connection, listener);
  const server = connection.server;
  world.queue.schedule(answered, () => establish(world, connection, server));
}

function hasAddress(host: Host, ip: string, loopback: boolean): boolean {
  return loopback || ip === host.ip || host.namespaces.has(ip) || (host.spec.extraIps?.includes(ip) ?? false);
}

function admit(world: World, connection: Connection, listener: Listener): void {
  const { process } = listener;
  assert(process.alive, 'a listener has outlived its process');
  const key = `${connection.id}'`;
  const ip = connection.reached.slice(0, Math.max(0, connection.reached.lastIndexOf(':')));
  const server = createEnd(connection, key, process, ip);
  server.lastHeard = world.now;
  connection.server = server;
  connection.toProxy = listener.isProxy;
  connection.serverCertificate = certificateFor(listener, (connection.relayed ?? connection).serverName);
  world.hash.text(connection.reached);
  world.hash.number(world.now);
  const { cause, id, reached: local, source: remote } = connection;
  const distrust = distrustOfClient(world, connection, listener);
  if (distrust !== undefined) {
    recordDistrust(world, connection, 'client', distrust);
    server.state = 'closed';
    server.alert = remoteError(distrust);
    deliver(world, process, { kind: 'refused', listener: listener.id, remote, error: distrust.error });
    return;
  }
  server.state = 'open';
  process.ends.set(key, server);
  const shown = certificateOf(connection.clientCertificate);
  deliver(world, process, { kind: 'accept', listener: listener.id, end: key, id, local, remote, ...shown, cause });
}

/** The SYN-ACK reached the client. */
function establish(world: World, connection: Connection, server: End | undefined): void {
  if (!isPending(world, connection) || server === undefined) return;
  const blocked = blockedOver(world, connection, connection.back);
  const { client } = connection;
  if (blocked !== undefined) {
    // The client keeps waiting, and the server responds again to its next SYN.
    const [port] = connection.source.split(':').slice(-1);
    retrySyn(world, connection, client.ip, Number(port), blocked);
    return;
  }
  const { relayed } = connection;
  if (relayed !== undefined) relayed.serverCertificate = connection.serverCertificate;
  const distrust =
    server.alert === remoteError(NO_COMMON_VERSION)
      ? { ...NO_COMMON_VERSION, error: server.alert }
      : distrustOfServer(world, connection);
  if (distrust !== undefined) {
    recordDistrust(world, connection, 'server', distrust);
    client.alert = remoteError(distrust);
    const proxy = relayed?.server;
    if (proxy !== undefined) proxy.alert = distrust.error;
    abandon(world, connection, 'reset', connection.cause, distrust.error);
    return;
  }
  world.queue.cancelIf(connection.giveUp);
  connection.giveUp = undefined;
  client.out.ready = true;
  server.out.ready = true;
  if (client.state === 'opening') {
    client.state = 'open';
    client.lastHeard = world.now;
    if (world.trace.observed) recordOpen(world, connection, server);
    if (!defersHandshake(connection)) announce(world, connection);
    if (relayed !== undefined && defersHandshake(relayed))
      world.queue.schedule(world.now + latencyOf(world, relayed.back), () => announce(world, relayed));
  }
  pump(world, client);
  pump(world, server);
  reviewConnection(world, connection);
}

/** The latency of a path, ignoring faults. */
const latencyOf = (world: World, path: readonly Host[]): Micros =>
  path.reduce((sum, host, at) => sum + world.latencies.between(path[at - 1] ?? host, host), 0);

/** A client that sends a server name to a proxy waits for the certificate of the server behind it. */
const defersHandshake = ({ toProxy, serverName }: Connection): boolean => toProxy && serverName !== undefined;

function announce(world: World, { client, serverCertificate }: Connection): void {
  if (client.state !== 'open') return;
  deliver(world, client.process, { kind: 'open', end: client.key, ...certificateOf(serverCertificate) });
}

function recordOpen(world: World, connection: Connection, server: End): void {
  const { client, id, began, dialled, reached, protocol, rules, cause } = connection;
  const path = connection.path.map((host) => host.name);
  world.trace.record(
    client.process.id,
    {
      kind: 'connection',
      connection: id,
      state: 'open',
      began,
      from: client.process.id,
      to: server.process.id,
      path,
      dialled,
      reached,
      protocol,
      rules,
    },
    cause,
  );
}

function fail(world: World, connection: Connection, reason: CloseReason): void {
  if (!isPending(world, connection)) return;
  abandon(world, connection, reason, connection.cause);
}

/** Aborts a connection that isn't established yet. A server that has already accepted it has to find out by itself. */
export function abandon(
  world: World,
  connection: Connection,
  reason: CloseReason,
  cause: string | undefined,
  tls?: string,
): void {
  const { client, server } = connection;
  world.queue.cancelIf(connection.giveUp);
  connection.giveUp = undefined;
  client.out.ready = true;
  finish(world, client, reason, cause, tls);
  drop(world, client.out);
  if (server === undefined) {
    world.connections.delete(connection.id);
    return;
  }
  server.out.ready = true;
  pump(world, server);
  reviewConnection(world, connection);
}

/** Joins two connections of a process, so that the kernel forwards messages between them. */
export function splice(world: World, process: Process, key: string, id: string): void {
  const joined = world.connections.get(id);
  const other = joined?.client.process === process ? joined.client : joined?.server;
  if (!process.ends.has(key) || other === undefined || !process.ends.has(other.key)) return;
  process.spliced.set(key, other.key);
  process.spliced.set(other.key, key);
}
