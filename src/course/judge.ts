import type { Guard } from '../observe/guard.ts';
import { parseClaim, parseQuery } from '../observe/queries/expression.ts';
import { Facts, isReadByFacts } from '../observe/queries/facts.ts';
import type { Query } from '../observe/queries/query.ts';
import { fillPlaceholders, itemsOf, placeholdersIn, textOf, wordOf, type Value } from '../observe/queries/value.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { DrillGoal, failuresOf, type DrillVerdict } from './drill-goal.ts';
import { startingVersion } from './kubernetes-version.ts';
import { sayOf } from './findings.ts';
import type { Caption, Expression, Lesson, Prediction, Step } from './lesson.ts';
import { roundValues } from './rounds.ts';
import { StepWatch, type StepContext, type GoalStatus, type StepResult } from './step-watch.ts';
import { findTarget, type LessonTarget } from './target.ts';
import { needsProof } from './verdict.ts';

export type { StepResult } from './step-watch.ts';

/** The end of the set-up. It is JSON. With it, a new judge finds the same results in a replay or a branch. */
export interface Start {
  readonly at: Micros;
  readonly values: Readonly<Record<string, Value>>;
}

/** The judge finds the same results without the other records. */
export const mattersToJudge = isReadByFacts;

/** Conditions that depend only on time have no event to trigger them, so they are polled. */
const POLL_INTERVAL = SECOND / 2;

/**
 * Tracks a lesson's progress through a run. Results depend only on the trace and on drills, so the page and the
 * checker agree at any speed. The judge moves through three states:
 *
 * - Setup: `results` is empty, and events only update `facts`. This lasts until `#start.at`.
 * - In a step: `#watch` is updated whenever the facts change or `#due` is reached. Finishing a step opens the next.
 * - Finished: every step has a result with `doneAt`, and `#watch` is undefined again.
 */
export class Judge implements StepContext {
  readonly lesson: Lesson;
  readonly facts: Facts;
  readonly values = new Map<string, Value>();
  /** The results of the steps that have begun. A step begins when the one before it ends. */
  results: readonly StepResult[] = [];
  /** The first error of each query that has failed, by its text. Such a condition counts as false. */
  readonly errors = new Map<string, string>();
  /** Grows with each change of `results` and `values`. */
  version = 0;
  /** Undefined: the open step has no goal `survive`. */
  drill: DrillGoal | undefined;
  /** By the hash of the drill's files. */
  readonly verdicts = new Map<number, DrillVerdict>();
  #start: Start | undefined;
  #watch: StepWatch | undefined;
  #due: Micros = Infinity;
  #evaluatedVersion = -1;
  /** The conditions and the queries by their texts. They contain the present values. */
  readonly #parsed = new Map<typeof parseQuery, Map<string, Query>>();
  readonly #proved = new Map<string, readonly string[]>();

  constructor(lesson: Lesson, seed: number, start?: Start, guard?: Guard) {
    this.facts = new Facts(guard);
    this.lesson = lesson;
    for (const { name, values } of lesson.vary) {
      const count = values.length;
      this.values.set(name, values[(((seed - lesson.seed) % count) + count) % count] ?? '');
    }
    for (const [name, value] of roundValues(lesson, seed)) this.values.set(name, value);
    if (start !== undefined) this.#scheduleStart(start);
  }

  /** The line that the open step waits for. */
  get awaited(): Expression | undefined {
    return this.#watch?.awaited;
  }

  /** The lines of the open step's goal. */
  get goalStatuses(): readonly GoalStatus[] {
    return this.#watch?.goalStatuses ?? [];
  }

  /** Undefined: the present objects have had no drill. */
  get verdict(): DrillVerdict | undefined {
    return this.drill && this.verdicts.size > 0 ? this.verdicts.get(this.drill.hash) : undefined;
  }

  provideDrill(verdict: DrillVerdict): void {
    this.verdicts.set(verdict.of, verdict);
    this.version++;
    if (this.drill !== undefined) this.#update(this.facts.now);
  }

  see(event: TraceEvent): void {
    if (event.at >= this.#due) this.reach(event.at);
    if (!mattersToJudge(event)) return;
    this.facts.see(event);
    if (this.facts.version !== this.#evaluatedVersion) this.#update(event.at);
  }

  /** Tells the judge that it has seen all records before this time. */
  reach(now: Micros): void {
    while (this.#due <= now) {
      const at = this.#due;
      this.facts.now = at;
      if (this.#start !== undefined && this.results.length === 0) {
        for (const [name, value] of Object.entries(this.#start.values)) this.set(name, value);
        this.#openNextStep(at);
      }
      this.#due = Infinity;
      this.#update(at);
    }
  }

  /** Ends the set-up and opens the first step. */
  begin(at: Micros): Start {
    const start = { at, values: Object.fromEntries(this.values) };
    this.#scheduleStart(start);
    this.reach(at);
    return start;
  }

  #scheduleStart(start: Start): void {
    this.#start = start;
    this.#due = start.at;
  }

  #update(now: Micros): void {
    this.#evaluatedVersion = this.facts.version;
    for (let watch = this.#watch; watch !== undefined; watch = this.#watch) {
      watch.update(now);
      this.#publish(watch.result);
      this.#due = Math.min(watch.due, now - (now % POLL_INTERVAL) + POLL_INTERVAL);
      if (watch.result.doneAt === undefined) return;
      this.#openNextStep(now);
    }
  }

  #publish(result: StepResult): void {
    if (this.results.at(-1) === result) return;
    this.results = [...this.results.slice(0, -1), result];
    this.version++;
  }

  #openNextStep(now: Micros): void {
    const step = this.lesson.steps[this.results.length];
    this.#watch = undefined;
    this.#due = Infinity;
    const failures = failuresOf(step?.goal);
    this.drill =
      failures.length > 0
        ? new DrillGoal(this.facts, this.command(this.lesson.drill), failures, startingVersion(this.lesson))
        : undefined;
    if (step === undefined) return;
    // The record that ended the last step must not count again.
    const since = now + 1;
    const before = this.results.at(-1)?.origin ?? since;
    for (const { name, text } of step.lets) this.set(name, this.ask(text, before));
    const asked = step.predictions.filter(({ kind }) => kind === 'which');
    const result: StepResult = {
      since,
      origin: step.solution.length === 0 ? before : since,
      isLate: false,
      trueOptions: {},
      times: {},
      among: Object.fromEntries(asked.map((one) => [one.name, this.#among(one, before)])),
      facts: this.#provedIn(step),
    };
    this.#watch = new StepWatch(step, this, result);
    this.results = [...this.results, result];
    this.version++;
  }

  #among(prediction: Prediction, since: Micros): readonly string[] {
    if (!needsProof(prediction)) return [...new Set(itemsOf(this.ask(prediction.among?.text ?? '', since)))];
    return this.lesson.setup.flatMap((one) => (one.kind === 'line' && one.isSuspect ? [this.command(one.text)] : []));
  }

  #provedIn({ predictions }: Step): StepResult['facts'] {
    return Object.fromEntries([...this.#proved].filter(([name]) => predictions.some((one) => one.name === name)));
  }

  /** Gives the fact of a prediction that needs a proof. */
  provide(name: string, needed: readonly string[]): void {
    this.#proved.set(name, needed);
    this.set(name, needed);
    const withProof = (result: StepResult, step: Step | undefined): StepResult =>
      step === undefined ? result : { ...result, facts: { ...result.facts, ...this.#provedIn(step) } };
    this.results = this.results.map((result, i) => withProof(result, this.lesson.steps[i]));
    if (this.#watch !== undefined) this.#watch.result = this.results.at(-1) ?? this.#watch.result;
  }

  set(name: string, value: Value): void {
    this.values.set(name, value);
    this.#parsed.clear();
    this.version++;
  }

  #valueOf(name: string, other: Judge | undefined): Value | undefined {
    return name.startsWith('other.') ? other?.values.get(name.slice('other.'.length)) : this.values.get(name);
  }

  /** `other`: the judge of a branch. The query then reads the branch. */
  #evaluate(parse: typeof parseQuery, text: string, since: Micros, other?: Judge): Value | undefined {
    const known = (other === undefined && this.#parsed.get(parse)) || new Map<string, Query>();
    if (other === undefined) this.#parsed.set(parse, known);
    // The condition of a `when` prediction may quote a value that a later stage keeps.
    if (!known.has(text) && placeholdersIn(text).some((name) => this.#valueOf(name, other) === undefined))
      return undefined;
    try {
      const query = known.get(text) ?? parse(text, (name) => this.#valueOf(name, other) ?? '');
      known.set(text, query);
      return query((other ?? this).facts, since);
    } catch (error) {
      if (!this.errors.has(text)) {
        this.errors.set(text, error instanceof Error ? error.message : String(error));
        this.version++;
      }
      return undefined;
    }
  }

  say(caption: Caption, since: Micros): string {
    return sayOf(this, caption, since);
  }

  holds(text: string, since: Micros, other?: Judge): boolean {
    return this.#evaluate(parseClaim, text, since, other) === true;
  }

  ask(text: string, since: Micros, other?: Judge): Value {
    return this.#evaluate(parseQuery, text, since, other) ?? '';
  }

  /** Fills the placeholders of a text. `other`: the judge of a branch. */
  readonly fill = (text: string, other?: Judge): string =>
    fillPlaceholders(text, (name) => textOf(this.#valueOf(name, other) ?? '…'));

  /** Fills the placeholders of a command or a file. */
  command(text: string): string {
    return fillPlaceholders(text, (name) => wordOf(this.values.get(name) ?? '', ' '));
  }

  target(words: string): LessonTarget | undefined {
    return findTarget(this.facts, this.command(words));
  }
}
