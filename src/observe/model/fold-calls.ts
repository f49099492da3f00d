// Follows each request between two parties from its first packet to its end, and adds it to the tally of its call.
import { SLOW_AFTER } from '../../api/visitors.ts';
import { dropOldest } from '../../lib/recent-map.ts';
import { MINUTE, SECOND, type CloseReason, type Micros } from '../../sim/env.ts';
import type { DialRecord, PacketRecord, TraceEvent, TraceHead, TraceNote } from '../../sim/trace.ts';
import { GATEWAYS } from '../selectors/gateways.ts';
import { PREFIX } from '../store/stored.ts';
import * as ends from './call-ends.ts';
import { INTERNET, VISITORS } from './call-graph.ts';
import { callId, withOutcome } from './traffic.ts';
import type { Entry, Failure, Link, Outcome, Pending, Traffic, Way } from './traffic.ts';
import type { World } from './world.ts';

const MAX_CALLS = 1_000;
const MAX_LINKS = 8_000;
const MAX_PENDING = 200;
const MAX_HOSTS = 200;
const SWEEP_INTERVAL: Micros = 10 * SECOND;
/** A client that gives up before its connection opens may leave no record of that. */
const FORGET_AFTER: Micros = MINUTE;
/** Nobody gives up sooner than this, so a faster response counts when it is sent, and an earlier close is no timeout. */
const MIN_PATIENCE: Micros = SECOND / 10;
const NO_ENDPOINTS: Failure = { kind: 'refused', noEndpoints: true };

type Packet = TraceHead & PacketRecord;
type Dial = ends.Attempt & Pick<DialRecord, 'began' | 'cause'>;

/** The world only supplies the objects, so that one request can be folded again into a `Traffic` of its own. */
export interface CallFold {
  readonly world: World;
  readonly traffic: Traffic;
  readonly onOutcome?: (outcome: Outcome) => void;
}

/** Whether `foldCalls` reads a packet. The journal keeps these, and no others. */
export function concernsCalls({ links }: Traffic, packet: Packet): boolean {
  const { protocol, label, connection, from, cause } = packet;
  if (protocol === 'dns') return label?.rcode === 'NOERROR' && label.target?.endsWith('.local.') === false;
  const link = links.get(connection);
  if (link === undefined || (label?.shape === 'stream' && label.closes !== 'cancel')) return false;
  return link.from !== undefined || from !== link.client || cause !== link.cause;
}

export function foldCalls(fold: CallFold, event: TraceEvent): void {
  const { at, source, cause } = event;
  switch (event.kind) {
    case 'cause':
      if (event.action.by === 'visitor') fold.traffic.entries.set(event.id, { at, url: event.action.url });
      return;
    case 'packet':
      if (concernsCalls(fold.traffic, event)) foldPacket(fold, event);
      return;
    case 'drop':
      if (event.dial?.protocol === 'pod')
        foldDial(fold, event.connection, { ...event.dial, client: source, server: undefined }, at);
      return;
    case 'connection':
      if (event.state === 'open') {
        const { began, dialled, rules, from: client, to: server } = event;
        if (event.protocol === 'pod')
          foldDial(fold, event.connection, { began, dialled, rules, cause, client, server }, at);
        return;
      }
      if (at - fold.traffic.sweptAt >= SWEEP_INTERVAL) sweep(fold, at);
      if (event.attempt?.protocol === 'pod') {
        const dial = { ...event.attempt, dialled: event.to, cause, client: source, server: undefined };
        foldDial(fold, event.connection, dial, at, event.reason);
      }
      return foldClose(fold, event.connection, event, event.reason);
    case 'note':
      return foldNote(fold, event, event.note);
    default:
      return;
  }
}

/** A connection has opened, lost its first packet or, with `reason`, failed to open. */
function foldDial(fold: CallFold, id: string, dial: Dial, at: Micros, reason?: CloseReason): void {
  const { world, traffic } = fold;
  const { client, server, began, cause } = dial;
  const known = traffic.links.get(id);
  const entry = traffic.entries.get(cause ?? '');
  const proxied = traffic.proxied.get(`${client} ${cause}`);
  let from = proxied?.to ?? known?.from ?? ends.callerOf(world, client);
  if (from === undefined || (from === ends.RELAY && cause === undefined)) return;
  const isOutside = from === VISITORS || from === ends.RELAY;
  // A Pod's calls to itself are probes and sidecars, unless they go through a Service.
  if (!isOutside && dial.rules.length === 0 && (server === client || dial.dialled.startsWith('127.'))) return;
  let way = ends.wayOf(world, traffic, dial, isOutside ? entry?.url : undefined);
  if (isOutside && way.to?.startsWith(INTERNET)) way = {};
  // The record of a failure names the server's process instead of the address, if the server got the first packet.
  if (isEmpty(way) && known !== undefined) way = known;
  if (isEmpty(way) && from !== VISITORS) return;
  if (proxied !== undefined) {
    const backend = ends.backendOf(world, from, ends.podReached(world, dial));
    // The Ingress of a request without a known URL was a guess.
    if (proxied.url === undefined) from = backend?.to ?? from;
    way = { to: way.to, service: way.service ?? backend?.service };
    traffic.proxied.set(`${client} ${cause}`, { ...proxied, to: from, isForwarded: true });
  }
  const failure = server === undefined ? failureOf(dial, reason) : undefined;
  const link: Link = {
    client,
    server,
    from: from === ends.RELAY ? undefined : from,
    to: way.to,
    service: way.service,
    isAtProxy: ends.reachesProxy(world, dial, way),
    failure,
    began,
    cause,
    handshake: server === undefined ? undefined : at - began,
    sent: 0,
    received: 0,
    pending: server === undefined && from !== ends.RELAY ? [{ began, cause }] : [],
  };
  traffic.links.set(id, link);
  dropOldest(traffic.links, MAX_LINKS);
  enter(fold, link, cause, at);
}

const isEmpty = ({ to, service }: Way): boolean => to === undefined && service === undefined;

function failureOf({ rules }: Dial, reason: CloseReason | undefined): Failure | undefined {
  const comment = rules.at(-1)?.comment ?? '';
  if (comment.startsWith('no policy allows')) return { kind: 'blocked' };
  if (/ has no (local )?endpoints$/.test(comment)) return NO_ENDPOINTS;
  if (reason === undefined) return undefined;
  if (reason === 'timeout') return { kind: 'timeout' };
  return { kind: reason === 'refused' || reason === 'unreachable' ? 'refused' : 'reset' };
}

/** Notes where a connection takes the request that has this cause. */
function enter({ traffic: { entries, proxied } }: CallFold, link: Link, cause: string | undefined, at: Micros): void {
  if (cause === undefined) return;
  const { from, to, service, server, failure } = link;
  const isOutside = from === undefined || from === VISITORS;
  const entry = isOutside ? entries.get(cause) : undefined;
  if (link.isAtProxy) proxied.set(`${server} ${cause}`, { at, to, url: entry?.url });
  if (!isOutside || isEmpty(link)) return;
  // A load balancer connects onwards before its own client's connection has opened, and knows more.
  const isKnown = from === VISITORS && server !== undefined && entry?.service === service;
  if (!isKnown || (to !== undefined && !ends.isProxy(to)))
    entries.set(cause, { at, url: entry?.url, to, service, failure });
}

function foldPacket(fold: CallFold, packet: Packet): void {
  const { traffic } = fold;
  const { connection: id, label, at, cause, arrives } = packet;
  if (packet.protocol === 'dns') {
    traffic.hosts.set(packet.to, label?.target?.slice(0, -1) ?? '');
    return dropOldest(traffic.hosts, MAX_HOSTS);
  }
  const known = traffic.links.get(id);
  if (known === undefined) return;
  let link = settle(fold, id, known, at);
  const unanswered = link.pending.filter(({ response }) => response === undefined);
  const oldest = (requests: readonly Pending[]): Pending | undefined =>
    requests.find((request) => request.cause === cause) ?? requests[0];
  if (isFromClient(link, packet)) {
    if (packet.packet <= link.sent) return;
    let { pending, handshake } = link;
    const cancelled = label?.closes === 'cancel' ? oldest(pending) : undefined;
    if (cancelled !== undefined) {
      finish(fold, id, link, cancelled, at, { kind: 'timeout' });
      pending = pending.filter((request) => request !== cancelled);
    } else if (label?.shape === 'request' || (label?.shape === undefined && unanswered.length === 0)) {
      const request = { began: at - (handshake ?? 0), cause, isRaw: label?.shape === undefined };
      if (link.from !== undefined) pending = [...pending.slice(1 - MAX_PENDING), request];
      if (cause !== link.cause || handshake === undefined) enter(fold, link, cause, at);
      handshake = undefined;
    }
    link = { ...link, sent: packet.packet, pending, handshake };
  } else {
    if (arrives === undefined || packet.packet <= link.received || label?.shape === 'stream') return;
    const answered = oldest(unanswered);
    const response = { arrives, status: label?.status };
    const pending = link.pending.map((request) => (request === answered ? { ...request, response } : request));
    const to = foldResponse(fold, link, answered?.cause ?? cause, packet);
    link = settle(fold, id, { ...link, to, received: packet.packet, pending }, at + MIN_PATIENCE);
  }
  // A connection that is in use must not be the oldest one.
  traffic.links.delete(id);
  traffic.links.set(id, link);
}

/** One process can be at both ends, as with kubectl port-forward or a Pod that calls its own Service. */
function isFromClient({ client, server, pending }: Link, { from, label }: Packet): boolean {
  if (server !== client) return from === client;
  return label?.shape === undefined ? pending.length === 0 : label.shape !== 'answer';
}

/** Passes on what only the server's own response tells. Returns the party that has responded. */
function foldResponse(fold: CallFold, link: Link, cause = '', { at, label }: Packet): string | undefined {
  const { world, traffic } = fold;
  const status = label?.status;
  const proxied = link.isAtProxy ? traffic.proxied.get(`${link.server} ${cause}`) : undefined;
  const to = proxied?.to ?? link.to;
  if (proxied !== undefined) traffic.proxied.delete(`${link.server} ${cause}`);
  const ingress = status === 503 && proxied && !proxied.isForwarded ? world.objects.get(to ?? '') : undefined;
  if (ingress?.key.startsWith(PREFIX.ingresses)) {
    const service = ends.ingressRoute([ingress], proxied?.url)?.service;
    count(fold, ingress.key, { service, failure: NO_ENDPOINTS }, at, at, cause);
  }
  const entry = link.from === undefined || link.from === VISITORS ? traffic.entries.get(cause) : undefined;
  if (entry !== undefined && status !== undefined) traffic.entries.set(cause, { ...entry, to: to ?? entry.to, status });
  return to;
}

/** Ends the requests whose response has arrived by a time. */
function settle(fold: CallFold, id: string, link: Link, until: Micros): Link {
  const pending = link.pending.filter((request) => {
    if (request.response === undefined || request.response.arrives > until) return true;
    finish(fold, id, link, request, request.response.arrives);
    return false;
  });
  return pending.length === link.pending.length ? link : { ...link, pending };
}

function foldClose(fold: CallFold, id: string, { at, source }: TraceHead, reason: CloseReason): void {
  const known = fold.traffic.links.get(id);
  if (known === undefined) return;
  fold.traffic.links.delete(id);
  const link = settle(fold, id, known, at);
  const { began, cause, handshake, client } = link;
  // The record comes from the end that learns of the close.
  const hasClientClosed = source !== client || link.server === client;
  if (handshake !== undefined && (hasClientClosed || reason === 'closed'))
    return finish(fold, id, link, { began, cause }, began + handshake);
  if (fold.world.processes.get(client)?.state === 'exited') return;
  for (const request of link.pending) {
    const isDone = request.isRaw === true || (hasClientClosed && at - request.began < MIN_PATIENCE);
    if (isDone) finish(fold, id, link, request, request.began);
    else finish(fold, id, link, request, at, { kind: hasClientClosed || reason === 'timeout' ? 'timeout' : 'reset' });
  }
}

/** Where a request on a connection goes. */
export function wayOfRequest({ entries }: Traffic, link: Link, { cause = '' }: Pending): Way & Pick<Entry, 'status'> {
  return (link.from === VISITORS && entries.get(cause)) || link;
}

/** A visit is known by its cause, and any other request by its connection. */
export const requestId = ({ entries }: Traffic, connection: string, { cause = '' }: Pending): string =>
  entries.get(cause)?.url === undefined ? connection : cause;

/** Without `failure`, the request got its response. */
function finish(fold: CallFold, id: string, link: Link, request: Pending, ended: Micros, failure?: Failure): void {
  if (link.from === undefined) return;
  const { to, service, failure: earlier, status: passedOn } = wayOfRequest(fold.traffic, link, request);
  const result = failure
    ? (earlier ?? failure)
    : troubleOf(request.response?.status ?? passedOn, ended - request.began);
  count(fold, link.from, { to, service, failure: result }, request.began, ended, requestId(fold.traffic, id, request));
}

function troubleOf(status = 0, took: Micros): Failure | undefined {
  if (status >= 500) return { kind: 'status', status };
  if (took > SLOW_AFTER) return { kind: 'slow' };
  return status >= 400 ? { kind: 'status', status } : undefined;
}

function count(fold: CallFold, from: string, way: Way, began: Micros, ended: Micros, request?: string): void {
  const { service, failure } = way;
  const to = way.to ?? (service && ends.partyBehind(fold.world, from, service));
  if (to === undefined) return;
  const { tallies } = fold.traffic;
  const outcome = { from, to, service, began, ended, failure, request };
  tallies.set(callId(from, to), withOutcome(tallies.get(callId(from, to)), outcome));
  dropOldest(tallies, MAX_CALLS);
  fold.onOutcome?.(outcome);
}

function foldNote(fold: CallFold, { at, source, cause }: TraceHead, note: TraceNote): void {
  const { world, traffic } = fold;
  if (note.type === 'internet') traffic.entries.delete(cause ?? '');
  if (note.type !== 'route' && note.type !== 'lookup.failed') return;
  const visit = traffic.entries.get(cause ?? '')?.url === undefined ? undefined : cause;
  if (note.type === 'route') {
    if (note.backend === undefined || (note.result !== 'no-endpoints' && note.result !== 'invalid-backend')) return;
    const way = { service: PREFIX.services + note.backend.service, failure: NO_ENDPOINTS };
    return count(fold, GATEWAYS + note.gateway, way, at, at, visit);
  }
  const from = ends.callerOf(world, source);
  if (from === undefined || from === VISITORS || from === ends.RELAY) return;
  count(fold, from, { ...ends.wayOfName(world, from, note.name), failure: { kind: 'lookup' } }, at, at, visit);
}

/** Forgets what no record has ended. */
function sweep({ world, traffic }: CallFold, now: Micros): void {
  const { entries, proxied, links } = traffic;
  traffic.sweptAt = now;
  for (const map of [entries, proxied]) for (const [key, { at }] of map) if (now - at > FORGET_AFTER) map.delete(key);
  for (const [id, { client, server, began }] of links) {
    const isAbandoned = server === undefined && now - began > FORGET_AFTER;
    if (isAbandoned || (world.processes.get(client)?.state ?? 'exited') === 'exited') links.delete(id);
  }
}
