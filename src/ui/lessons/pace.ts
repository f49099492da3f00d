// A lesson pauses its run while a question is open, and skips long waits.
import { goalsOf } from '../../course/goals.ts';
import type { Step } from '../../course/lesson.ts';
import { allowanceOf } from '../../course/step-watch.ts';
import { MINUTE, type Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import { reportUnexpected } from '../session/problems.ts';
import type { Run } from '../session/run.ts';
import { MAX_SKIP, nextNotice } from '../session/skip.ts';
import { useGuide } from '../stores/guide.ts';
import type { RunState } from '../session/run-state.ts';
import type { JudgedRun } from './judged-run.ts';

/** Milliseconds for which a held run goes on after an action. */
const AFTER_ACTION = 1_500;
/** A command such as `kubectl get -w` never ends. It gets this many further turns. */
const MAX_TURNS = 10;

export class Pace {
  #queue: Promise<unknown> = Promise.resolve();
  #timer: number | undefined;
  #isHolding = false;

  /** Pauses or resumes the run. `speed`: its new speed. */
  set(judged: JudgedRun, isHolding: boolean, speed?: number): void {
    const { run } = judged;
    const waits = isHolding && judged.isBusy();
    this.release();
    this.#isHolding = isHolding;
    useGuide.setState({ isHolding });
    this.#order(run, async (session) => {
      await run.playhead.stopSkip();
      if (speed !== undefined) await session.setSpeed(speed);
      await (isHolding && !waits ? session.pause() : session.resume());
    });
    if (waits) this.#pauseAfterCommand(judged, MAX_TURNS);
  }

  setSpeed(run: Run, speed: number): void {
    this.#order(run, async (session) => {
      await run.playhead.stopSkip();
      await session.setSpeed(speed);
    });
  }

  /** Forgets the orders for a run that the page no longer shows. */
  reset(): void {
    this.release();
    this.#queue = Promise.resolve();
  }

  /** Leaves the run as it is. */
  release(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isHolding = false;
    useGuide.setState({ isHolding: false });
  }

  /** Gives the run to a script. Resolves when it has followed all earlier orders. */
  async handOver(run: Run): Promise<void> {
    this.release();
    this.#order(run, () => run.playhead.stopSkip());
    await this.#queue;
  }

  /** A held run goes on until the learner's command has ended, so that learners can look around before they guess. `resumes`: a run that the learner has paused goes on, too. */
  allowAction(judged: JudgedRun, resumes: boolean): void {
    const { run } = judged;
    const { arriving, replaying } = run.state.getState();
    if (resumes && !this.#isHolding && arriving === undefined && !replaying)
      this.#order(run, (session) => session.resume());
    const runsByHand = this.#timer === undefined && run.trace.getState().live.status.running;
    if (!this.#isHolding || runsByHand) return;
    if (this.#timer === undefined) this.#order(run, (session) => session.resume());
    this.#pauseAfterCommand(judged, MAX_TURNS);
  }

  #pauseAfterCommand(judged: JudgedRun, turns: number): void {
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => {
      if (judged.isBusy() && turns > 0) return this.#pauseAfterCommand(judged, turns - 1);
      this.#timer = undefined;
      // The terminal then says why its command stands still.
      useGuide.setState({ isHolding: !judged.isBusy() });
      this.#order(judged.run, (session) => session.pause());
    }, AFTER_ACTION);
  }

  #order(run: Run, action: (session: Session) => Promise<unknown>): void {
    this.#queue = this.#queue
      .then(async () => {
        await stateIs(run, ({ arriving }) => arriving === undefined);
        const { session } = run.state.getState();
        return session && action(session);
      })
      .catch(reportUnexpected);
  }
}

function stateIs({ state }: Run, holds: (state: RunState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (holds(state.getState())) return resolve();
    const stop = state.subscribe((now) => {
      if (!holds(now)) return;
      stop();
      resolve();
    });
  });
}

/** A step that takes longer than its solution may take is waiting for the learner, so skipping further wouldn't help. */
export function skipLimitOf({ goal, solution }: Step): Micros {
  if (goal === undefined) return MAX_SKIP;
  const waits = solution.filter((command) => command.kind === 'wait' || command.kind === 'run');
  return Math.min(MAX_SKIP, Math.max(MINUTE, allowanceOf({ ...goal, stages: [...waits, ...goal.stages] })));
}

/** The page's skip stops at each notice. This one goes on while `isWanted`, unless the user stops it. */
export async function skipWait(run: Run, isWanted: () => boolean, limit = MAX_SKIP): Promise<void> {
  const now = (): number => run.trace.getState().live.status.now;
  const end = now() + limit;
  run.playhead.backToNow();
  for (let from = now(); isWanted() && from < end; from = now()) {
    if (!(await run.playhead.skip(end))) return;
    if (now() === from || nextNotice(run.trace, from, end) === undefined) return;
  }
}

/** A ladder usually waits for the learner rather than for time, so this stops when a goal changes, or else after a minute. */
export async function skipToNextGoal({ run, judge }: JudgedRun): Promise<void> {
  const marks = (): string => String(goalsOf(judge).map(({ mark }) => mark));
  const before = marks();
  const stop = run.trace.subscribe(() => marks() !== before && void run.playhead.stopSkip());
  await skipWait(run, () => marks() === before, MINUTE).finally(stop);
}
