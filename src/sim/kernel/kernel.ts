// The main loop, which advances the world one window at a time.
import { assert } from '../../lib/assert.ts';
import { ChoiceLog } from '../choices.ts';
import { LOOKAHEAD, type Choices, type Micros } from '../env.ts';
import type { Faults } from '../faults.ts';
import type { Machines } from '../machines.ts';
import type { LostGroup, Placement, WindowOutcome } from '../placement/placement.ts';
import type { Input } from '../session.ts';
import { TraceHash } from '../trace-hash.ts';
import type { EventResult } from '../wire.ts';
import { applyEffect, applyTimer, recordEffect } from './effects.ts';
import { EventQueue } from './event-queue.ts';
import { createHost } from './host.ts';
import { applyInput, withMutes, type KernelInput } from './inputs.ts';
import { createLatencies } from './latencies.ts';
import { powerOn } from './start.ts';
import type { Process } from './state.ts';
import { createTraceLog } from './trace.ts';
import type { World } from './world.ts';

export interface KernelOptions {
  readonly seed: number;
  readonly epoch: Micros;
  readonly machines: Machines;
  readonly placement: Placement;
  readonly inputs?: readonly Input[];
  readonly choices?: Choices | undefined;
}

const rejectFault = (): never => {
  throw new Error('this run has no faults');
};
const NO_FAULTS: Faults = { check: rejectFault, run: rejectFault };

interface PendingEffects {
  readonly process: Process;
  readonly result: EventResult;
}

/** A conservative parallel simulation: an event in [T, T + LOOKAHEAD) can't affect another process before T + LOOKAHEAD. */
export class Kernel {
  readonly world: World;
  readonly choices: ChoiceLog;
  readonly faults: Faults;
  readonly #placement: Placement;
  /** Effects that aren't due yet, ordered by time and process. */
  #effects: PendingEffects[] = [];
  #effectsHead = 0;
  readonly #effectHash = new TraceHash();
  readonly #inputs: KernelInput[];
  #inputsHead = 0;
  /** Called with each input before it takes effect. */
  onInput: ((input: Input) => void) | undefined;
  /** Everything before this time has been executed. */
  #horizon: Micros = 0;
  #windowStart: Micros = 0;
  #events = 0;
  #windows = 0;
  #deliveries = 0;

  constructor(options: KernelOptions) {
    this.#placement = options.placement;
    this.#inputs = withMutes(options.inputs ?? []);
    this.choices = new ChoiceLog(options.choices);
    this.world = createWorld(options);
    this.faults = options.machines.faults?.(this.world) ?? NO_FAULTS;
    for (const host of this.world.hosts.values()) {
      this.world.queue.schedule(0, () => powerOn(this.world, host));
    }
  }

  get horizon(): Micros {
    return this.#horizon;
  }

  get events(): number {
    return this.#events;
  }

  get windows(): number {
    return this.#windows;
  }

  /** Number of events that processes have received. */
  get deliveries(): number {
    return this.#deliveries;
  }

  get inputs(): readonly Input[] {
    return this.#inputs.filter((input) => input.kind !== 'mute');
  }

  hash(): string {
    const hash = new TraceHash();
    hash.text(this.#effectHash.hex());
    hash.text(this.world.hash.hex());
    return hash.hex();
  }

  nextTime(): Micros | undefined {
    const effect = this.#effects[this.#effectsHead];
    const next = Math.min(
      this.world.queue.peekTime() ?? Infinity,
      effect === undefined ? Infinity : effect.result.at + LOOKAHEAD,
      this.#inputs[this.#inputsHead]?.at ?? Infinity,
    );
    return next === Infinity ? undefined : next;
  }

  /** Adds an input at or after the horizon. Inputs with the same time keep their order. */
  addInput(input: KernelInput): void {
    let index = this.#inputs.length;
    while (index > this.#inputsHead && (this.#inputs[index - 1]?.at ?? 0) > input.at) index--;
    this.#inputs.splice(index, 0, input);
  }

  /** Drops the inputs that haven't taken effect, except the loss of a worker that is already muted. */
  dropPendingInputs(): void {
    const pending = this.#inputs.splice(this.#inputsHead);
    for (const input of pending)
      if (input.kind === 'worker-lost' && (input.since ?? input.at) < this.#horizon) this.#inputs.push(input);
  }

  /** Executes one window, which ends no later than `to`. Returns false if nothing is left before `to`. */
  window(to: Micros): boolean | Promise<boolean> {
    const start = this.nextTime();
    if (start === undefined || start >= to) {
      if (to > this.#horizon) this.#horizon = to;
      return false;
    }
    const { world } = this;
    this.#windowStart = start;
    this.#windows++;
    this.#applyInputs(start);
    const nextInput = this.#inputs[this.#inputsHead]?.at ?? Infinity;
    const end = Math.min(start + LOOKAHEAD, to, nextInput);
    assert(end > start, 'a window is empty, so the run would never advance');
    this.#horizon = end;
    this.#execute(end);
    const deliveries = world.batch;
    world.batch = [];
    if (deliveries.length === 0) return this.#absorb({ results: [] });
    this.#deliveries += deliveries.length;
    const outcome = this.#placement.run(deliveries, world.trace.observed);
    if (outcome instanceof Promise) return outcome.then((settled) => this.#absorb(settled));
    return this.#absorb(outcome);
  }

  async runUntil(to: Micros): Promise<void> {
    for (;;) {
      const more = this.window(to);
      if (!(typeof more === 'boolean' ? more : await more)) return;
    }
  }

  /** Records that these worker groups were lost. Their processes have been silent from `since`, and are killed at the horizon. */
  lose(lost: readonly LostGroup[], since: Micros): void {
    for (const { group, reason } of lost) {
      this.addInput({ kind: 'worker-lost', worker: group, reason, at: this.#horizon, since });
    }
  }

  #applyInputs(at: Micros): void {
    const { world } = this;
    for (;;) {
      const input = this.#inputs[this.#inputsHead];
      if (input === undefined || input.at > at) return;
      this.#inputsHead++;
      world.now = Math.max(at, world.now);
      this.#events++;
      if (input.kind !== 'mute') this.onInput?.(input);
      applyInput(world, this.faults, input);
    }
  }

  /** Runs all events and effects before `end` in time order. Effects win a tie. */
  #execute(end: Micros): void {
    const { world } = this;
    for (;;) {
      const pending = this.#effects[this.#effectsHead];
      const effectsAt = pending === undefined ? Infinity : pending.result.at + LOOKAHEAD;
      const eventAt = world.queue.peekTime() ?? Infinity;
      if (pending !== undefined && effectsAt <= eventAt) {
        if (effectsAt >= end) return;
        this.#advanceClock(effectsAt);
        this.#effectsHead++;
        this.#events++;
        const { process, result } = pending;
        for (const effect of result.effects) {
          if (effect.kind === 'announce') this.faults.hear?.(effect.announcement);
          else applyEffect(world, process, effect, result.at);
          if (effect.kind === 'machine' && effect.order.do === 'delete')
            this.faults.machineDeleted?.(effect.order.host, process.host);
        }
      } else {
        if (eventAt >= end) return;
        this.#advanceClock(eventAt);
        this.#events++;
        world.queue.pop()?.run();
      }
    }
  }

  #advanceClock(to: Micros): void {
    assert(to >= this.world.now, 'virtual time runs backwards');
    this.world.now = to;
  }

  #absorb(outcome: WindowOutcome): boolean {
    const { world } = this;
    this.#compactEffects();
    const { relayed } = world;
    world.relayed = [];
    const results = inOrder(relayed.length === 0 ? outcome.results : [...relayed, ...outcome.results]);
    const lost = outcome.lost?.map(({ group }) => group);
    for (const result of results) {
      // This keeps `#effects` in time order, and makes each effect due at or after the horizon.
      assert(result.at >= this.#windowStart && result.at <= world.now, 'a result lies outside its window');
      const process = world.processes.get(result.process);
      // The kernel may have relayed messages for a process whose thread is lost.
      if (process === undefined || process.mute || lost?.includes(process.group) === true) continue;
      // Effects that are only for observers must not change the hash or the windows.
      const matters = result.digest !== 0;
      if (matters) {
        this.#effectHash.number(result.at);
        this.#effectHash.number(result.process);
        this.#effectHash.number(result.digest);
      }
      for (const effect of result.effects) {
        if (effect.kind === 'timer' || effect.kind === 'cancel') applyTimer(world, process, effect, result.at);
        else if (effect.kind === 'choice') this.choices.add(effect.subject, effect.value);
        else if (world.trace.observed) recordEffect(world, process, effect, result.at);
      }
      if (matters) this.#effects.push({ process, result });
    }
    if (outcome.lost !== undefined) this.lose(outcome.lost, this.#windowStart);
    this.#closeWindow();
    return true;
  }

  #compactEffects(): void {
    if (this.#effectsHead === this.#effects.length) this.#effects = [];
    else if (this.#effectsHead > 1_024) this.#effects = this.#effects.slice(this.#effectsHead);
    else return;
    this.#effectsHead = 0;
  }

  #closeWindow(): void {
    const { endedProcesses, endedGroups, processes } = this.world;
    if (endedGroups.size > 0) {
      for (const group of endedGroups) this.#placement.end(group);
      endedGroups.clear();
    }
    if (endedProcesses.length === 0) return;
    this.faults.review?.();
    for (const uid of endedProcesses) processes.delete(uid);
    endedProcesses.length = 0;
  }
}

function inOrder(results: readonly EventResult[]): readonly EventResult[] {
  for (let i = 1; i < results.length; i++) {
    const before = results[i - 1];
    const after = results[i];
    if (before !== undefined && after !== undefined && compareResults(before, after) > 0) {
      return [...results].sort(compareResults);
    }
  }
  return results;
}

/** The sort is stable, so a process's results with the same time keep their order. */
function compareResults(a: EventResult, b: EventResult): number {
  return a.at - b.at || a.process - b.process;
}

function createWorld({ seed, epoch, machines, choices = {} }: KernelOptions): World {
  const { system = {} } = machines;
  const hosts = machines.hosts.map((spec, index) => createHost(spec, index, system));
  const world: World = {
    seed,
    choices,
    epoch,
    now: 0,
    queue: new EventQueue(),
    hosts: new Map(hosts.map((host) => [host.name, host])),
    addresses: new Map(),
    processes: new Map(),
    connections: new Map(),
    flows: new Map(),
    closed: [],
    latencies: createLatencies(machines),
    tls: machines.tls,
    linkFaults: [],
    system,
    packetRules: [],
    choiceScope: undefined,
    startListeners: new Set(),
    groups: new Map(),
    muted: new Set(),
    endedGroups: new Set(),
    endedProcesses: [],
    batch: [],
    relayed: [],
    hash: new TraceHash(),
    trace: createTraceLog(() => world.now),
    nextUid: 1,
    nextHost: hosts.length,
    incarnations: new Map(),
    nextCause: 1,
    cause: undefined,
    router: hosts.find(({ spec }) => spec.gateway !== undefined),
    unrouted: new Set(),
    hostsDown: hosts.length,
  };
  for (const host of hosts) {
    world.addresses.set(host.ip, host);
    for (const ip of host.spec.extraIps ?? []) world.addresses.set(ip, host);
  }
  return world;
}
