// TCP as applications see it: ordered and reliable while the path works, and otherwise a stall followed by a timeout.
import { assert } from '../../lib/assert.ts';
import { MILLISECOND, SECOND, type CloseReason, type MessageLabel, type Micros } from '../env.ts';
import { rememberClosed } from './conntrack.ts';
import { deliver } from './delivery.ts';
import { countClosed } from './interfaces.ts';
import { blockedOver, intercept, recordHeldBack, sendOver } from './packet-rules.ts';
import type { Blocked, Message, Pipe } from './packets.ts';
import type { Connection, End, Host } from './state.ts';
import type { World } from './world.ts';

/** Linux's minimum and maximum retransmission timeout. */
export const RTO_MIN: Micros = 200 * MILLISECOND;
export const RTO_MAX: Micros = 120 * SECOND;

export function createPipe(name: string): Pipe {
  return {
    name,
    queue: [],
    inFlight: 0,
    ready: false,
    attempts: 0,
    bytes: 0,
    packets: 0,
    received: 0,
    rto: RTO_MIN,
    retry: undefined,
    lastArrival: 0,
    round: 0,
  };
}

export function createEnd(connection: Connection, key: string, process: End['process'], ip: string): End {
  return {
    key,
    connection,
    process,
    host: process.host,
    ip,
    state: 'opening',
    alert: undefined,
    lastHeard: 0,
    deadCheck: undefined,
    out: createPipe(key === connection.id ? connection.subject : `${connection.subject}'`),
  };
}

export function isBlocked(result: object): result is Blocked {
  return 'why' in result;
}

export function peerOf(end: End): End | undefined {
  return end === end.connection.client ? end.connection.server : end.connection.client;
}

export function pathFrom(end: End): Connection['path'] {
  return end === end.connection.client ? end.connection.path : end.connection.back;
}

export function pathTo(end: End): Connection['path'] {
  return end === end.connection.client ? end.connection.back : end.connection.path;
}

export function sendData(
  world: World,
  end: End,
  payload: string,
  label: MessageLabel | undefined,
  cause: string | undefined,
  sentAt: Micros,
): void {
  if (end.state === 'closed') return;
  enqueue(world, end, { kind: 'data', payload, label }, cause, sentAt);
}

/** Closes this end, so it receives nothing more. The FIN follows any data that is still queued. */
export function closeEnd(world: World, end: End, reason: CloseReason, cause: string | undefined, sentAt: Micros): void {
  if (end.state === 'closed') return;
  end.state = 'closed';
  world.queue.cancelIf(end.deadCheck);
  end.deadCheck = undefined;
  end.process.ends.delete(end.key);
  end.process.spliced.delete(end.key);
  enqueue(world, end, { kind: 'fin', reason }, cause, sentAt);
}

function enqueue(world: World, end: End, body: Message['body'], cause: string | undefined, sentAt: Micros): void {
  const pipe = end.out;
  const message: Message = { packet: ++pipe.packets, sentAt, body, cause };
  pipe.queue.push(message);
  if (pipe.ready && pipe.retry === undefined && pipe.inFlight === pipe.queue.length - 1) {
    transmit(world, end, message, sentAt, true);
  } else if (pipe.ready) {
    recordPacket(world, end, message, sentAt, undefined);
    if (body.kind === 'data') recordHeldBack(world, end.connection, pathFrom(end), cause);
  }
}

/** Sends all queued messages, unless the pipe is stalled. */
export function pump(world: World, end: End): void {
  const pipe = end.out;
  while (pipe.ready && pipe.retry === undefined) {
    const message = pipe.queue[pipe.inFlight];
    if (message === undefined) return;
    transmit(world, end, message, world.now, false);
  }
}

function transmit(world: World, end: End, message: Message, at: Micros, first: boolean): void {
  const pipe = end.out;
  assert(message === pipe.queue[pipe.inFlight], 'a message is sent out of order');
  const passage = sendOver(world, end.connection, pathFrom(end), pipe.name, ++pipe.attempts, message.cause);
  if (isBlocked(passage)) {
    if (first) recordPacket(world, end, message, at, undefined);
    stall(world, end, message, passage);
    return;
  }
  const arrives = Math.max(at + passage.latency, pipe.lastArrival, world.now);
  pipe.lastArrival = arrives;
  if (message.body.kind === 'data') pipe.bytes += message.body.payload.length;
  pipe.inFlight++;
  recordPacket(world, end, message, at, arrives);
  const round = pipe.round;
  world.queue.schedule(arrives, () => {
    if (pipe.round === round) arrive(world, end);
  });
  if (passage.copy !== undefined) sendCopy(world, end, message, at, arrives + passage.copy);
}

function sendCopy(world: World, from: End, message: Message, at: Micros, arrives: Micros): void {
  recordPacket(world, from, message, at, arrives, true);
  world.queue.schedule(arrives, () => {
    const to = peerOf(from);
    if (to === undefined || to.state === 'closed' || blockedOver(world, from.connection, pathFrom(from)) !== undefined)
      return;
    receive(world, from, to, message);
  });
}

/** Handles a packet at its destination. The application gets each message once and in order. */
function receive(world: World, from: End, to: End, message: Message): void {
  const { out } = from;
  if (message.packet === out.received + 1) {
    out.received = message.packet;
    deliverMessage(world, to, message);
  } else if (message.packet <= out.received) {
    const path = pathFrom(from);
    const where = [path.at(-2)?.name ?? from.host.name, to.host.name] as const;
    recordDrop(world, from, message.packet, { where, why: 'duplicate' }, undefined);
  }
}

function arrive(world: World, from: End): void {
  const pipe = from.out;
  // Whatever discards the messages in flight also begins a new round, which cancels their arrival.
  assert(pipe.inFlight > 0 && pipe.inFlight <= pipe.queue.length, 'a message arrives that is not in flight');
  const message = pipe.queue[0];
  const to = peerOf(from);
  if (message === undefined || to === undefined) return;
  const blocked = blockedOver(world, from.connection, pathFrom(from));
  if (blocked !== undefined) {
    stall(world, from, message, blocked);
    return;
  }
  // If the ACK was lost, the message arrives again and is only acknowledged.
  if (message.packet > pipe.received) {
    if (to.state === 'closed') {
      respondWithReset(world, from, to, message);
      return;
    }
    receive(world, from, to, message);
  }
  // The ACK needs a working return path.
  const lost = blockedOver(world, from.connection, pathTo(from));
  if (lost !== undefined) {
    stall(world, from, message, lost);
    return;
  }
  pipe.queue.shift();
  pipe.inFlight--;
  pipe.rto = RTO_MIN;
  from.lastHeard = world.now;
  to.lastHeard = world.now;
  if (from.state === 'closed' && pipe.queue.length === 0) forgetIfDone(world, from.connection);
}

function deliverMessage(world: World, to: End, message: Message): void {
  assert(to.state === 'open', 'a message is delivered to an end that is not open');
  const { body, cause } = message;
  world.hash.number(world.now);
  world.hash.number(message.packet);
  if (body.kind === 'data') {
    const { connection } = to;
    const taken =
      to === connection.server ? intercept(world, connection, body.payload, message.packet, cause) : undefined;
    if (taken === undefined) deliver(world, to.process, { kind: 'message', end: to.key, payload: body.payload, cause });
    else if (taken.response) sendData(world, to, taken.response.payload, taken.response.label, cause, world.now);
    return;
  }
  finish(world, to, body.reason, cause, peerOf(to)?.alert);
}

/** Closes this end at once, drops its unsent data and tells its process why. */
export function finish(world: World, end: End, reason: CloseReason, cause?: string, tls?: string): void {
  if (end.state === 'closed') return;
  const { began, path, protocol, rules, listening } = end.connection;
  const attempt =
    end.state === 'opening'
      ? { attempt: { began, path: path.map((host) => host.name), protocol, rules, ...(listening && { listening }) } }
      : undefined;
  end.state = 'closed';
  world.queue.cancelIf(end.deadCheck);
  end.deadCheck = undefined;
  end.process.ends.delete(end.key);
  end.process.spliced.delete(end.key);
  drop(world, end.out);
  world.hash.text(reason);
  const { connection } = end;
  if (world.trace.observed) {
    const peer = peerOf(end);
    const to = peer?.process.id ?? connection.dialled;
    world.trace.record(
      end.process.id,
      { kind: 'connection', connection: connection.id, state: 'closed', reason, from: end.process.id, to, ...attempt },
      // A failed attempt belongs to the request that made it, even if a kill ends it.
      attempt ? (connection.cause ?? cause) : cause,
    );
  }
  deliver(world, end.process, { kind: 'close', end: end.key, reason, tls, cause });
  forgetIfDone(world, connection, reason);
}

/** Discards a pipe's queued and in-flight messages. */
export function drop(world: World, pipe: Pipe): void {
  pipe.queue = [];
  pipe.inFlight = 0;
  pipe.round++;
  world.queue.cancelIf(pipe.retry);
  pipe.retry = undefined;
}

export function forgetIfDone(world: World, connection: Connection, reason: CloseReason = 'closed'): void {
  const { client, server } = connection;
  if (client.state !== 'closed') return;
  // If a client closes during the handshake, its kernel still sends the data that it wrote.
  const waits = client.out.queue.some((message) => message.body.kind === 'data');
  if (server === undefined ? waits : server.state !== 'closed') return;
  drop(world, client.out);
  if (server !== undefined) drop(world, server.out);
  world.queue.cancelIf(connection.giveUp);
  // Both ends can get here for the same last packet.
  if (!world.connections.delete(connection.id)) return;
  rememberClosed(world, connection, reason);
  countClosed(connection);
}

/** A host responds with RST to a packet for a connection that it has closed. */
function respondWithReset(world: World, from: End, to: End, message: Message): void {
  drop(world, from.out);
  if (from.state === 'closed') {
    forgetIfDone(world, from.connection);
    return;
  }
  sendReset(world, to, message.cause);
}

/** Sends RST from a closed end to its peer. */
export function sendReset(world: World, closed: End, cause?: string): void {
  const other = peerOf(closed);
  if (other === undefined || other.state === 'closed') return;
  const passage = sendOver(world, closed.connection, pathFrom(closed), closed.out.name, ++closed.out.attempts, cause);
  if (isBlocked(passage)) {
    // A lost RST is sent again at the peer's next probe, but a blocked one only when the path works again.
    if (passage.why === 'loss') world.queue.schedule(world.now + SECOND, () => sendReset(world, closed, cause));
    return;
  }
  world.queue.schedule(world.now + passage.latency, () => {
    if (other.state !== 'closed') finish(world, other, 'reset', cause, closed.alert);
  });
}

function stall(world: World, end: End, message: Message, blocked: Blocked): void {
  const pipe = end.out;
  // The loss of a packet does not affect earlier ones.
  if (blocked.why !== 'loss') {
    pipe.round++;
    pipe.inFlight = 0;
  }
  if (world.now - message.sentAt >= end.connection.deadAfter) {
    recordDrop(world, end, message.packet, blocked, undefined);
    finish(world, end, 'timeout', message.cause);
    // An orphaned socket has no process to tell. Its peer notices by itself.
    drop(world, pipe);
    forgetIfDone(world, end.connection);
    return;
  }
  const retryAt = world.now + pipe.rto;
  pipe.rto = Math.min(pipe.rto * 2, RTO_MAX);
  recordDrop(world, end, message.packet, blocked, retryAt);
  world.queue.cancelIf(pipe.retry);
  pipe.retry = world.queue.schedule(retryAt, () => {
    pipe.retry = undefined;
    pump(world, end);
  });
}

function recordPacket(
  world: World,
  end: End,
  message: Message,
  at: Micros,
  arrives: Micros | undefined,
  copy = false,
): void {
  if (!world.trace.observed || world.trace.only?.has('packet') === false || message.body.kind !== 'data') return;
  const { payload, label } = message.body;
  const { connection } = end;
  world.trace.record(
    end.process.id,
    {
      kind: 'packet',
      connection: connection.id,
      packet: message.packet,
      from: end.process.id,
      to: peerOf(end)?.process.id ?? connection.dialled,
      path: namesOf(pathFrom(end)),
      protocol: label?.protocol ?? connection.protocol,
      bytes: payload.length,
      ...(label === undefined ? {} : { label }),
      ...(arrives === undefined ? {} : { arrives }),
      ...(copy ? { copy: true } : {}),
    },
    message.cause,
    at,
  );
}

/** All packets of a connection share their path and its names. */
const pathNames = new WeakMap<readonly Host[], readonly string[]>();

function namesOf(path: readonly Host[]): readonly string[] {
  const known = pathNames.get(path);
  if (known !== undefined) return known;
  const names = path.map((host) => host.name);
  pathNames.set(path, names);
  return names;
}

export function recordDrop(
  world: World,
  end: End,
  packet: number,
  blocked: Blocked,
  retryAt: Micros | undefined,
): void {
  world.hash.number(world.now);
  world.hash.text(blocked.why);
  if (!world.trace.observed) return;
  const { began, dialled, path, protocol, rules, cause } = end.connection;
  const dial = { began, dialled, path: path.map((host) => host.name), protocol, rules, cause };
  world.trace.record(end.process.id, {
    kind: 'drop',
    connection: end.connection.id,
    packet,
    ...blocked,
    ...(retryAt === undefined ? {} : { retryAt }),
    ...(packet === 0 ? { dial } : {}),
  });
}
