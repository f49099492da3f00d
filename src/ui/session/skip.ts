import { kubeadmWaitOf } from '../../observe/model/world.ts';
import type { Notice } from '../../observe/notices/notice.ts';
import { MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { Session } from '../../sim/session.ts';
import type { RunStores } from './run-state.ts';
import type { TraceStore } from '../stores/trace-store.ts';
import { messageOf, tell } from './messages.ts';

/** One skip passes at most this time. */
export const MAX_SKIP: Micros = 10 * MINUTE;
/** The run goes in steps and waits for the page, so it stops at most three steps after the notice. */
const STEP: Micros = SECOND;

/** The first notice after a moment. While the page waits for a known time (`until`), usual work does not count. */
export function nextNotice(trace: TraceStore, after: Micros, until: Micros | undefined): Notice | undefined {
  const { items } = trace.getState().live.model.history.notices;
  return items
    .slice(items.findLastIndex(({ at }) => at <= after) + 1)
    .find(({ at, severity }) => until === undefined || (severity !== 'chat' && at <= until));
}

/** Runs the present at full speed to the next notice, the end of kubeadm's wait, or a given time. Then the run goes on as before. */
export interface Skip {
  /** Resolves at the end. False: it could not start, or somebody has stopped it. `isDone` is checked after each step. */
  start(until: Micros | undefined, isDone?: () => boolean): Promise<boolean>;
  /** Resolves when the run has its old speed again. `pause`: it stays paused. */
  stop(pause?: boolean): Promise<void>;
}

interface Active {
  wish?: 'stop' | 'pause';
  done?: Promise<void>;
}

export function createSkip(run: RunStores): Skip {
  let active: Active | undefined;
  const skip = async (
    session: Session,
    until: Micros | undefined,
    own: Active,
    isDone: () => boolean,
  ): Promise<void> => {
    const { now: from, running, speed } = await session.status();
    const end = Math.min(until ?? Infinity, from + MAX_SKIP);
    const waitingHost = (): string | undefined => kubeadmWaitOf(run.trace.getState().live.model.world)?.host;
    const awaited = waitingHost();
    let hasEnded = false;
    const isOver = (): boolean =>
      hasEnded ||
      own.wish !== undefined ||
      (awaited !== undefined && waitingHost() !== awaited) ||
      nextNotice(run.trace, from, until) !== undefined;
    await session.setSpeed(Infinity);
    // The next step is always ordered before the last one ends, so the run never looks paused.
    let last = Promise.resolve();
    for (let at = from; at < end && !isOver(); at += STEP) {
      const step = session.runUntil(Math.min(end, at + STEP));
      await last;
      last = step;
      while (!isOver() && !hasSeen(run.trace, at - STEP)) await new Promise((resolve) => setTimeout(resolve, 4));
      hasEnded = isDone();
    }
    await last;
    await session.setSpeed(speed);
    await (running && own.wish !== 'pause' ? session.resume() : session.pause());
    if (end === from + MAX_SKIP && !isOver())
      tell(run, `Nothing new has happened in ${MAX_SKIP / MINUTE} minutes.`, false);
  };
  return {
    async start(until, isDone = () => false) {
      const { session, replaying } = run.state.getState();
      if (session === undefined || replaying || active !== undefined) return false;
      const own: Active = {};
      active = own;
      run.state.setState({ skipping: true });
      own.done = skip(session, until, own, isDone)
        .catch((error: unknown) => tell(run, messageOf(error), true))
        .finally(() => {
          active = undefined;
          run.state.setState({ skipping: false });
        });
      await own.done;
      return own.wish === undefined;
    },
    async stop(pause = false) {
      if (active === undefined) return;
      active.wish = pause ? 'pause' : 'stop';
      await active.done;
    },
  };
}

function hasSeen(trace: TraceStore, at: Micros): boolean {
  const { model, status } = trace.getState().live;
  return Math.max(model.world.now, status.now) >= at || status.error !== undefined;
}
