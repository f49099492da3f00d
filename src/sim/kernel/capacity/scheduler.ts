// The CPU scheduler of a machine. Rates are constant between changes, so only the changes need events.
import { assert } from '../../../lib/assert.ts';
import { deliver, isPaused } from '../delivery.ts';
import type { Host } from '../state.ts';
import type { World } from '../world.ts';
import { divideCores } from './shares.ts';
import type { Group } from './state.ts';

/** Runs all groups up to now. Call it before changing a group, and `plan` afterwards. */
export function advance({ now }: World, { capacity }: Host): void {
  if (capacity.at === now) return;
  assert(now <= (capacity.nextChange?.at ?? Infinity), 'the CPU scheduler has missed a change of rates');
  for (const { cpu } of capacity.active) cpu.run(capacity.at, now);
  if (capacity.isFull) capacity.fullTime += now - capacity.at;
  capacity.at = now;
}

/** Reports finished jobs, divides the cores again and schedules the next change. */
export function plan(world: World, host: Host): void {
  const { capacity } = host;
  for (const group of capacity.active) {
    const process = host.processes.get(group.name);
    const runs = process !== undefined && !isPaused(process);
    if (runs) group.cpu.settle(world.now, (id, delay) => deliver(world, process, { kind: 'computed', id, delay }));
    if (runs && group.cpu.threads > 0) continue;
    group.cpu.rate = 0;
    capacity.active.delete(group);
  }
  divideCores(capacity);
  let next = Infinity;
  for (const group of capacity.active) {
    next = Math.min(next, group.cpu.nextChange(world.now));
    if (group.cpu.demand === 0 && !group.isShort) grant(world, host, group, true);
  }
  if (capacity.nextChange?.at === next) return;
  world.queue.cancelIf(capacity.nextChange);
  capacity.nextChange = next === Infinity ? undefined : world.queue.schedule(next, () => update(world, host));
}

export function update(world: World, host: Host): void {
  advance(world, host);
  plan(world, host);
}

/** Tells a process how much it may compute without asking. */
export function grant(world: World, host: Host, group: Group, isShort: boolean): void {
  group.isShort = isShort;
  const process = host.processes.get(group.name);
  if (process !== undefined) deliver(world, process, { kind: 'cpu', isShort, limit: group.limits.cpu });
}
