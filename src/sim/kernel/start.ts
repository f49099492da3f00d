// Starts machines, their services and child processes.
import { assert } from '../../lib/assert.ts';
import { LOOKAHEAD, SECOND, type ExecSpec, type Micros } from '../env.ts';
import type { InitProcess } from '../host-spec.ts';
import { removedProgramMark } from '../services.ts';
import { commandOf, readUnit } from '../unit-file.ts';
import type { AdoptedChild, MissedEvent, ProcessEvent, StartInfo } from '../wire.ts';
import { createGroup, publishAgain } from './capacity/groups.ts';
import { deliver, setSlow } from './delivery.ts';
import { filesFor, recordFiles } from './disk.ts';
import { noteMissing, noteStart } from './journal.ts';
import { reviewConnections } from './keep-alive.ts';
import type { ChildLink, Host, Process } from './state.ts';
import type { World } from './world.ts';

export const RESTART_AFTER: Micros = SECOND;
/** The maximum number of events kept for the next parent of an orphan. */
const MISSED_LIMIT = 1_000;

export function powerOn(world: World, host: Host): void {
  if (host.on || host.gone) return;
  assert(world.hostsDown > 0, 'a host that is off is not counted as down');
  host.on = true;
  world.hostsDown--;
  host.bootedAt = world.now;
  host.boots++;
  host.nextPid = 2;
  const zone = host.zone === undefined ? {} : { zone: host.zone };
  world.trace.record(host.name, { kind: 'host', host: host.name, state: 'on', ...zone }, world.cause);
  if (host.boots === 1) recordFiles(world, host, host.disk.current.keys());
  for (const service of host.services.values()) {
    service.stopped = !service.enabled;
    service.unit = readUnit(host.disk.current, service.init.name);
    startInit(world, host, service.init, LOOKAHEAD);
  }
  reviewConnections(world);
}

/** Starts a service after a delay, unless it is stopped in the meantime. This replaces any pending start. */
export function startInit(world: World, host: Host, init: InitProcess, delay: Micros): void {
  const boot = host.boots;
  const cause = world.cause;
  const service = host.services.get(init.name);
  world.queue.cancelIf(service?.nextStart);
  const nextStart = world.queue.schedule(world.now + delay, () => {
    if (!host.on || host.stopping !== undefined || host.boots !== boot || host.processes.has(init.name)) return;
    if (service?.stopped === true) return;
    const own = init.ownWorker === undefined ? {} : { ownWorker: init.ownWorker };
    const unit = service?.unit;
    const [path = '', ...argv] = unit === undefined ? [] : commandOf(unit, host.disk.current);
    const args = unit === undefined ? init.args : { ...init.args, argv };
    const pid = host.nextPid++;
    const files = host.disk.current;
    const isRemoved =
      files.has(removedProgramMark(init.program)) &&
      !files.has(`/usr/bin/${init.program}`) &&
      !files.has(`/bin/${init.program}`);
    const isOwnPath = path.replace(/^\/usr/, '') === `/bin/${init.program}` || path === init.otherPath;
    if (unit === undefined || (isOwnPath && !isRemoved)) {
      const spec: ExecSpec = { program: init.program, name: init.name, args, ...own };
      start(world, host, spec, pid, undefined, init, cause);
    } else {
      noteMissing(host, init.name, pid, path, world.now);
      startInit(world, host, init, Math.max(LOOKAHEAD, init.restartAfter ?? RESTART_AFTER));
    }
  });
  if (service !== undefined) service.nextStart = nextStart;
}

/** Starts a child process. If its name is taken or its network namespace is missing, it exits at once, as after a failed exec. */
export function exec(world: World, parent: Process, pid: number, spec: ExecSpec, cause: string | undefined): void {
  const { host } = parent;
  if (!host.on || !parent.alive) return;
  const { name, program, args } = spec;
  const link: ChildLink = { pid, name, program, args, parentName: parent.name, parent, process: undefined, missed: [] };
  parent.children.set(pid, link);
  const ip = spec.ip ?? parent.ip;
  if (spec.passive === true) return startPassive(world, host, link, { ...spec, ip }, cause);
  let failure: string | undefined;
  if (host.processes.has(name)) failure = `process name "${name}" is in use`;
  else if (ip !== parent.ip && ip !== host.ip && !host.namespaces.has(ip))
    failure = `no network namespace has the address ${ip}`;
  if (failure !== undefined) {
    world.queue.schedule(world.now + LOOKAHEAD, () =>
      tellParent(world, link, { kind: 'exit', status: { code: 126, error: failure } }, cause),
    );
    return;
  }
  start(world, host, { ...spec, ip }, pid, link, undefined, cause);
}

function startPassive(world: World, host: Host, link: ChildLink, spec: ExecSpec, cause: string | undefined): void {
  const { name, program, args, isolation, partOf, ip = host.ip } = spec;
  const [id, pid, startedAt] = [`${host.name}/${name}`, link.pid, world.now];
  host.passive.set(name, { id, name, program, args, host, pid, ip, isolation, partOf, link, startedAt, paused: false });
  world.trace.record(id, { kind: 'passive', process: id, state: 'started', program, pid, isolation }, cause);
}

function start(
  world: World,
  host: Host,
  spec: ExecSpec,
  pid: number,
  link: ChildLink | undefined,
  init: InitProcess | undefined,
  cause: string | undefined,
): void {
  const ownWorker = spec.ownWorker ?? false;
  const { name, program, args } = spec;
  assert(host.on, 'a process starts on a host that is off');
  assert(!host.processes.has(name), 'a process starts under the name of a running one');
  const group = ownWorker ? `${host.name}/${name}` : host.name;
  const uid = world.nextUid++;
  const process: Process = {
    uid,
    id: `${host.name}/${name}`,
    name,
    program,
    args,
    host,
    pid,
    ip: spec.ip ?? host.ip,
    group,
    ownWorker,
    init,
    link,
    withParent: spec.withParent ?? false,
    isolation: spec.isolation,
    partOf: spec.partOf,
    slice: spec.cgroup?.slice?.name,
    startedAt: world.now,
    children: new Map(),
    alive: true,
    mute: world.muted.has(group),
    paused: false,
    held: [],
    slow: 1,
    backlog: [],
    turn: undefined,
    timers: new Map(),
    listeners: new Map(),
    sockets: new Map(),
    ends: new Map(),
    spliced: new Map(),
    dialled: new Map(),
    effectSeq: 0,
  };
  if (link !== undefined) link.process = process;
  if (init !== undefined) noteStart(host, process);
  host.processes.set(name, process);
  world.processes.set(uid, process);
  world.endedGroups.delete(group);
  const namespace = host.namespaces.get(process.ip);
  if (namespace !== undefined && process.slice !== undefined) namespace.slice = process.slice;
  if (host.slowdowns.length > 0) setSlow(world, process);
  const { cgroup } = spec;
  if (cgroup !== undefined) createGroup(world, process, cgroup);
  if (!ownWorker && (world.groups.get(group) ?? 0) === 0) publishAgain(world, host);
  deliver(world, process, { kind: 'start', start: { ...startInfo(world, process, cause), cgroup } });
  world.groups.set(group, (world.groups.get(group) ?? 0) + 1);
  recordStart(world, process, cause);
  for (const listener of world.startListeners) listener(process);
}

function startInfo(world: World, process: Process, cause: string | undefined): StartInfo {
  const { host, name, group } = process;
  const incarnation = (world.incarnations.get(process.id) ?? 0) + 1;
  world.incarnations.set(process.id, incarnation);
  const first = (world.groups.get(group) ?? 0) === 0;
  return {
    group,
    program: process.program,
    name,
    host: host.name,
    pid: process.pid,
    ip: process.ip,
    args: process.args,
    seed: world.seed,
    incarnation: `${process.id}#${incarnation}`,
    ...(world.choiceScope !== undefined && host !== world.router && { choiceScope: world.choiceScope }),
    epoch: world.epoch,
    bootedAt: host.bootedAt,
    skew: host.skew,
    ...(host.disk.full > 0 ? { diskFull: true } : {}),
    adopted: adopt(process),
    ...(first
      ? {
          files: filesFor(world, host.disk, group, host.name),
          attachedDisks: world.system.attachedDisks,
          choices: world.choices,
        }
      : {}),
    ...(cause === undefined ? {} : { cause }),
  };
}

function adopt(process: Process): AdoptedChild[] {
  const links = process.host.orphans.get(process.name) ?? [];
  process.host.orphans.delete(process.name);
  return links.map((link) => {
    const { pid, name, program, args, missed } = link;
    link.parent = process;
    link.missed = [];
    if (link.process !== undefined || process.host.passive.get(name)?.link === link) process.children.set(pid, link);
    return { pid, name, program, args, missed };
  });
}

function recordStart(world: World, process: Process, cause: string | undefined): void {
  world.hash.number(world.now);
  world.hash.text(process.id);
  const { id, program, pid, ip, ownWorker, isolation } = process;
  const parent = process.link?.parent === undefined ? {} : { parent: process.link.parent.id };
  world.trace.record(
    id,
    {
      kind: 'process',
      process: id,
      state: 'started',
      program,
      pid,
      ip,
      ownWorker,
      ...parent,
      ...(isolation && { isolation }),
    },
    cause,
  );
}

export function tellParent(world: World, link: ChildLink, event: MissedEvent, cause: string | undefined): void {
  const { parent, pid } = link;
  if (parent?.alive === true) {
    if (event.kind === 'exit') parent.children.delete(pid);
    const told: ProcessEvent =
      event.kind === 'exit'
        ? { kind: 'child-exit', pid, status: event.status, cause }
        : { kind: 'child-output', pid, text: event.text, stream: event.stream, cause };
    deliver(world, parent, told);
    return;
  }
  link.missed.push(event);
  if (link.missed.length > MISSED_LIMIT) link.missed.shift();
}
