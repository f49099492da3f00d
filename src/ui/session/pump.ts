import type { SessionStatus } from '../../sim/session.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { passTime } from '../stores/flights.ts';
import type { Slice } from '../../observe/model/fold-world.ts';
import type { Picture } from '../stores/trace-store.ts';

/** Milliseconds of processing without a break. The rest of a large batch waits, so that the page stays responsive. */
const BUDGET = 9;
/** Above this number of waiting records, processing gets more time. */
const BEHIND = 60_000;
const CHUNK = 64;
/** Milliseconds between two parts of a large batch: for frames, for clicks, and for the cluster. */
export const BREAK = 8;
/** Milliseconds between two updates of the panels. Packets move more often. */
export const REDRAW = 95;
/** While the hub or the page works as fast as it can, everything waits for the panels, and the cluster gets the saved time. */
const HURRIED_REDRAW = 145;
const SLOWEST_REDRAW = 250;
const SLOWEST_HURRIED_REDRAW = 500;
const UNSEEN_REDRAW = 1_000;
/** Drawing takes at most one part in so many of the time. */
const SHARE = 8;

export interface Pump {
  take(batch: readonly TraceEvent[], status: SessionStatus): void;
  /** Resolves when no record waits. */
  drained(): Promise<void>;
  stop(): void;
}

/** The browser as the pump sees it. Tests have their own. */
export interface Surroundings {
  readonly wall: () => number;
  readonly after: (milliseconds: number, run: () => void) => number;
  readonly cancel: (id: number) => void;
  /** Tells after the next frame how many milliseconds the browser took for its layout and paint. */
  readonly drawn: (tell: (milliseconds: number) => void) => void;
  /** The page is hidden, and its timers are slow. */
  readonly hidden: () => boolean;
}

export const browser: Surroundings = {
  wall: () => performance.now(),
  after: (milliseconds, run) => window.setTimeout(run, milliseconds),
  cancel: (id) => clearTimeout(id),
  drawn: (tell) =>
    requestAnimationFrame(() => {
      const started = performance.now();
      window.setTimeout(() => tell(performance.now() - started));
    }),
  hidden: () => document.hidden,
};

/**
 * Processes records as they arrive, long batches in parts, and reports the changes. The browser draws once for each report. Without
 * `touched`, only packets have moved. While `isReplay` holds at full speed, it only reports as often as for a hidden page.
 */
export function createPump(
  picture: Pick<Picture, 'world' | 'flights'>,
  fold: (event: TraceEvent) => Slice | undefined,
  folded: (touched: ReadonlySet<Slice> | undefined, status: SessionStatus) => void,
  { wall, after, cancel, drawn, hidden }: Surroundings,
  isReplay = (): boolean => false,
): Pump {
  let queue: (readonly TraceEvent[])[] = [];
  let offset = 0;
  let waiting = 0;
  let status: SessionStatus | undefined;
  let scheduled: number | undefined;
  let touched = new Set<Slice>();
  let nextDraw = -Infinity;
  /** Drawing gets a task of its own, because processing took long. */
  let postponed = false;
  const onDrained: (() => void)[] = [];
  const tellDrained = (): void => onDrained.splice(0).forEach((resolve) => resolve());

  const run = (): void => {
    scheduled = undefined;
    const started = wall();
    const unseen = hidden();
    const budget = unseen ? Infinity : waiting > BEHIND ? BUDGET * 2.5 : BUDGET;
    const { flights, world } = picture;
    const { running = false, speed = 1, behind = false } = status ?? {};
    flights.clock = {
      shown: passTime(flights, started, running),
      virtual: queue[0]?.[offset]?.at ?? world.now,
      speed,
    };
    if (!postponed) while (queue.length > 0 && wall() - started < budget) foldChunk();
    const ended = wall();
    // Scripts drive a run at full speed in many short steps, so a pause at that speed counts too.
    const isHurried = speed === Infinity || (running ? behind && speed === 1 : queue.length > 0);
    // The panels show at once where a run stands still.
    const isRare = isHurried && isReplay();
    const due = ended >= nextDraw || (!running && (!isHurried || (isRare && queue.length === 0)));
    postponed = due && !unseen && ended - started > BUDGET / 2;
    const draws = due && !postponed;
    if (draws || !isHurried) report(draws ? touched : undefined);
    if (draws) {
      touched = new Set();
      nextDraw = ended + (unseen || isRare ? UNSEEN_REDRAW : isHurried ? HURRIED_REDRAW : REDRAW);
      const slowest = isHurried ? SLOWEST_HURRIED_REDRAW : SLOWEST_REDRAW;
      // React renders before the next task.
      after(0, () => {
        const rendered = wall() - ended;
        drawn((frame) => (nextDraw = Math.max(nextDraw, ended + Math.min(slowest, (rendered + frame) * SHARE))));
      });
    }
    if (queue.length === 0) tellDrained();
    if (queue.length > 0) scheduled = after(BREAK, run);
    else if (postponed) scheduled = after(0, run);
    else if (touched.size > 0 || (isHurried && !draws)) scheduled = after(Math.max(0, nextDraw - ended), run);
  };

  const report = (changes: ReadonlySet<Slice> | undefined): void => {
    if (status === undefined) return;
    folded(changes, queue.length > 0 ? { ...status, now: Math.min(status.now, picture.world.now) } : status);
  };

  const foldChunk = (): void => {
    const batch = queue[0];
    if (batch === undefined) return;
    const end = Math.min(batch.length, offset + CHUNK);
    for (; offset < end; offset++) {
      const event = batch[offset];
      if (event === undefined) continue;
      const slice = fold(event);
      if (slice !== undefined) touched.add(slice);
      waiting--;
    }
    if (offset < batch.length) return;
    queue = queue.slice(1);
    offset = 0;
  };

  return {
    take(batch, newest) {
      status = newest;
      const pausing = queue.length > 0 && !hidden();
      if (batch.length > 0) queue.push(batch);
      waiting += batch.length;
      if (pausing) return;
      if (scheduled !== undefined) cancel(scheduled);
      run();
    },
    drained: () => (queue.length === 0 ? Promise.resolve() : new Promise((resolve) => onDrained.push(resolve))),
    stop() {
      if (scheduled !== undefined) cancel(scheduled);
      queue = [];
      tellDrained();
    },
  };
}
