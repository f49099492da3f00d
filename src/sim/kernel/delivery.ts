// Delivers events to processes, and holds them back while a process is paused or slow.
import { assert } from '../../lib/assert.ts';
import type { Micros } from '../env.ts';
import type { ProcessEvent } from '../wire.ts';
import type { Host, Process } from './state.ts';
import type { World } from './world.ts';

/** Delivers an event, or queues it while the process is paused or slow. `Process` defines those states. */
export function deliver(world: World, process: Process, event: ProcessEvent): void {
  if (!process.alive || process.mute) return;
  if (process.backlog.length > 0) process.backlog.push(event);
  else if (isPaused(process)) process.held.push(event);
  else if (process.slow > 1) queueUp(world, process, event);
  else handOver(world, process, event);
}

function handOver(world: World, process: Process, event: ProcessEvent): void {
  assert(process.alive, 'an event is handed to a process that has ended');
  if (event.kind === 'message' && process.spliced.size > 0) {
    const end = process.spliced.get(event.end);
    if (end !== undefined) {
      relay(world, process, event, end);
      return;
    }
  }
  world.batch.push({ at: world.now, to: process.uid, group: process.group, event });
}

/** Forwards a message on a spliced connection without waking the process. The sender's digest already covers the payload. */
function relay(world: World, process: Process, event: Extract<ProcessEvent, { kind: 'message' }>, end: string): void {
  const { payload, cause } = event;
  const effect = { kind: 'send', end, payload, cause } as const;
  world.relayed.push({ process: process.uid, at: world.now, effects: [effect], digest: 1 });
}

/** Tells the host's processes about a change of the machine, even if they are slow or paused. */
export function tellProcesses(world: World, host: Host, event: ProcessEvent): void {
  for (const process of host.processes.values()) {
    if (!process.alive || process.mute) continue;
    if (hasStarted(process)) handOver(world, process, event);
    else deliver(world, process, event);
  }
}

export function hasStarted({ held, backlog }: Process): boolean {
  return ![...held, ...backlog].some(({ kind }) => kind === 'start');
}

export function isPaused(process: Process): boolean {
  return process.paused || process.host.paused;
}

/** The time to handle one event. At normal speed it is included in the latencies, so a slow process adds only the excess. */
const TURN: Micros = 1_000;

function queueUp(world: World, process: Process, event: ProcessEvent): void {
  process.backlog.push(event);
  process.turn ??= world.queue.schedule(world.now + TURN * (process.slow - 1), () => takeTurn(world, process));
}

function takeTurn(world: World, process: Process): void {
  process.turn = undefined;
  if (isPaused(process)) return;
  const next = process.backlog.shift();
  if (next === undefined) return;
  handOver(world, process, next);
  if (process.backlog.length > 0) {
    process.turn = world.queue.schedule(world.now + TURN * (process.slow - 1), () => takeTurn(world, process));
  }
}

/** Delivers the events that were held during a pause, in order. */
export function catchUp(world: World, process: Process): void {
  if (isPaused(process)) return;
  const { held } = process;
  process.held = [];
  for (const event of held) deliver(world, process, event);
  if (process.backlog.length > 0 && process.turn === undefined) takeTurn(world, process);
}

/** Recomputes a process's speed from its host's slowdowns. Back at full speed, it handles its whole backlog at once. */
export function setSlow(world: World, process: Process): void {
  const { slowdowns } = process.host;
  const concerned = slowdowns.filter(({ process: which }) => which === undefined || matchesName(process, which));
  process.slow = concerned.reduce((product, { times }) => product * times, 1);
  if (process.slow > 1 || isPaused(process)) return;
  forgetTurn(world, process);
  const { backlog } = process;
  process.backlog = [];
  for (const event of backlog) handOver(world, process, event);
}

export function forgetTurn(world: World, process: Process): void {
  world.queue.cancelIf(process.turn);
  process.turn = undefined;
}

function matchesName(process: Process, name: string): boolean {
  return process.name === name || process.program === name;
}
