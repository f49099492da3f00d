import { itemsOf, wordOf, type Value } from '../observe/queries/value.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import { isSurvival, type DrillVerdict } from './drill-goal.ts';
import type { Caption, Expression, Goal, Guess, Prediction, Step } from './lesson.ts';
import { needsProof } from './verdict.ts';

/** The time for requirements in a goal without `wait` and `run`. */
const DEFAULT_ALLOWANCE = 30 * SECOND;

/** The judge's findings about one step. A change makes a new object. */
export interface StepResult {
  /** The step before it ended just before this time. */
  readonly since: Micros;
  /** The learner's action. A repeated action starts the measurement again. */
  readonly actedAt?: Micros;
  /** Times and counts start here. */
  readonly origin: Micros;
  readonly doneAt?: Micros;
  /** In a ladder, the largest number of goals that have held at once. */
  readonly mostGoalsMet?: number;
  /** The goal takes longer than with the model solution. */
  readonly isLate: boolean;
  /** Markdown: the reason why the present state does not count. */
  readonly blocked?: string | undefined;
  /** The speed that the goal asks for at its present stage. */
  readonly speed?: number | undefined;
  /** By the name of a `when` prediction: the time that it has measured. */
  readonly times: Readonly<Record<string, Micros>>;
  /** By the name of a `which` prediction: the names that the learner can pick. */
  readonly among: Readonly<Record<string, readonly string[]>>;
  /** By the name of a prediction, from `doneAt` on. Undefined: this run did not decide it. */
  readonly facts: Readonly<Record<string, Guess | undefined>>;
  /** By the name of a choice: the options whose conditions held at the goal. */
  readonly trueOptions: Readonly<Record<string, readonly number[]>>;
}

/** The judge, as a step sees it. */
export interface StepContext {
  readonly verdict: DrillVerdict | undefined;
  holds(text: string, since: Micros): boolean;
  ask(text: string, since: Micros): Value;
  set(name: string, value: Value): void;
  fill(text: string): string;
  /** The text of `say:`, with what the cluster has now. */
  say(caption: Caption, since: Micros): string;
}

/** One line of a goal at this moment. */
export interface GoalStatus {
  readonly caption: Caption;
  /**
   * - `later`: a stage that the step hasn't reached.
   * - `open`: the condition doesn't hold yet.
   * - `lasting`: the current stage only needs time, and passes at `endsAt`.
   * - `met`: the action happened, the stage passed, or the requirement holds.
   * - `broken`: a requirement that held earlier, or that still fails after all stages have passed.
   */
  readonly state: 'met' | 'open' | 'lasting' | 'broken' | 'later';
  /** It is met, and was not at the start of the step. */
  readonly isAchieved?: boolean;
  /** Set only in the `lasting` state. */
  readonly endsAt?: Micros;
}

/** The time that the model solution may need from the action to the goal. */
export function allowanceOf({ stages, requires }: Goal): Micros {
  if (!stages.some(isTimed) && requires.length > 0) return DEFAULT_ALLOWANCE;
  let total = 0;
  for (const stage of stages) {
    if (stage.kind === 'run') total += stage.duration;
    else if (stage.kind === 'wait') total += stage.within + stage.lasts;
  }
  return total;
}

const isTimed = ({ kind }: Goal['stages'][number]): boolean => kind === 'wait' || kind === 'run';

/**
 * Tracks one step from its start to its goal. The step is in one of four states:
 *
 * - Awaiting action: the goal's `acted` condition has never held. Goals without `acted` skip this state.
 * - In a stage: `#stage` indexes a `wait` or `run` that hasn't finished. `let` and `speed` stages take no time.
 * - Blocked: `#stagesPassed` is set, but a requirement doesn't hold. The last timed stage stays current, so the step
 *   falls back to it if its condition stops holding.
 * - Done: the stages have passed and all requirements hold at once. `result.doneAt` is set, and the state is final.
 *
 * Until the step is done, it restarts at the first stage whenever `acted` changes from false to true.
 */
export class StepWatch {
  result: StepResult;
  /** When `update` must next be called, even if no event arrives. */
  due: Micros = Infinity;
  readonly #step: Step;
  readonly #context: StepContext;
  #stage = 0;
  #stageStartedAt: Micros;
  /** Since when the current stage's condition has held without a break. */
  #heldSince: Micros | undefined;
  #actedHolds = false;
  #stagesPassed = false;
  /** A requirement that held earlier no longer does. */
  #hasRegressed = false;
  /** Requirements that were met at some time. The learner hears at once when one of them breaks. */
  readonly #everMet = new Set<Expression>();
  readonly #everUnmet = new Set<Expression>();

  constructor(step: Step, context: StepContext, result: StepResult) {
    this.#step = step;
    this.#context = context;
    this.result = result;
    this.#stageStartedAt = result.since;
  }

  /** The line that the step waits for. */
  get awaited(): Expression | undefined {
    const { goal } = this.#step;
    if (goal?.acted !== undefined && this.result.actedAt === undefined) return goal.acted;
    const stage = goal?.stages[this.#stage];
    const wait = stage?.kind === 'wait' ? stage : undefined;
    if (wait !== undefined && this.#heldSince === undefined) return wait;
    return goal?.requires.find((requirement) => !this.#holds(requirement)) ?? wait;
  }

  get goalStatuses(): GoalStatus[] {
    const { acted, stages = [], requires = [], captions = [] } = this.#step.goal ?? {};
    const hasActed = acted === undefined || this.result.actedAt !== undefined;
    return captions.map((caption): GoalStatus => {
      const required = requires.find((one) => one === caption.of);
      if (required !== undefined && this.#holds(required))
        return { caption, state: 'met', isAchieved: this.#everUnmet.has(required) };
      if (required !== undefined) return { caption, state: this.#isBroken(required) ? 'broken' : 'open' };
      if (caption.of === acted) return { caption, state: hasActed ? 'met' : 'open', isAchieved: hasActed };
      const index = stages.findIndex((one) => one === caption.of);
      if (!hasActed || index > this.#stage) return { caption, state: 'later' };
      if (index < this.#stage || this.#stagesPassed) return { caption, state: 'met', isAchieved: caption.words !== '' };
      return this.#heldSince === undefined
        ? { caption, state: 'open' }
        : { caption, state: 'lasting', endsAt: this.due };
    });
  }

  #isBroken(required: Expression): boolean {
    if (isSurvival(required)) return false;
    return this.#everMet.has(required) || (this.#stagesPassed && this.#hasStages);
  }

  get #hasStages(): boolean {
    const { goal } = this.#step;
    return goal !== undefined && goal.captions.length > goal.requires.length;
  }

  update(now: Micros): void {
    const { goal, predictions, solution } = this.#step;
    this.due = Infinity;
    if (goal === undefined) return this.#finish(now);
    if (goal.acted !== undefined && !this.#detectAction(goal.acted, now)) return;
    const broken = goal.requires.filter((one) => !this.#holds(one));
    const goalsMet = goal.requires.length - broken.length;
    if (goal.isLadder && goalsMet > (this.result.mostGoalsMet ?? 0)) this.#change({ mostGoalsMet: goalsMet });
    // A forbidden fix keeps working briefly after it is undone, so restart the timer of the current `wait`.
    if (this.#hasRegressed && broken.every(isSurvival)) this.#heldSince = undefined;
    this.#hasRegressed = broken.some((one) => this.#everMet.has(one) && !isSurvival(one));
    for (const requirement of goal.requires) {
      if (broken.includes(requirement)) this.#everUnmet.add(requirement);
      else this.#everMet.add(requirement);
    }
    this.#stagesPassed = this.#advanceStages(goal, now, broken.length > 0);
    for (const { kind, name, answer } of predictions)
      if (kind === 'when' && !Object.hasOwn(this.result.times, name) && this.#holds(answer))
        this.#change({ times: { ...this.result.times, [name]: now - this.result.origin } });
    if (this.#stagesPassed && broken.length === 0) return this.#finish(now);
    if (goal.isLadder) return;
    // A goal without stages names its first open requirement, as the list of goals does.
    const blocking =
      broken.find((one) => this.#isBroken(one)) ??
      (this.#stagesPassed ? broken.find((one) => !isSurvival(one)) : undefined);
    const caption = goal.captions.find(({ of }) => of === blocking);
    const blocked = caption && (this.#context.say(caption, this.result.origin) || this.#context.fill(caption.words));
    const start = this.result.actedAt ?? (solution.length === 0 ? this.result.since : Infinity);
    const awaitsDrill = this.#stagesPassed && broken.every(isSurvival);
    const isLate = now - start > allowanceOf(goal) && goal.stages.some(isTimed) && !awaitsDrill;
    if (blocked !== this.result.blocked || isLate !== this.result.isLate) this.#change({ blocked, isLate });
  }

  #change(change: Partial<StepResult>): void {
    this.result = { ...this.result, ...change };
  }

  #holds(condition: Expression | undefined): boolean {
    if (condition !== undefined && isSurvival(condition))
      return condition.failures.every((name) => this.#context.verdict?.failures[name] === true);
    return condition !== undefined && this.#context.holds(condition.text, this.result.origin);
  }

  #detectAction({ text }: Expression, now: Micros): boolean {
    const wasActed = this.#actedHolds;
    this.#actedHolds = this.#context.holds(text, this.result.since);
    if (this.#actedHolds && !wasActed) {
      this.#change({ actedAt: now, origin: now, times: {}, speed: undefined });
      this.#enterStage(0, now);
    }
    return this.result.actedAt !== undefined;
  }

  #enterStage(stage: number, now: Micros): void {
    this.#stage = stage;
    this.#stageStartedAt = now;
    this.#heldSince = undefined;
  }

  /** Returns true if all stages have passed. The last one stays open while a requirement is broken. */
  #advanceStages({ acted, stages }: Goal, now: Micros, isBroken: boolean): boolean {
    const last = stages.findLastIndex(isTimed);
    // A goal of requirements alone keeps its values at the end.
    if (isBroken && last < 0 && acted === undefined) return true;
    for (let stage = stages[this.#stage]; stage !== undefined; stage = stages[this.#stage]) {
      if (stage.kind === 'let') this.#context.set(stage.name, this.#context.ask(stage.text, this.result.origin));
      else if (stage.kind === 'speed') this.#change({ speed: stage.speed });
      else {
        this.#heldSince = stage.kind === 'run' || this.#holds(stage) ? (this.#heldSince ?? now) : undefined;
        if (this.#heldSince === undefined) return false;
        const end = stage.kind === 'run' ? this.#stageStartedAt + stage.duration : this.#heldSince + stage.lasts;
        if (now < end) {
          this.due = end;
          return false;
        }
        if (isBroken && this.#stage === last) return true;
      }
      this.#enterStage(this.#stage + 1, now);
    }
    return true;
  }

  #finish(now: Micros): void {
    const facts = new Map<string, Guess | undefined>();
    const trueOptions = new Map<string, readonly number[]>();
    for (const prediction of this.#step.predictions.filter((one) => !needsProof(one))) {
      const { kind, name, options, isPlain, intended } = prediction;
      const holding = options.flatMap(({ condition }, i) =>
        (isPlain ? i === intended : this.#holds(condition)) ? [i] : [],
      );
      const fact = kind === 'choice' ? (holding.length === 1 ? holding[0] : undefined) : this.#measure(prediction);
      if (kind === 'choice') trueOptions.set(name, holding);
      facts.set(name, fact);
      this.#context.set(name, this.#valueOf(prediction, fact));
    }
    this.#change({
      doneAt: now,
      blocked: undefined,
      speed: undefined,
      trueOptions: Object.fromEntries(trueOptions),
      facts: { ...this.result.facts, ...Object.fromEntries(facts) },
    });
  }

  #measure({ kind, name, answer }: Prediction): Guess | undefined {
    if (kind === 'when') return new Map(Object.entries(this.result.times)).get(name);
    const value = this.#context.ask(answer?.text ?? '', this.result.origin);
    if (kind === 'which') return [...new Set(itemsOf(value))];
    return /^-?\d+(\.\d+)?$/.test(wordOf(value)) ? Number(wordOf(value)) : undefined;
  }

  #valueOf({ kind, options }: Prediction, fact: Guess | undefined): Value {
    if (typeof fact !== 'number') return fact ?? 'unknown';
    if (kind === 'choice') return this.#context.fill(options[fact]?.label ?? '');
    return kind === 'when' ? { micros: fact } : fact;
  }
}
