// Applies the effects that processes return to the world.
import { assert, unreachable } from '../../lib/assert.ts';
import { LOOKAHEAD, NO_PACKETS, type Micros, type Traffic } from '../env.ts';
import { changedTables } from '../table-changes.ts';
import type { Effect, NetworkState } from '../wire.ts';
import { changeGroup } from './capacity/groups.ts';
import { findMemory, killAtLimit } from './capacity/oom-killer.ts';
import { bind, connect, splice, unbind } from './connect.ts';
import { trackedBy } from './conntrack.ts';
import { closeSocket, forgetFlows, openSocket, sendDatagram } from './datagrams.ts';
import { deliver } from './delivery.ts';
import { applyDiskOp, filesOfOthers, fsync, moveFiles, recordFiles } from './disk.ts';
import { interfacesOf } from './interfaces.ts';
import { writeJournal } from './journal.ts';
import { reviewConnections } from './keep-alive.ts';
import { applyMachineOrder } from './machines.ts';
import { isRouted, routesOf, withRoute } from './routes.ts';
import { control, inspect, power } from './services.ts';
import { exec, tellParent } from './start.ts';
import type { Host, Process } from './state.ts';
import { end, endPassive, signal } from './stop.ts';
import { closeEnd, finish, sendData } from './transport.ts';
import type { World } from './world.ts';

/** Timers affect only their process, so they apply at once. */
export function applyTimer(
  world: World,
  process: Process,
  effect: Extract<Effect, { kind: 'timer' | 'cancel' }>,
  at: Micros,
): void {
  const { id } = effect;
  if (effect.kind === 'cancel') {
    world.queue.cancelIf(process.timers.get(id));
    process.timers.delete(id);
    return;
  }
  assert(effect.delay >= LOOKAHEAD, 'a timer could fire within the window that set it');
  const event = world.queue.push(at + effect.delay, process.uid, process.effectSeq++, () => {
    process.timers.delete(id);
    deliver(world, process, { kind: 'timer', id });
  });
  process.timers.set(id, event);
}

/** All other effects apply LOOKAHEAD after they happened, in one global order, so the size of a window never affects the result. */
export function applyEffect(world: World, process: Process, effect: Effect, at: Micros): void {
  switch (effect.kind) {
    case 'timer':
    case 'cancel':
    case 'note':
    case 'step':
    case 'join':
    case 'choice':
    case 'announce':
      return;
    case 'send': {
      const from = process.ends.get(effect.end);
      if (from !== undefined) sendData(world, from, effect.payload, effect.label, effect.cause, at);
      return;
    }
    case 'print':
      return print(world, process, effect);
    case 'disk': {
      if (!process.host.on) return;
      const { op, cause } = effect;
      applyDiskOp(world, process, op, at);
      return recordFiles(world, process.host, op.op === 'rename' ? [op.path, op.to] : [op.path], cause);
    }
    case 'exit': {
      const { code, error } = effect;
      const status = {
        code,
        ...(effect.signal === undefined ? {} : { signal: effect.signal }),
        ...(error === undefined ? {} : { error }),
      };
      return end(world, process, status, effect.cause, effect.detail);
    }
    default:
      if (process.alive) applyLiveEffect(world, process, effect, at);
  }
}

type LiveEffect = Exclude<
  Effect,
  { kind: 'timer' | 'cancel' | 'send' | 'note' | 'step' | 'join' | 'choice' | 'announce' | 'print' | 'disk' | 'exit' }
>;

function applyLiveEffect(world: World, process: Process, effect: LiveEffect, at: Micros): void {
  switch (effect.kind) {
    case 'fsync':
      return fsync(world, process, effect.id, at, effect.folder);
    case 'move':
      if (process.host.traits.managesMachines) moveFiles(world, effect.from, effect.to);
      return;
    case 'machine':
      if (process.host.traits.managesMachines || process.host === world.router)
        applyMachineOrder(world, effect.order, effect.cause);
      return;
    case 'watch':
      process.host.disk.watches.push({ process, id: effect.id, folder: effect.folder });
      return;
    case 'reread':
      return deliver(world, process, { kind: 'files', id: effect.id, ...filesOfOthers(process) });
    case 'listen':
      return bind(world, process, effect);
    case 'unlisten':
      return unbind(process, effect.id);
    case 'connect':
      return connect(world, process, effect, at);
    case 'splice':
      return splice(world, process, effect.end, effect.with);
    case 'close': {
      const from = process.ends.get(effect.end);
      if (from !== undefined) closeEnd(world, from, 'closed', effect.cause, at);
      return;
    }
    case 'exec':
      exec(world, process, effect.pid, effect.spec, effect.cause);
      if (effect.spec.passive === true) return;
      return findMemory(world, process.host.processes.get(effect.spec.name) ?? process, effect.cause);
    case 'resources':
      if (effect.op.op === 'out-of-memory') return killAtLimit(world, process, effect.cause);
      changeGroup(world, process, effect.op, at);
      if (effect.op.op === 'hold') findMemory(world, process, effect.cause);
      return;
    case 'kill': {
      const link = process.children.get(effect.pid);
      const passive = link && process.host.passive.get(link.name);
      if (passive !== undefined) endPassive(world, passive, 'stopped', effect.cause);
      else if (link?.process !== undefined) signal(world, link.process, effect.signal, effect.cause);
      return;
    }
    case 'signal': {
      const target = [...process.host.processes.values()].find(({ pid }) => pid === effect.pid);
      const passive = [...process.host.passive.values()].find(({ pid }) => pid === effect.pid);
      if (target !== undefined) signal(world, target, effect.signal, effect.cause);
      else if (passive !== undefined) endPassive(world, passive, 'killed', effect.cause);
      return;
    }
    case 'give': {
      const child = process.children.get(effect.pid)?.process;
      const cause = effect.cause === undefined ? {} : { cause: effect.cause };
      if (child !== undefined) deliver(world, child, { kind: 'input', text: effect.text, ...cause });
      return;
    }
    case 'address':
      return setAddress(world, process, effect);
    case 'restore':
      return changeTables(world, process, effect, at);
    case 'save':
      return deliver(world, process, {
        kind: 'network',
        id: effect.id,
        state: networkState(world, process.host, effect.part),
      });
    case 'track':
      process.host.conntrack.limit = { max: effect.max, cause: effect.cause };
      process.host.conntrack.recountAt = 0;
      return;
    case 'route':
      return changeRoute(world, process.host, effect, at);
    case 'bind':
      return openSocket(world, process, effect.id, effect.address);
    case 'unbind':
      return closeSocket(process, effect.id);
    case 'datagram':
      return sendDatagram(world, process, effect, at);
    case 'control':
      return control(world, process, effect.service, effect.action, effect.cause);
    case 'power':
      return power(world, process, effect.action, effect.grace, effect.cause);
    case 'inspect':
      return inspect(world, process, effect.id, effect.journal);
    default:
      unreachable(effect);
  }
}

/** Records effects that only the trace needs. */
export function recordEffect(world: World, process: Process, effect: Effect, at: Micros): void {
  if (effect.kind === 'note') world.trace.note(process.id, effect.note, effect.cause, at);
  else if (effect.kind === 'print') {
    const { text, stream, cause } = effect;
    world.trace.record(process.id, { kind: 'output', process: process.id, stream, text }, cause, at);
  } else if (effect.kind === 'step') {
    const { id, action, cause } = effect;
    const record = { kind: 'cause', id, action, ...(cause === undefined ? {} : { parent: cause }) } as const;
    world.trace.record(process.id, record, cause, at);
  } else if (effect.kind === 'join') world.trace.record(process.id, effect, undefined, at);
}

function print(world: World, process: Process, effect: Extract<Effect, { kind: 'print' }>): void {
  const { text, stream, cause } = effect;
  if (process.link !== undefined) tellParent(world, process.link, { kind: 'output', text, stream }, cause);
  else writeJournal(process.host, process.name, { at: world.now, pid: process.pid, text });
}

function networkState(world: World, host: Host, part: keyof NetworkState): NetworkState {
  switch (part) {
    case 'tables':
      return { tables: host.tables };
    case 'traffic':
      return { traffic: trafficOf(host) };
    case 'interfaces':
      return { interfaces: interfacesOf(world, host) };
    case 'routes':
      return { routes: routesOf(host) };
    case 'tracked':
      return { tracked: trackedBy(world, host) };
  }
}

function trafficOf({ tables, counters }: Host): Traffic {
  const chains = Object.entries(tables).flatMap(([table, chains]) =>
    Object.entries(chains).map(([chain, { rules }]) => [`${table} ${chain}`, rules] as const),
  );
  return Object.fromEntries(
    chains.map(([name, rules]) => [name, rules.map((rule) => counters.get(rule) ?? NO_PACKETS)]),
  );
}

function changeRoute(world: World, host: Host, change: Extract<Effect, { kind: 'route' }>, at: Micros): void {
  host.routes = withRoute(host.routes, change.route, change.deleted);
  forgetFlows(world, host);
  reviewRoutes(world, host);
  if (world.trace.observed)
    world.trace.record(
      host.name,
      { kind: 'routes', host: host.name, routes: routesOf(host), changed: change.route.to },
      change.cause,
      at,
    );
}

/** Route changes affect open connections too. One that loses its route stalls until the route is back. */
function reviewRoutes(world: World, host: Host): void {
  const unrouted = new Set<readonly Host[]>();
  let changed = false;
  for (const { path, back, hops } of world.connections.values()) {
    const was = world.unrouted.has(path);
    const concerned = host === world.router || path.includes(host);
    const is = concerned ? hops.some((hop) => !isRouted(world, hop)) : was;
    if (is) unrouted.add(path).add(back);
    changed ||= is !== was;
  }
  world.unrouted = unrouted;
  if (changed) reviewConnections(world);
}

function changeTables(
  world: World,
  { host }: Process,
  { changes, cause }: Extract<Effect, { kind: 'restore' }>,
  at: Micros,
): void {
  const tables = changedTables(host.tables, changes);
  if (tables === host.tables) return;
  // Rewritten rules count from zero. Only a program in the hub's thread can reuse counted rule objects, so reset them to match a Web Worker.
  for (const [table, chains] of Object.entries(changes))
    for (const name in chains) {
      const chain = tables[table]?.[name];
      if (chain !== chains[name] || chain === host.tables[table]?.[name]) continue;
      for (const rule of chain?.rules ?? []) host.counters.delete(rule);
    }
  host.tables = tables;
  forgetFlows(world, host);
  world.trace.record(host.name, { kind: 'tables', host: host.name, tables }, cause, at);
}

function setAddress(world: World, process: Process, { ip, owned, scope }: Extract<Effect, { kind: 'address' }>): void {
  const { host } = process;
  if (owned) {
    const isShared = scope !== 'machine';
    if (isShared && world.addresses.has(ip)) return;
    if (!host.namespaces.has(ip)) host.namespaces.set(ip, { slice: undefined, ports: new Set() });
    if (isShared) world.addresses.set(ip, host);
    return;
  }
  if (!host.namespaces.delete(ip)) return;
  host.interfaces.delete(ip);
  host.interfaces.delete(`lo ${ip}`);
  if (world.addresses.get(ip) === host) world.addresses.delete(ip);
  for (const [key, listener] of [...host.listeners]) {
    if (!key.startsWith(`${ip}:`) && !key.startsWith(`${ip}|`)) continue;
    host.listeners.delete(key);
    listener.process.listeners.delete(listener.id);
  }
  for (const connection of [...world.connections.values()]) {
    for (const side of [connection.client, connection.server]) {
      if (side === undefined || side.host !== host || side.ip !== ip || side.state === 'closed') continue;
      const peer = side === connection.client ? connection.server : connection.client;
      finish(world, side, 'reset');
      if (peer !== undefined) finish(world, peer, 'reset');
    }
  }
}
