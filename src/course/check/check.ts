// Plays a lesson as a learner would, and reports where it does not keep its word. It runs in Node and in a worker.
import { createGuard } from '../../observe/guard.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { spanText, textOf } from '../../observe/queries/value.ts';
import { choiceOf } from '../../observe/series/choice.ts';
import { subjectsOf } from '../../observe/series/subjects.ts';
import { browserLinesOf } from '../browser-lines.ts';
import { goalsOf } from '../goals.ts';
import { ignoredSettings, isExperiment } from '../header.ts';
import type { Expression, Goal, Lesson, Mistake, Otherwise, Part, Script, Step } from '../lesson.ts';
import { loadLesson } from '../load-lesson.ts';
import type { CheckOptions, Report } from '../report.ts';
import { HEAL_ALL, preparationOf } from '../rounds.ts';
import { runScript, ScriptError } from '../script.ts';
import { allowanceOf } from '../step-watch.ts';
import { neededClaim } from '../verdict.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { checkExperiment } from './check-experiment.ts';
import { checkPrediction } from './check-predictions.ts';
import { awaitsDrill, drillNow } from './drill-now.ts';
import { Explainer } from './explainer.ts';
import { LessonRun, withChoices, type Mark } from './lesson-run.ts';
import { neededSuspects } from './needed.ts';
import { narrate, stateOf } from './narrate.ts';

/** The time that the learner reads before each action, for one seed after another. */
const READING_TIMES: readonly Micros[] = [20 * SECOND, 61 * SECOND, SECOND];
/** A cheat gets at least this long to show its effect. */
const MIN_CHEAT = 30 * SECOND;
export const MAX_SEEDS = 20;

export interface Options extends CheckOptions {
  /** Hears the commands with their output, the notices, and the texts with their values. */
  readonly listener?: (text: string) => void;
  /** Leaves out cheats, alternative solutions and wrong answers, each of which needs another run. */
  readonly mainOnly?: boolean;
}

export async function checkLesson(
  text: string,
  options: Options = {},
  onProgress?: (doing: string) => void,
): Promise<Report> {
  if (isExperiment(text)) return checkExperiment(text, options, onProgress);
  const { seeds = 1, listener, mainOnly = false } = options;
  const { lesson, mistakes: parseErrors } = await loadLesson(text);
  if (lesson === undefined) return { mistakes: parseErrors, measured: [] };
  const mistakes: Mistake[] = [];
  const measured: string[] = [];
  for (let i = 0; i < Math.min(seeds, MAX_SEEDS) && mistakes.length === 0; i++) {
    const seed = lesson.seed + i;
    const check = new Check(
      await withChoices(lesson),
      text,
      seed,
      READING_TIMES[i % READING_TIMES.length] ?? 0,
      listener,
    );
    await check.play((doing) => onProgress?.(`Seed ${seed}: ${doing}`), mainOnly);
    measured.push(...check.measured.map((line) => `seed ${seed}: ${line}`));
    mistakes.push(
      ...check.mistakes.map((one) => (i === 0 ? one : { ...one, message: `seed ${seed}: ${one.message}` })),
    );
  }
  return { mistakes: [...ignoredSettings(text), ...mistakes], measured };
}

const drillFailureReason = ({ judge: { verdict } }: LessonRun): string | undefined =>
  verdict?.obstacle ?? Object.values(verdict?.failures ?? {}).find((one) => one !== true);

const partsOf = ({ steps }: Lesson): Part[] =>
  steps.flatMap(({ intro, task, reveal }) => [...intro, ...task, ...reveal]);

/** One lesson with one seed. A ScriptError ends it. */
class Check {
  readonly mistakes: Mistake[] = [];
  readonly measured: string[] = [];
  readonly #lesson: Lesson;
  readonly #lines: readonly string[];
  readonly #seed: number;
  readonly #readingTime: Micros;
  readonly #listener: Options['listener'];
  readonly #guard = createGuard((text, error) => this.#fail(1, `${text} ${String(error)}`));
  readonly #invariants = new InvariantChecks(this.#guard);
  readonly #explainer: Explainer | undefined;
  readonly #run: LessonRun;
  readonly #reported = new Set<string>();

  constructor(lesson: Lesson, text: string, seed: number, readingTime: Micros, listener: Options['listener']) {
    this.#lines = text.split('\n');
    this.#lesson = lesson;
    this.#seed = seed;
    this.#readingTime = readingTime;
    this.#listener = listener;
    const isExplained = partsOf(lesson).some((part) => part.kind === 'why' || (part.kind === 'show' && part.charts));
    this.#explainer = isExplained ? new Explainer() : undefined;
    const see = (event: TraceEvent): void => {
      this.#guard('Invariant checking', () => this.#invariants.seeOne(event));
      this.#guard('The history', () => this.#explainer?.see(event));
      this.#narrate(this.#run, event);
    };
    this.#run = new LessonRun(lesson, seed, see, undefined, this.#guard);
  }

  async play(onProgress: (doing: string) => void, mainOnly: boolean): Promise<void> {
    try {
      onProgress('setup');
      await this.#run.prepare();
      this.measured.push(`setup ends after ${spanText(this.#run.now())}`);
      await this.#prove();
      this.#checkInvariants(1);
      for (const [index, step] of this.#lesson.steps.entries()) {
        onProgress(`step ${index + 1} of ${this.#lesson.steps.length}`);
        await this.#step(step, index, mainOnly);
      }
      await this.#checkCharts();
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      this.#fail(error.line, error.message);
    }
    this.#checkErrors(this.#run);
    const { values } = this.#run.judge;
    this.measured.push(...[...values].map(([name, value]) => `${name} = ${textOf(value).slice(0, 200)}`));
  }

  #fail(line: number, message: string): void {
    this.mistakes.push({ line, message });
  }

  #narrate(run: LessonRun | undefined, event: TraceEvent): void {
    if (this.#listener !== undefined && run !== undefined) narrate(run.judge.facts, event, this.#listener);
  }

  async #prove(): Promise<void> {
    const { judge } = this.#run;
    for (const prediction of this.#lesson.steps.flatMap(({ predictions }) => predictions)) {
      const claim = neededClaim(prediction);
      if (claim !== undefined && !judge.holds(claim, 0))
        throw new ScriptError(prediction.line, `"${claim}" is false after setup`);
    }
    const found = await neededSuspects(this.#lesson, this.#seed);
    for (const [name, needed] of Object.entries(found)) judge.provide(name, needed);
  }

  async #step(step: Step, index: number, mainOnly: boolean): Promise<void> {
    const run = this.#run;
    const { goal, solution, otherwise } = step;
    this.#listener?.(`== step ${index + 1} ${step.title}`);
    this.#checkParts([...step.intro, ...step.task], 0);
    await runScript(browserLinesOf([...step.intro, ...step.task]), run.judge, run);
    if (goal === undefined) return;
    if (solution.length > 0) await this.#read(goal, index);
    if (step.round !== undefined)
      await runScript([HEAL_ALL, ...preparationOf(this.#lesson, this.#seed, step)], run.judge, run);
    for (const { mark, words, note } of goalsOf(run.judge)) this.#listener?.(`goal (${mark}): ${words} ${note}`);
    const mark = run.mark();
    await this.#solve(run, solution, goal, index);
    const { results } = run.judge;
    const result = results[index];
    if (result === undefined) return;
    this.measured.push(`step ${index + 1} ends after ${spanText((result.doneAt ?? 0) - result.origin)}`);
    for (const one of step.predictions) this.mistakes.push(...checkPrediction(run.judge, step, one, result));
    this.#checkExpects(step.expects, result.origin);
    this.#checkParts(step.reveal, mark.at);
    await runScript(browserLinesOf(step.reveal), run.judge, run);
    this.#checkInvariants(goal.line);
    if (mainOnly) return;
    for (const cheat of step.cheats) await this.#cheat(cheat, goal, index, mark);
    if (otherwise !== undefined) await this.#otherwise(otherwise, goal, index, mark);
  }

  /** The learner reads while the cluster runs. */
  async #read(goal: Goal, index: number): Promise<void> {
    await this.#run.runTo(this.#run.now() + this.#readingTime);
    if (this.#run.judge.results.length === index + 1 && awaitsDrill(this.#run.judge)) await drillNow(this.#run.judge);
    const { actedAt, doneAt } = this.#run.judge.results[index] ?? {};
    if (actedAt !== undefined)
      throw new ScriptError(goal.acted?.line ?? goal.line, '"acted" is true before the learner acts');
    if (doneAt !== undefined) throw new ScriptError(goal.line, '"until" is true before the learner acts');
  }

  async #solve(run: LessonRun, script: Script, goal: Goal, index: number): Promise<void> {
    await runScript(script, run.judge, run);
    // The learner's action may show a moment after the last command.
    const isDone = await run.finishStep(index, run.now() + allowanceOf(goal) + 2 * SECOND);
    const result = run.judge.results[index];
    if (isDone && result?.isLate === false) return;
    if (isDone) throw new ScriptError(goal.line, `the goal takes longer than ${spanText(allowanceOf(goal))}`);
    const { line = goal.line, text = '' } = run.judge.awaited ?? {};
    if (awaitsDrill(run.judge)) throw new ScriptError(line, `the solution fails the drill: ${drillFailureReason(run)}`);
    const state = stateOf(run.judge, text, result?.origin ?? 0);
    const where = run === this.#run ? '' : ' in the branch';
    throw new ScriptError(line, `"${run.judge.command(text)}" did not become true in time${where}${state}`);
  }

  async #branch(mark: Mark, title: string): Promise<LessonRun> {
    let run: LessonRun | undefined = undefined;
    this.#listener?.(`-- ${title}`);
    run = await this.#run.branch(mark, (event) => this.#narrate(run, event));
    return run;
  }

  async #cheat(script: Script, goal: Goal, index: number, mark: Mark): Promise<void> {
    const line = script[0]?.line ?? goal.line;
    const run = await this.#branch(mark, `the cheat on line ${line}`);
    await runScript(script, run.judge, run);
    const isDone = await run.finishStep(index, run.now() + Math.max(MIN_CHEAT, allowanceOf(goal)));
    this.#checkErrors(run);
    if (isDone) return this.#fail(line, 'this cheat reaches the goal. Add a "require" to "until"');
    const goalNote = () => goalsOf(run.judge).find(({ mark, note }) => mark !== 'met' && note)?.note;
    const reason = drillFailureReason(run) ?? run.judge.results[index]?.blocked ?? goalNote() ?? 'no message';
    this.measured.push(`the cheat on line ${line} fails: ${reason}`);
  }

  async #otherwise(
    { label, script, reveal, expects }: Otherwise,
    goal: Goal,
    index: number,
    mark: Mark,
  ): Promise<void> {
    const run = await this.#branch(mark, label);
    await this.#solve(run, script, goal, index);
    this.#checkExpects(expects, run.judge.results[index]?.origin ?? 0, run);
    for (const part of reveal)
      if (part.kind === 'text') this.#listener?.(this.#run.judge.fill(part.markdown, run.judge));
    for (const [name, value] of run.judge.values)
      if (textOf(value) !== textOf(this.#run.judge.values.get(name) ?? ''))
        this.measured.push(`other.${name} = ${textOf(value)}`);
  }

  #checkExpects(expects: readonly Expression[], since: Micros, branch?: LessonRun): void {
    const { judge } = this.#run;
    for (const { line, text } of expects)
      if (!judge.holds(text, since, branch?.judge))
        this.#fail(line, `"${text}" is false when the goal is reached${stateOf(judge, text, since, branch?.judge)}`);
  }

  /** `actedAt`: the time of the solution's first command. */
  #checkParts(parts: readonly Part[], actedAt: Micros): void {
    const { judge, cluster } = this.#run;
    for (const part of parts) {
      if (part.kind === 'text') this.#listener?.(judge.fill(part.markdown));
      if (part.kind === 'show') {
        const believer = part.belief === 'on' || part.belief === 'off' ? undefined : part.belief;
        for (const words of [part.select, believer])
          if (words !== undefined && judge.target(words) === undefined)
            this.#fail(part.line, `"${judge.command(words)}" matches nothing on the map at this point`);
      }
      if (part.kind !== 'why' || this.#explainer === undefined) continue;
      const times = { epoch: cluster.kernel.world.epoch, startedAt: judge.results[0]?.since ?? 0, actedAt };
      const { says, problem } = this.#explainer.check(judge.command(part.target), part.from, times);
      if (problem === undefined) this.measured.push(`why ${part.target}: ${says}`);
      else this.#fail(part.line, problem);
    }
  }

  /** It looks at the end of the lesson, because a step may open the charts of a subject that the learner then creates. */
  async #checkCharts(): Promise<void> {
    if (this.#explainer === undefined) return;
    // The charts know only whole seconds.
    await this.#run.runTo(this.#run.now() + 2 * SECOND);
    const known = subjectsOf(this.#explainer.series);
    for (const part of partsOf(this.#lesson)) {
      if (part.kind !== 'show' || part.charts === undefined || part.charts === 'off') continue;
      const { subject } = choiceOf(this.#run.judge.command(part.charts));
      if (subject !== undefined && !known.includes(subject))
        this.#fail(part.line, `"${subject}" has no metrics in this run. Available: ${known.join(', ')}`);
    }
  }

  #checkErrors({ judge }: LessonRun): void {
    for (const [text, message] of judge.errors) {
      const line = this.#lines.findIndex((one) => one.includes(text)) + 1 || 1;
      if (!this.#reported.has(text)) this.#fail(line, `"${text}" fails with an error: ${message}`);
      this.#reported.add(text);
    }
  }

  #checkInvariants(line: number): void {
    for (const [name, { text }] of this.#invariants.broken) {
      if (!this.#reported.has(name)) this.#fail(line, `the invariant "${name}" was violated: ${text}`);
      this.#reported.add(name);
    }
  }
}
