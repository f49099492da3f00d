// Stops processes and machines: signals, exits, shutdowns and power cuts.
import { assert } from '../../lib/assert.ts';
import { LOOKAHEAD, SECOND, type ExitStatus, type Micros, type Signal } from '../env.ts';
import type { PowerAction } from '../services.ts';
import { dropGroups, removeGroup } from './capacity/groups.ts';
import { abandon } from './connect.ts';
import { createConntrack } from './conntrack.ts';
import { forgetFlows } from './datagrams.ts';
import { deliver, forgetTurn } from './delivery.ts';
import { loseUnsynced, recordFiles, syncAll } from './disk.ts';
import { noteEnd } from './journal.ts';
import { reviewConnections } from './keep-alive.ts';
import { initialRoutes } from './routes.ts';
import { RESTART_AFTER, powerOn, startInit, tellParent } from './start.ts';
import type { Host, PassiveProcess, Process } from './state.ts';
import { closeEnd, drop, forgetIfDone } from './transport.ts';
import type { World } from './world.ts';

/** The time that init takes to stop the services that don't delay a shutdown. */
const STOP_TIME: Micros = SECOND;
/** The time from power-off to power-on in a reboot. */
const REBOOT_TIME: Micros = 15 * SECOND;
const SIGNAL_NUMBERS: Readonly<Record<Signal, number>> = { SIGHUP: 1, SIGINT: 2, SIGKILL: 9, SIGPWR: 30, SIGTERM: 15 };

export function signal(world: World, process: Process, name: Signal, cause: string | undefined): void {
  if (name === 'SIGKILL') kill(world, process, cause);
  else deliver(world, process, { kind: 'signal', signal: name, cause });
}

/** Handles SIGKILL: ends the process and closes its connections. */
export function kill(
  world: World,
  process: Process,
  cause: string | undefined,
  why?: Pick<ExitStatus, 'error' | 'outOfMemory'>,
): void {
  if (!process.alive) return;
  world.batch.push({ at: world.now, to: process.uid, group: process.group, event: { kind: 'stop' } });
  end(world, process, { code: 128 + SIGNAL_NUMBERS.SIGKILL, signal: 'SIGKILL', ...why }, cause);
}

/** Ends a process on a host that stays up, so its connections are reset and its parent is told. */
export function end(
  world: World,
  process: Process,
  status: ExitStatus,
  cause: string | undefined,
  detail?: string,
): void {
  if (!process.alive) return;
  for (const connectionEnd of [...process.ends.values()]) {
    if (connectionEnd.state === 'opening') abandon(world, connectionEnd.connection, 'reset', cause);
    else closeEnd(world, connectionEnd, 'reset', cause, world.now);
  }
  for (const listener of process.listeners.values()) process.host.listeners.delete(listener.key);
  for (const socket of process.sockets.values()) process.host.sockets.delete(socket.key);
  process.sockets.clear();
  remove(world, process, status, cause, detail);
  const { link, host, init } = process;
  if (link !== undefined) {
    world.queue.schedule(world.now + LOOKAHEAD, () => tellParent(world, link, { kind: 'exit', status }, cause));
  }
  endPidNamespace(world, host, process.pid, cause);
  if (host.stopping !== undefined) finishShutdown(world, host);
  if (init !== undefined) {
    const again = noteEnd(host, process, status, world.now);
    if (init.oneShot === true && status.code === 0) return;
    const outer = world.cause;
    world.cause = cause;
    startInit(
      world,
      host,
      init,
      again === 'at once' ? LOOKAHEAD : Math.max(LOOKAHEAD, init.restartAfter ?? RESTART_AFTER),
    );
    world.cause = outer;
  }
}

function remove(world: World, process: Process, status: ExitStatus, cause = world.cause, detail?: string): void {
  const { host, group, id, program, pid, link } = process;
  assert(process.alive, 'a process ends twice');
  assert(process.ends.size === 0, 'a connection stays open after its process has ended');
  process.alive = false;
  for (const timer of process.timers.values()) world.queue.cancel(timer);
  process.timers.clear();
  process.held = [];
  process.backlog = [];
  forgetTurn(world, process);
  host.processes.delete(process.name);
  removeGroup(world, process);
  // Its earlier effects in this window still apply, so it stays in `world.processes` until the window closes.
  world.endedProcesses.push(process.uid);
  if (link !== undefined) link.process = undefined;
  const left = (world.groups.get(group) ?? 0) - 1;
  assert(left >= 0, 'a process is not counted in its worker group');
  world.groups.set(group, left);
  if (left === 0) world.endedGroups.add(group);
  world.hash.number(world.now);
  world.hash.text(id);
  world.hash.number(status.code);
  const reason = detail ?? status.error;
  world.trace.record(
    id,
    {
      kind: 'process',
      process: id,
      state: 'exited',
      program,
      pid,
      code: status.code,
      ...(reason === undefined ? {} : { reason }),
      ...(status.outOfMemory && { outOfMemory: status.outOfMemory }),
    },
    cause,
  );
  orphan(world, process, cause);
}

function orphan(world: World, process: Process, cause: string | undefined): void {
  for (const link of process.children.values()) {
    link.parent = undefined;
    const child = link.process;
    if (child?.withParent === true) {
      kill(world, child, cause);
      continue;
    }
    const links = process.host.orphans.get(process.name) ?? [];
    links.push(link);
    process.host.orphans.set(process.name, links);
  }
  process.children.clear();
}

/** `stopped`: its parent ended it. `killed`: anyone else did. */
export function endPassive(
  world: World,
  { id, name, program, host, pid, isolation, link }: PassiveProcess,
  state: 'stopped' | 'killed',
  cause: string | undefined,
): void {
  host.passive.delete(name);
  world.trace.record(id, { kind: 'passive', process: id, state, program, pid, isolation }, cause);
  const status = { code: 128 + SIGNAL_NUMBERS.SIGKILL };
  world.queue.schedule(world.now + LOOKAHEAD, () => tellParent(world, link, { kind: 'exit', status }, cause));
  endPidNamespace(world, host, pid, cause);
}

/** When PID 1 of a namespace ends, Linux kills every process in it. */
function endPidNamespace(world: World, host: Host, pid: number, cause: string | undefined): void {
  for (const member of host.processes.values()) if (member.isolation?.joins.pid === pid) kill(world, member, cause);
}

/** Shuts down cleanly. Services that delay a shutdown get SIGPWR, and the power goes off when they have ended or after `grace`. */
export function shutDown(world: World, host: Host, grace: Micros, action: PowerAction = 'poweroff'): void {
  if (!host.on || host.stopping !== undefined) return;
  host.stopping = action;
  host.stopCause = world.cause;
  switchOffAfter(world, host, grace);
  for (const process of host.processes.values())
    if (process.init?.delaysShutdown === true) signal(world, process, 'SIGPWR', world.cause);
  finishShutdown(world, host);
}

function finishShutdown(world: World, host: Host): void {
  if ([...host.processes.values()].some(({ init }) => init?.delaysShutdown === true)) return;
  switchOffAfter(world, host, STOP_TIME);
}

function switchOffAfter(world: World, host: Host, delay: Micros): void {
  const boot = host.boots;
  world.queue.schedule(world.now + delay, () => {
    const action = host.stopping;
    if (action === undefined || host.boots !== boot) return;
    syncAll(host.disk);
    powerOff(world, host, host.stopCause);
    if (action === 'poweroff') return;
    world.queue.schedule(world.now + REBOOT_TIME, () => {
      if (host.boots === boot) powerOn(world, host);
    });
  });
}

/** Cuts the power. Memory, sockets, addresses and unsynced writes are lost, and no peer is notified. */
export function powerOff(world: World, host: Host, cause = world.cause): void {
  if (!host.on) return;
  host.on = false;
  host.poweredOffAt = world.now;
  host.stopping = undefined;
  if (host.paused) host.paused = false;
  else world.hostsDown++;
  dropGroups(world, host);
  for (const process of [...host.processes.values()]) {
    process.children.clear();
    for (const end of [...process.ends.values()]) {
      end.state = 'closed';
      world.queue.cancelIf(end.deadCheck);
      end.deadCheck = undefined;
      drop(world, end.out);
      forgetIfDone(world, end.connection);
    }
    process.ends.clear();
    remove(world, process, { code: 137, signal: 'SIGKILL', error: 'power off' });
  }
  // Also drop the data that the kernel was still sending for closed sockets.
  for (const connection of [...world.connections.values()]) {
    for (const end of [connection.client, connection.server]) {
      if (end?.host === host) drop(world, end.out);
    }
    if (connection.client.out.ready && connection.path.slice(1, -1).includes(host)) connection.untranslated = true;
    forgetIfDone(world, connection);
  }
  for (const ip of host.namespaces.keys()) if (world.addresses.get(ip) === host) world.addresses.delete(ip);
  host.namespaces.clear();
  host.listeners.clear();
  host.sockets.clear();
  forgetFlows(world, host);
  host.orphans.clear();
  host.passive.clear();
  host.tables = {};
  host.conntrack = createConntrack(host.traits);
  host.kernelLog.length = 0;
  host.recent.clear();
  host.interfaces.clear();
  // The cloud's network keeps its routes while the router is off.
  if (host !== world.router) host.routes = initialRoutes(host.spec.routes);
  const { current: before } = host.disk;
  loseUnsynced(world, host.disk);
  const { current: after } = host.disk;
  const reverted = [...before.keys(), ...after.keys()].filter((path) => before.has(path) !== after.has(path));
  recordFiles(world, host, reverted, world.cause);
  world.trace.record(host.name, { kind: 'host', host: host.name, state: 'off' }, cause);
  reviewConnections(world);
}
