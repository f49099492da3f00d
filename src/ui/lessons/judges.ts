import type { DrillVerdict } from '../../course/drill-goal.ts';
import { Judge, type Start } from '../../course/judge.ts';
import { isTestedChange } from '../../recording/format.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { branchesOf } from '../session/branches/branches.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { JudgedRun, type RunEvents } from './judged-run.ts';
import { disownSetUp, type Opening } from './lesson-run.ts';

const MAX_VERDICTS = 20;

/** Gives the run of a lesson, and each of its branches, a judge. */
export class Judges {
  /** The end of the set-up. Undefined: it has not ended. */
  start: Start | undefined;
  verdicts: readonly DrillVerdict[] = [];
  readonly #opening: Opening;
  readonly #events: RunEvents;
  readonly #byRun = new Map<Run, JudgedRun>();
  readonly #unsubscribe: () => void;
  #provided: Readonly<Record<string, readonly string[]>> = {};

  constructor(page: Page, opening: Opening, start: Start | undefined, events: RunEvents) {
    this.start = start;
    this.#opening = opening;
    this.#events = events;
    const { opened } = page.state.getState();
    this.#unsubscribe = branchesOf(page).state.subscribe(({ list }) => {
      for (const [run, judged] of this.#byRun) {
        if (list.some((branch) => branch.run === run)) continue;
        judged.stop();
        this.#byRun.delete(run);
      }
      for (const { run, from } of list) {
        if (run === undefined || this.#byRun.has(run) || page.state.getState().opened !== opened) continue;
        // A change that Why? has tested rewrites the lesson's setup, so it is a demonstration and not a solution.
        if (run.work.recording()?.inputs.some(isTestedChange)) continue;
        // A new branch starts with its parent's model of this time, and gets the records from then on.
        const { now } = run.trace.getState().live.status;
        const earlier = now === 0 ? [] : this.of(list.find(({ id }) => id === from?.branch)?.run)?.eventsBefore(now);
        const { arriving } = run.state.getState();
        if (earlier === undefined || arriving === undefined) continue;
        this.add(run, earlier).judge.reach(now);
        // A branch that was stored with the place replays the setup too.
        const { start } = this;
        if (now === 0 && start !== undefined) void arriving.done.then(() => disownSetUp(run, start.at));
      }
    });
  }

  /** Undefined: the lesson cannot follow this run. */
  of(run: Run | undefined): JudgedRun | undefined {
    return run && this.#byRun.get(run);
  }

  add(run: Run, earlier?: readonly TraceEvent[]): JudgedRun {
    const { lesson, seed } = this.#opening;
    const { guard } = run.trace.getState().live.model;
    const judge = new Judge(lesson, seed, this.start, guard);
    for (const verdict of this.verdicts) judge.provideDrill(verdict);
    const judged = new JudgedRun(run, judge, this.#events, earlier);
    this.#byRun.set(run, judged);
    this.provide(this.#provided);
    return judged;
  }

  /** Facts that only further runs can find, by the names of their predictions. */
  provide(facts: Readonly<Record<string, readonly string[]>>): void {
    this.#provided = facts;
    for (const { judge } of this.#byRun.values())
      for (const [name, names] of Object.entries(facts)) judge.provide(name, names);
  }

  provideDrill(verdict: DrillVerdict): void {
    this.verdicts = [...this.verdicts, verdict].slice(-MAX_VERDICTS);
    for (const { judge } of this.#byRun.values()) judge.provideDrill(verdict);
  }

  stop(): void {
    this.#unsubscribe();
    for (const judged of this.#byRun.values()) judged.stop();
  }
}
