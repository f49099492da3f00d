// The one clock of an experiment. The page, the checker and other seeds all run their clusters with it.
import { SETUP_SESSION } from '../../cli/terminal/messages.ts';
import { must } from '../../lib/assert.ts';
import { MILLISECOND, SECOND, type Micros } from '../../sim/env.ts';
import type { InputAction } from '../../sim/session.ts';
import { Judge } from '../judge.ts';
import type { Script } from '../lesson.ts';
import { bootScript, ScriptError } from '../script.ts';
import { actionsMayCreate, unmatchedChange, withReplacedValues } from './changes.ts';
import type { Experiment, Variant } from './experiment.ts';
import { Lane, terminalInput, type LaneCluster } from './lane.ts';
import type { Deed, Move } from './play.ts';

/** The terminal in which an action's commands run. */
export const ACTION_SESSION = 1;
/** Commands get their answers at multiples of this, so the results don't depend on how the page divides the time into steps. */
const ANSWER_INTERVAL = 250 * MILLISECOND;

/** Commands that begin in all clusters at the same time. The next stage begins when the slowest cluster has finished. */
interface Stage {
  readonly session: number;
  scriptOf(variant: Variant): Script;
}

const stagesOf = (script: Script, session: number): Stage[] =>
  script.map((command) => ({ session, scriptOf: () => [command] }));

/** Advances paused clusters together, so that they are at the same time whenever one of them gets an input. Calls must not overlap. */
export class Lockstep {
  readonly experiment: Experiment;
  readonly lanes: readonly Lane[];
  readonly moves: Move[] = [];
  /** After the setup, their lines include the values that they replaced. */
  variants: readonly Variant[];
  now: Micros;
  /** The end of the setup. */
  start: Micros | undefined;
  /** The index of the action that is running. */
  acting: number | undefined;
  #stages: Stage[] = [];

  /** The clusters must have reached `now`, the end of their `startsOf`, before the first call. Each lane needs its whole trace. */
  constructor(experiment: Experiment, clusters: readonly LaneCluster[], seed: number, now: Micros) {
    const { lesson } = experiment;
    this.experiment = experiment;
    this.variants = experiment.variants;
    this.now = now;
    this.lanes = clusters.map((cluster) => new Lane(cluster, lesson && new Judge(lesson, seed), () => this.now));
  }

  /** The lanes whose setup has not failed. */
  get live(): Lane[] {
    return this.lanes.filter(({ failure }) => failure === undefined);
  }

  /** A variant whose setup fails stops there, and the others go on. `onProgress` gets the finished share. */
  async setUp(onProgress?: (share: number) => void): Promise<void> {
    const { lesson, variants } = this.experiment;
    if (lesson !== undefined) {
      const session = SETUP_SESSION;
      if (lesson.recording === undefined) {
        this.#stages = [{ session, scriptOf: ({ machines }) => bootScript({ ...lesson.machines, ...machines }) }];
        await this.#finishStages();
        for (const [i, { edits }] of variants.entries())
          if (edits.length > 0) await this.lanes[i]?.input(terminalInput({ session: 0, kind: 'edits', edits }));
      }
      const files = lesson.files.map((file) => ({ ...file, kind: 'write', line: 1 }) as const);
      this.#stages = [...stagesOf([...files, ...lesson.setup], session), { session, scriptOf: ({ script }) => script }];
      const total = this.#stages.length + 1;
      await this.#finishStages(() => onProgress?.(1 - this.#stages.length / total));
      await this.runTo((Math.floor(this.now / SECOND) + 1) * SECOND);
      if (!actionsMayCreate(this.experiment)) this.#reportUnmatchedChanges();
      this.variants = this.lanes.map(({ written }, i) => withReplacedValues(must(variants[i]), variants, written));
    }
    this.start = this.now;
  }

  /** Does something in all clusters at the present time. Each lane's `refusal` tells whether it failed there. */
  async make(deed: Deed): Promise<void> {
    for (const lane of this.lanes) lane.refusal = undefined;
    if (deed.kind === 'action') {
      const action = this.experiment.actions[deed.index];
      if (action === undefined || this.acting !== undefined) return;
      this.acting = deed.index;
      this.#stages = stagesOf(action.script, ACTION_SESSION);
    } else {
      for (const lane of this.live) lane.refusal = await lane.refusalOf(inputFor(lane, deed));
      if (this.live.every(({ refusal }) => refusal !== undefined)) return;
    }
    this.moves.push({ ...deed, after: this.now - (this.start ?? 0) });
    await this.runTo(this.now + 1);
  }

  /** Repeats moves at their times, and then runs until `duration` after the setup. */
  async replay(moves: readonly Move[], duration: Micros): Promise<void> {
    const start = this.start ?? 0;
    for (const { after, ...deed } of moves) {
      await this.runTo(start + after);
      await this.make(deed);
    }
    await this.runTo(start + duration);
  }

  /** Runs until the present action has ended. */
  finishAction(): Promise<void> {
    return this.runTo(Infinity, () => this.acting === undefined);
  }

  /** `isDone` is checked after each step. */
  async runTo(at: Micros, isDone = (): boolean => false): Promise<void> {
    for (await this.#runScripts(); this.now < at && !isDone() && this.live.length > 0; await this.#runScripts()) {
      const { live } = this;
      const nextAnswer = (Math.floor(this.now / ANSWER_INTERVAL) + 1) * ANSWER_INTERVAL;
      const stops = live.map(({ wakeAt = Infinity, mayAsk }) => Math.min(wakeAt, mayAsk ? nextAnswer : Infinity));
      const next = Math.min(at, ...stops);
      await Promise.all(live.map(({ cluster }) => cluster.runTo(next)));
      this.now = next;
      if (next === nextAnswer) for (const lane of live) await lane.answerRequests();
    }
  }

  get #isScriptRunning(): boolean {
    return this.#stages.length > 0 || this.live.some(({ wakeAt }) => wakeAt !== undefined);
  }

  #finishStages(onStep?: () => void): Promise<void> {
    return this.runTo(Infinity, () => {
      onStep?.();
      return !this.#isScriptRunning;
    });
  }

  /** Lets the scripts do everything that is due now. */
  async #runScripts(): Promise<void> {
    for (;;) {
      const due = this.live.filter(({ wakeAt = Infinity }) => wakeAt <= this.now);
      for (const lane of due) await this.#guarded(lane, lane.resume());
      if (due.length > 0) continue;
      const stage = this.live.some(({ wakeAt }) => wakeAt !== undefined) ? undefined : this.#stages.shift();
      if (stage === undefined) break;
      for (const [i, variant] of this.experiment.variants.entries()) {
        const lane = this.lanes[i];
        if (lane !== undefined && lane.failure === undefined)
          await this.#guarded(lane, lane.start(stage.scriptOf(variant), stage.session));
      }
    }
    if (this.#isScriptRunning) return;
    if (this.acting === this.experiment.actions.length - 1) this.#reportUnmatchedChanges();
    this.acting = undefined;
  }

  #reportUnmatchedChanges(): void {
    for (const [i, lane] of this.lanes.entries()) {
      const error = unmatchedChange(must(this.variants[i]), lane.written);
      if (error !== undefined && lane.failure === undefined && lane.refusal === undefined) this.#report(lane, error);
    }
  }

  #report(lane: Lane, error: ScriptError): void {
    if (this.start === undefined) lane.failure = error;
    else [lane.refusal, lane.refusedLine] = [error.message, error.line];
  }

  async #guarded(lane: Lane, script: Promise<void>): Promise<void> {
    try {
      await script;
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      this.#report(lane, error);
    }
  }
}

function inputFor(lane: Lane, { input, pod }: Extract<Deed, { kind: 'input' }>): InputAction {
  if (input.kind !== 'fault' || pod === undefined) return input;
  const name = lane.counterpartOf(pod);
  return { ...input, command: input.command.replace(/[^\s/=]+/g, (word) => (word === pod.name ? name : word)) };
}
