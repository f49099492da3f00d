import { stableStringify } from '../../lib/json.ts';
import { compareNumbers } from '../../lib/order.ts';
import type { Micros } from '../env.ts';
import { PRESENT } from '../faults/fault.ts';
import {
  describeFault,
  healTargets,
  parseFault,
  resizeTarget,
  type ActiveFault,
  type ParsedFault,
} from '../faults/index.ts';
import { calledIn, UsageError, type Injector } from '../faults/fault.ts';
import { monkeyOf } from '../faults/monkey-id.ts';
import { scopeName } from '../faults/pod-target.ts';
import { parseMystery } from '../faults/mystery.ts';
import { kill, signal } from './processes.ts';
import { deliver, newCause, type Process, type World } from './world.ts';
import type { Input } from '../session.ts';

/** The kernel's inputs: the recorded ones, and the silence before the loss of a worker was noticed. */
export type KernelInput = Input | { readonly kind: 'mute'; readonly at: Micros; readonly worker: string };

export interface FaultBook {
  readonly active: Map<string, ActiveFault>;
  next: number;
}

export function createFaultBook(): FaultBook {
  return { active: new Map(), next: 1 };
}

export function withMutes(inputs: readonly Input[]): KernelInput[] {
  const all: KernelInput[] = [...inputs];
  for (const input of inputs) {
    if (input.kind !== 'worker-lost' || input.since === undefined || input.since >= input.at) continue;
    all.push({ kind: 'mute', at: input.since, worker: input.worker });
  }
  return all.sort((a, b) => compareNumbers(a.at, b.at));
}

export function applyInput(world: World, book: FaultBook, input: KernelInput): void {
  // Only a replay contains this silence, so it is not part of the hash.
  if (input.kind !== 'mute') {
    world.hash.number(world.now);
    // A recording from a file may have its fields in another order.
    world.hash.text(stableStringify(input));
  }
  switch (input.kind) {
    case 'fault':
      return applyFault(world, book, input.command);
    case 'text': {
      const cause = newCause(world, { by: 'input', process: input.process, text: input.text });
      const process = findProcess(world, input.process);
      if (process !== undefined) deliver(world, process, { kind: 'input', text: input.text, cause });
      return;
    }
    case 'signal': {
      const cause = newCause(world, { by: 'signal', signal: input.signal, process: input.process });
      const process = findProcess(world, input.process);
      if (process !== undefined) signal(world, process, input.signal, cause);
      return;
    }
    case 'mute':
      world.muted.add(input.worker);
      for (const process of inGroup(world, input.worker)) process.mute = true;
      return;
    case 'worker-lost': {
      const cause = newCause(world, { by: 'browser', worker: input.worker, reason: input.reason });
      world.muted.delete(input.worker);
      for (const process of inGroup(world, input.worker)) kill(world, process, cause, { error: 'its thread was lost' });
      return;
    }
  }
}

export function findProcess(world: World, id: string): Process | undefined {
  const slash = id.indexOf('/');
  return world.hosts.get(id.slice(0, slash))?.processes.get(id.slice(slash + 1));
}

function inGroup(world: World, group: string): Process[] {
  return [...world.processes.values()].filter((process) => process.alive && process.group === group);
}

function applyFault(world: World, book: FaultBook, command: string): void {
  try {
    injectOrHeal(world, book, command);
  } catch (error) {
    // The target was there when the input was accepted but is gone now, so nothing happens.
    if (!(error instanceof UsageError)) throw error;
    // The fault still uses its number, because later heals count on that.
    if (!/^\s*(heal|resize)\b/.test(command)) book.next++;
  } finally {
    world.cause = undefined;
  }
}

function injectOrHeal(world: World, book: FaultBook, command: string): void {
  const toHeal = healTargets(book.active, command);
  if (toHeal !== undefined) {
    // Stopping a monkey heals its fault, which may be next in the list.
    for (const fault of toHeal) if (book.active.has(fault.id)) heal(world, book, fault);
    return;
  }
  const resize = resizeTarget(book.active, command);
  const secret = parseMystery(command, world);
  const chosen = secret?.command ?? command;
  const parsed = { ...parseFault(resize?.command ?? chosen, world), ...(secret && { mystery: secret.mystery }) };
  const healsAt = parsed.duration && world.now + parsed.duration;
  if (resize === undefined) {
    inject(world, book, parsed, String(book.next), chosen, healsAt);
    book.next++;
    return;
  }
  endFault(world, book, resize.fault, true);
  inject(world, book, parsed, resize.fault.id, resize.command, resize.hasDuration ? healsAt : resize.fault.expiry?.at);
}

function inject(
  world: World,
  book: FaultBook,
  { fault, args, scope, size, mystery }: ParsedFault,
  id: string,
  command: string,
  healsAt: Micros | undefined,
  monkey?: string,
): void {
  const { name, verb } = fault;
  const targets = fault.targets(args);
  const text = fault.describe(args, world, PRESENT);
  const outage = fault.outage?.(args, world);
  world.cause = newCause(world, {
    by: 'fault',
    state: 'injected',
    fault: name,
    targets: scope === undefined ? targets.map((target) => calledIn(world, target)) : [scopeName(scope)],
    text,
    ...(verb && { verb }),
    ...(scope && { scope }),
    ...(monkey && { monkey }),
  });
  const lasting = fault.inject(world, args, id, injectorOf(world, book, id));
  reviewFaults(world, book);
  if (lasting !== undefined) {
    const expiry = healsAt === undefined ? undefined : world.queue.schedule(healsAt, () => expire(world, book, id));
    book.active.set(id, {
      id,
      name,
      command,
      text,
      targets,
      scope,
      expiry,
      ...(mystery && { isSecret: true }),
      ...lasting,
    });
  }
  const facts = { fault: name, ...(scope && { scope }), ...(size && { size }), ...(healsAt && { healsAt }) };
  const effects = { ...(lasting && { lasts: true as const }), ...(outage && { outage }) };
  const record = { kind: 'fault', id, command, state: 'injected', text, targets, ...facts, ...effects } as const;
  world.trace.record('kernel', { ...record, ...(mystery && { mystery }) }, world.cause);
}

function injectorOf(world: World, book: FaultBook, monkey: string): Injector {
  return {
    inject(command, id, healsAt) {
      try {
        const parsed = parseFault(command, world);
        inject(world, book, parsed, id, command, parsed.fault.isInstant ? undefined : healsAt, monkey);
        return true;
      } catch (error) {
        if (error instanceof UsageError) return false;
        throw error;
      } finally {
        world.cause = undefined;
      }
    },
    heal(id) {
      const fault = book.active.get(id);
      if (fault !== undefined) endFault(world, book, fault);
    },
  };
}

function expire(world: World, book: FaultBook, id: string): void {
  const fault = book.active.get(id);
  const monkey = monkeyOf(id);
  if (fault !== undefined) heal(world, book, fault, { expired: true, ...(monkey && { monkey }) });
  world.cause = undefined;
}

function heal(
  world: World,
  book: FaultBook,
  fault: ActiveFault,
  how?: { readonly expired: true; readonly monkey?: string },
): void {
  const { name, targets, text, scope } = fault;
  const victims = scope === undefined ? { targets } : { targets: [scopeName(scope)], scope };
  world.cause = newCause(world, { by: 'fault', state: 'healed', fault: name, text, ...victims, ...how });
  endFault(world, book, fault);
}

/** Closes the faults that something else has ended. */
export function reviewFaults(world: World, book: FaultBook): void {
  for (const fault of [...book.active.values()]) if (fault.isOver?.() === true) endFault(world, book, fault);
}

const CLUSTER_ROLES = ['control-plane', 'worker', 'balancer'];

/** Ends the faults of a local cluster's deleted machine, because another one may get its name. Faults on Pods end with the cluster. */
export function forgetContainer(world: World, book: FaultBook, name: string): void {
  const hasCluster = [...world.hosts.values()].some(({ spec }) => CLUSTER_ROLES.includes(spec.role));
  if (!hasCluster) {
    world.directory.clear();
    world.deletedClusters = (world.deletedClusters ?? 0) + 1;
  }
  for (const fault of [...book.active.values()]) {
    const isOver = !hasCluster || fault.targets.some((target) => target.split('/')[0] === name);
    // Stopping a monkey heals its fault, which may be next in the list.
    if (isOver && book.active.has(fault.id)) endFault(world, book, fault);
  }
}

function endFault(world: World, book: FaultBook, fault: ActiveFault, isResized = false): void {
  const { id, command, targets } = fault;
  book.active.delete(id);
  world.queue.cancelIf(fault.expiry);
  const text = fault.heal(world, isResized);
  const record = { kind: 'fault', id, command, state: 'healed', text, targets } as const;
  world.trace.record('kernel', { ...record, ...(isResized && { resized: true }) }, world.cause);
}

/** Throws a UsageError if the command would have no effect now. */
export function checkFault(world: World, book: FaultBook, command: string): void {
  if ((healTargets(book.active, command) ?? parseMystery(command, world)) !== undefined) return;
  describeFault(resizeTarget(book.active, command)?.command ?? command, world);
}
