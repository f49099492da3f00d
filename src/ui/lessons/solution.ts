import { browserLinesOf } from '../../course/browser-lines.ts';
import type { Script } from '../../course/lesson.ts';
import { runScript, ScriptError, type Driver } from '../../course/script.ts';
import { allowanceOf } from '../../course/step-watch.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { BranchId } from '../../sim/session.ts';
import { actionsIn } from '../session/branches/actions.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { tell } from '../session/messages.ts';
import type { Page } from '../session/page.ts';
import type { JudgedRun } from './judged-run.ts';
import type { Pace } from './pace.ts';

/** Milliseconds before each input, so that the learner can follow. */
const READING_TIME = 700;

/** The times from which a script can start, the best one first. Undefined: the present. */
export type Starts = readonly (Micros | undefined)[];

/** Plays the scripts of one lesson. */
export class Scripts {
  readonly #page: Page;
  readonly #pace: Pace;
  readonly #shown: () => JudgedRun | undefined;
  /** The play that goes on, unless the learner has stopped it. */
  #wanted: object | undefined;
  /** The branch with the learner's own try. */
  #attempt: BranchId | undefined;
  #isRewinding = false;

  constructor(page: Page, pace: Pace, shown: () => JudgedRun | undefined) {
    [this.#page, this.#pace, this.#shown] = [page, pace, shown];
  }

  /** Tries the script of a step from each of the starts until it works. `isShown`: the page still shows its run. */
  async play(script: Script, starts: Starts, index: number): Promise<{ isShown: boolean; error: unknown }> {
    const play = (this.#wanted = {});
    const first = this.#shown();
    let [played, error]: [JudgedRun | undefined, unknown] = [first, undefined];
    for (const at of starts) {
      const rewinding = at === undefined || this.#rewind(at, played === first);
      const shown = (played = this.#shown());
      const isWanted = (): boolean => this.#shown() === shown && this.#wanted === play;
      if (!(await rewinding) || shown === undefined || !isWanted()) break;
      try {
        await this.#pace.handOver(shown.run);
        await catchUp(shown, index, isWanted);
        await showScript(shown, script, isWanted);
        return { isShown: this.#shown() === shown, error: undefined };
      } catch (caught) {
        if (!isWanted()) break;
        error = caught;
      }
    }
    return { isShown: this.#shown() === played, error: this.#wanted === play ? error : undefined };
  }

  stop(): void {
    this.#wanted = undefined;
  }

  /** The page shows another branch. A script ends then, unless it has started that branch. */
  survivesSwitch(): boolean {
    if (!this.#isRewinding) this.stop();
    return this.#isRewinding;
  }

  /** Only the learner's last try stays, because a run has few branches. */
  async #rewind(at: Micros, isOwnTry: boolean): Promise<boolean> {
    const branches = branchesOf(this.#page);
    const { shown } = branches.state.getState();
    if (isOwnTry && this.#attempt !== undefined && this.#attempt !== shown) branches.remove(this.#attempt);
    if (isOwnTry) this.#attempt = shown;
    const note = `Show me starts from an earlier state. Your attempt is kept as branch ${this.#attempt ?? shown}.`;
    this.#isRewinding = true;
    const starting = branches.start({ at, name: 'Show me' }, note);
    this.#isRewinding = false;
    if (!isOwnTry) branches.remove(shown);
    return (await starting) !== undefined;
  }
}

/** Runs a script where the learner sees it. The run is paused afterwards. */
async function showScript(judged: JudgedRun, script: Script, isWanted: () => boolean): Promise<void> {
  const { run, judge } = judged;
  run.playhead.backToNow();
  const { sessions, set } = run.view.getState();
  // A busy terminal, or a shell on another machine, would get the lines wrong.
  const session = sessions.find((one) => judged.isFree(one)) ?? Math.max(...sessions) + 1;
  set({ sessions: [...new Set([...sessions, session])], left: { kind: 'terminal', session } });
  set({ large: false, largeLeft: false });
  for (const command of script) if (command.kind === 'write') run.work.setDraftAside(command.path);
  const driver = await judged.drive(isWanted);
  const visible: Driver = {
    ...driver,
    async input(action) {
      await new Promise((resolve) => setTimeout(resolve, READING_TIME));
      await driver.input(action);
      if (action.kind === 'fault') tell(run, `fault ${action.command}`);
    },
  };
  await runScript(script, judge, visible, session);
}

/** Plays the solutions of the steps before this one at full speed. */
async function catchUp(judged: JudgedRun, index: number, isWanted: () => boolean): Promise<void> {
  const { run, judge } = judged;
  if (judge.results.length > index) return;
  await run.control.setSpeed(Infinity);
  const driver = await judged.drive(isWanted);
  for (const [i, { intro, task, reveal, solution, goal }] of judge.lesson.steps.slice(0, index).entries()) {
    await runScript(browserLinesOf([...intro, ...task]), judge, driver);
    if (goal === undefined) continue;
    await driver.runTo(driver.now() + SECOND);
    await runScript(solution, judge, driver);
    for (const end = driver.now() + allowanceOf(goal) + 2 * SECOND; judge.results[i]?.doneAt === undefined;) {
      if (driver.now() > end) throw new ScriptError(goal.line, 'the solution does not reach the goal');
      await driver.runTo(driver.now() + SECOND);
    }
    await runScript(browserLinesOf(reveal), judge, driver);
  }
  await run.control.setSpeed(1);
}

/** `hasFailed`: the solution has run in this step, and has not reached the goal. */
export function startsOf({ run, judge }: JudgedRun, index: number, hasFailed: boolean): Starts {
  const [first = 0, since = 0] = [judge.results[0]?.since, judge.results[index]?.since];
  const isTouched = actionsIn(run).some(({ at, isReadOnly }) => at >= since && !isReadOnly);
  if (hasFailed) return [first];
  return [...new Set([...(isTouched ? [] : [undefined]), since, first])];
}
