import type { Micros } from '../../sim/env.ts';
import type { SessionStatus, Speed } from '../../sim/session.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import { oldest } from '../stores/journal.ts';
import { foldPicture, neighbour, pictureAt, recordsBetween, withRecordOf } from '../stores/past.ts';
import type { RunStores } from './run-state.ts';
import { isPast, type TraceStore } from '../stores/trace-store.ts';
import type { Control } from './control.ts';
import { AFTER_REPLAY, tell } from './messages.ts';
import { browser, createPump } from './pump.ts';
import { createSkip, nextNotice } from './skip.ts';

/**
 * The past is a recorded broadcast. Looking at it, replaying it and stepping through it never touch the cluster, which goes
 * on (or stays paused) meanwhile. At the end of the record the page shows the present again.
 *
 * The buttons of the bar move the cluster in the present, and the playhead in the past.
 */
export interface Playhead {
  /** Shows the cluster as it was at a moment, and stands there. */
  lookAt(at: Micros): void;
  backToNow(): void;
  /** Run or pause. */
  toggle(): void;
  /** To the next thing that happened: a message, or a change of the cluster. */
  step(): void;
  stepBack(): void;
  setSpeed(speed: Speed): void;
  /** To the next notice, or to a time if no notice comes before it. Resolves to false if it does not get there. `isDone` ends a skip of the present early. */
  skip(until: Micros | undefined, isDone?: () => boolean): Promise<boolean>;
  stopSkip(pause?: boolean): Promise<void>;
}

/** The speed `max` of a replay: virtual seconds per second. */
const FASTEST = 1_000;

/** The direct consequences of a notice have happened by then. */
const AFTER_NOTICE: Micros = 1_000_000;

interface Replay {
  speed: Speed;
  stop(): void;
}

export function createPlayhead(run: RunStores, control: Control): Playhead {
  const { trace } = run;
  const skip = createSkip(run);
  let replay: Replay | undefined;
  const stopReplay = (): void => {
    replay?.stop();
    replay = undefined;
  };
  const backToNow = (): void => {
    stopReplay();
    if (isPast(trace.getState())) trace.getState().show(undefined);
  };
  const lookAt = (at: Micros): void => {
    if (run.state.getState().isRestoring) return tell(run, AFTER_REPLAY);
    const { live, status, show } = trace.getState();
    stopReplay();
    const first = oldest(live.model.journal);
    const moment = Math.max(first, Math.round(at));
    if (first > 0 && at < first) tell(run, `To save memory, history before ${duration(first)} was discarded.`);
    if (moment >= live.status.now) return backToNow();
    const { speed } = status;
    const model = pictureAt(live.model, moment, speed);
    show({ model, status: { ...live.status, now: moment, speed, running: false, behind: false, eventsPerSecond: 0 } });
  };
  return {
    lookAt,
    backToNow,
    toggle() {
      const { status } = trace.getState();
      if (!isPast(trace.getState())) void (run.state.getState().skipping ? skip.stop(true) : control.toggle());
      else if (status.running) lookAt(status.now);
      else replay = startReplay(trace, backToNow);
    },
    step() {
      const { live, status } = trace.getState();
      if (isPast(trace.getState())) lookAt(neighbour(live.model, status.now, 1) ?? Infinity);
      else void skip.stop(true).then(() => control.step());
    },
    stepBack() {
      const { live, status } = trace.getState();
      lookAt(neighbour(live.model, status.now, -1) ?? 0);
    },
    setSpeed(speed) {
      const { model, status, show } = trace.getState();
      if (!isPast(trace.getState())) void skip.stop().then(() => control.setSpeed(speed));
      else if (replay !== undefined) replay.speed = speed;
      else show({ model, status: { ...status, speed } });
    },
    async skip(until, isDone) {
      const { now, running } = trace.getState().status;
      if (!isPast(trace.getState())) return skip.start(until, isDone);
      lookAt((nextNotice(trace, now, until)?.at ?? until ?? Infinity) + AFTER_NOTICE);
      if (running && isPast(trace.getState())) replay = startReplay(trace, backToNow);
      return true;
    },
    stopSkip: (pause) => skip.stop(pause),
  };
}

/** Feeds the record to the picture as the run feeds its trace to the page: by the clock, and through a pump. */
function startReplay(trace: TraceStore, ended: () => void): Replay {
  const { model: picture, status: start } = trace.getState();
  const isShown = (): boolean => trace.getState().model.world === picture.world;
  const redraw = (touched: ReadonlySet<Slice> = new Set(), status: SessionStatus): void => {
    if (!isShown()) return;
    const { live, model, show } = trace.getState();
    picture.world.now = status.now;
    show({ model: touched.size > 0 ? withRecordOf(picture, live.model, status.now) : model, status }, touched);
  };
  const { guard } = trace.getState().live.model;
  const pump = createPump(
    picture,
    (event) => guard('The history view', () => foldPicture(picture, event)),
    redraw,
    browser,
  );
  let sent = start.now;
  let before = browser.wall();
  const run = (): void => {
    if (!isShown()) return playing.stop();
    const { live } = trace.getState();
    const wall = browser.wall();
    const until = Math.round(sent + (wall - before) * 1_000 * Math.min(playing.speed, FASTEST));
    if (until >= live.status.now) return ended();
    pump.take(recordsBetween(live.model, sent, until), { ...start, now: until, speed: playing.speed, running: true });
    sent = until;
    before = wall;
    frame = requestAnimationFrame(run);
  };
  let frame = requestAnimationFrame(run);
  const playing: Replay = {
    speed: start.speed,
    stop() {
      cancelAnimationFrame(frame);
      pump.stop();
    },
  };
  return playing;
}
