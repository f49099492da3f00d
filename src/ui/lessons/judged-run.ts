import type { TerminalOutput } from '../../cli/terminal/messages.ts';
import { SETUP_SESSION } from '../../cli/terminal/messages.ts';
import { mattersToJudge, type Judge } from '../../course/judge.ts';
import type { Driver } from '../../course/script.ts';
import { forQueries } from '../../observe/queries/browser-facts.ts';
import type { Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Run, TraceListener } from '../session/run.ts';
import { TERMINAL } from '../stores/trace-store.ts';

/** Records that a run keeps for the judges of its branches: several hours of a quiet cluster. */
const MAX_KEPT = 200_000;

export interface RunEvents {
  /** The judge has seen another batch. */
  changed(run: JudgedRun): void;
  /** A person has typed a line, caused a fault or sent a request. */
  acted(run: JudgedRun, isTyped: boolean): void;
}

/** A run with the judge that reads its trace. */
export class JudgedRun implements TraceListener {
  readonly part = 'The lesson checker';
  readonly run: Run;
  readonly judge: Judge;
  readonly #events: RunEvents;
  readonly #kept: TraceEvent[] = [];
  readonly #terminals = new Map<number, 'busy' | 'free' | 'nested'>();
  #waiting: (() => void)[] = [];
  #now: Micros = 0;
  #isStopped = false;

  /** `earlier`: the records before the start of a branch. */
  constructor(run: Run, judge: Judge, events: RunEvents, earlier: readonly TraceEvent[] = []) {
    this.run = run;
    this.judge = judge;
    this.#events = events;
    const { guard } = run.trace.getState().live.model;
    for (const event of earlier) guard(this.part, () => this.#judge(event));
    run.listeners.add(this);
  }

  see(event: TraceEvent): void {
    this.#judge(event);
    if (event.kind === 'output' && event.process === TERMINAL) this.#hear(event.text);
    if (event.kind === 'cause' && ['client', 'fault'].includes(event.action.by)) this.#events.acted(this, false);
    if (event.kind === 'note' && event.note.type === 'browser.loading' && event.note.by === 'user')
      this.#events.acted(this, false);
  }

  reached(now: Micros): void {
    this.#now = now;
    // Scripts go on in a later microtask, also if the judge throws.
    this.#wake();
    this.judge.reach(now);
    this.#events.changed(this);
  }

  stop(): void {
    this.#isStopped = true;
    this.run.listeners.delete(this);
    this.#wake();
  }

  /** The judge has seen the trace up to this time. The page may still show an earlier moment. */
  get now(): Micros {
    return this.#now;
  }

  /** Undefined: the run has not kept them all. */
  eventsBefore(at: Micros): TraceEvent[] | undefined {
    const isWhole = this.#kept.length < MAX_KEPT || at <= (this.#kept.at(-1)?.at ?? 0);
    return isWhole ? this.#kept.filter((event) => event.at < at) : undefined;
  }

  /** A command runs in one of the learner's terminals. */
  isBusy(): boolean {
    return [...this.#terminals].some(([session, state]) => session < SETUP_SESSION && state === 'busy');
  }

  /** The terminal waits for a command of the laptop's own shell. */
  isFree(session: number): boolean {
    return (this.#terminals.get(session) ?? 'free') === 'free';
  }

  /** Pauses the run, and gives a script control over its time. `isWanted`: false ends the script. */
  async drive(isWanted: () => boolean = () => true): Promise<Driver> {
    const session = (): Session => {
      const { session: present } = this.run.state.getState();
      if (present === undefined || this.#isStopped || !isWanted()) throw new Error('The script was stopped.');
      return present;
    };
    const catchUp = async (): Promise<void> => {
      const { now, error } = await session().status();
      if (error !== undefined) throw new Error(error);
      while (this.#now < now && !this.#isStopped) await new Promise<void>((wake) => this.#waiting.push(wake));
    };
    await session().pause();
    await catchUp();
    return {
      now: () => this.#now,
      input: async (action) => {
        await session().input(action);
        await catchUp();
      },
      runTo: async (at) => {
        // A pause of the user ends `runUntil` early.
        while (this.#now < at) {
          await session().runUntil(at);
          await catchUp();
        }
      },
    };
  }

  #judge(event: TraceEvent): void {
    this.judge.see(event);
    if (this.#kept.length < MAX_KEPT && mattersToJudge(event)) this.#kept.push(forQueries(event));
  }

  #hear(output: string): void {
    for (const line of output.split('\n').filter(Boolean)) {
      const message = JSON.parse(line) as TerminalOutput;
      if (message.kind === 'exit') this.#terminals.delete(message.session);
      if (message.kind === 'prompt')
        this.#terminals.set(message.session, message.nested || message.continues ? 'nested' : 'free');
      if (message.kind !== 'echo') continue;
      this.#terminals.set(message.session, 'busy');
      this.#events.acted(this, true);
    }
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const wake of waiting) wake();
  }
}
