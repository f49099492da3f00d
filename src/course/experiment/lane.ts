// One cluster of an experiment, with its terminals and the script that is running in it.
import {
  parseInput,
  type TerminalInput,
  type TerminalOutput,
  type TerminalRequest,
} from '../../cli/terminal/messages.ts';
import { must } from '../../lib/assert.ts';
import { podsOf, type PodView } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import type { Micros } from '../../sim/env.ts';
import type { InputAction } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Judge } from '../judge.ts';
import type { Script } from '../lesson.ts';
import { Interpreter, type Driver, type ScriptError } from '../script.ts';
import type { Written } from './changes.ts';
import type { PodPlace } from './play.ts';

/** A paused cluster, in the page or in Node. */
export interface LaneCluster {
  /** The model of its present. */
  readonly world: World;
  /** Takes effect at the present time, which it doesn't advance. Rejects a fault that cannot happen. */
  input(action: InputAction): Promise<void>;
  /** Resolves when the lane has seen the trace up to this time. */
  runTo(at: Micros): Promise<void>;
}

const TERMINAL = 'laptop/terminal';

export const terminalInput = (message: TerminalInput): InputAction => ({
  kind: 'text',
  process: TERMINAL,
  text: JSON.stringify(message),
});

/** The same Pod, or else one of its workload, preferably on the same machine. */
export function counterpartAmong(all: readonly PodView[], place: PodPlace): PodView | undefined {
  const pods = all.filter(({ namespace, owner }) => namespace === place.namespace && owner === place.workload);
  return pods.find(({ name }) => name === place.name) ?? pods.find(({ node }) => node === place.node) ?? pods[0];
}

export class Lane {
  readonly cluster: LaneCluster;
  /** The setup failed, so the cluster has stopped. */
  failure: ScriptError | undefined;
  /** The last move failed here, or a command of the last action did. */
  refusal: string | undefined;
  /** The line of that command in the experiment's file. */
  refusedLine: number | undefined;
  /** The script waits for this time. Undefined: no script is running. */
  wakeAt: Micros | undefined;
  readonly written: Written = new Map();
  readonly #judge: Judge | undefined;
  readonly #driver: Driver;
  readonly #interpreters = new Map<number, Interpreter>();
  readonly #busySessions = new Set<number>();
  readonly #requests = new Map<number, TerminalRequest>();
  #wake = (): void => undefined;
  #yield: (error?: unknown) => void = () => undefined;

  constructor(cluster: LaneCluster, judge: Judge | undefined, now: () => Micros) {
    this.cluster = cluster;
    this.#judge = judge;
    this.#driver = {
      now,
      input: (action) => this.input(action),
      runTo: (at) =>
        new Promise((wake) => {
          this.wakeAt = at;
          this.#wake = wake;
          this.#yield();
        }),
    };
  }

  see(event: TraceEvent): void {
    this.#judge?.see(event);
    if (event.kind === 'note' && event.note.type === 'client.write' && event.note.ordinal === 0)
      this.written.set(event.note.object, event.note.sent);
    if (event.kind !== 'output' || event.process !== TERMINAL) return;
    for (const line of event.text.split('\n').filter(Boolean)) {
      const message = JSON.parse(line) as TerminalOutput;
      const { kind, session } = message;
      this.#requests.delete(session);
      if (kind === 'prompt' || kind === 'exit') this.#busySessions.delete(session);
      if (kind === 'echo') this.#busySessions.add(session);
      if (kind === 'fault' || kind === 'edit' || kind === 'download' || kind === 'clone')
        this.#requests.set(session, message);
    }
  }

  /** A running command may ask for a fault at any moment. */
  get mayAsk(): boolean {
    return this.#busySessions.size + this.#requests.size > 0;
  }

  input(action: InputAction): Promise<void> {
    const message = action.kind === 'text' && action.process === TERMINAL ? parseInput(action.text) : undefined;
    if (message?.kind === 'line') this.#busySessions.add(message.session);
    return this.cluster.input(action);
  }

  /** Injects the faults that commands have asked for. Editors and downloads are declined, because a replay couldn't repeat them. */
  async answerRequests(): Promise<void> {
    const requests = [...this.#requests];
    this.#requests.clear();
    for (const [session, request] of requests) {
      const text =
        request.kind === 'fault' ? await this.refusalOf({ kind: 'fault', command: request.text }) : undefined;
      await this.input(terminalInput({ session, kind: 'answer', ...(text !== undefined && { text }) }));
    }
  }

  /** Gives the cluster an input, and returns the error if it was rejected. */
  async refusalOf(action: InputAction): Promise<string | undefined> {
    try {
      await this.input(action);
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  }

  counterpartOf(place: PodPlace): string {
    return counterpartAmong(podsOf(this.cluster.world), place)?.name ?? place.name;
  }

  /** Runs a script until it first waits or ends. Throws ScriptError. */
  start(script: Script, session: number): Promise<void> {
    const interpreter = this.#interpreters.get(session) ?? new Interpreter(must(this.#judge), this.#driver, session);
    this.#interpreters.set(session, interpreter);
    const run = async (): Promise<void> => {
      for (const command of script) await interpreter.run(command);
    };
    return this.#untilYield(
      () =>
        void run().then(
          () => this.#yield(),
          (error: unknown) => this.#yield(error),
        ),
    );
  }

  /** Runs the waiting script until it waits again or ends. Throws ScriptError. */
  resume(): Promise<void> {
    return this.#untilYield(this.#wake);
  }

  #untilYield(run: () => void): Promise<void> {
    this.wakeAt = undefined;
    return new Promise((resolve, reject) => {
      this.#yield = (error) => (error === undefined ? resolve() : reject(error));
      run();
    });
  }
}
