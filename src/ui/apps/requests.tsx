import { useEffect, useRef, type ReactNode } from 'react';
import { SECOND } from '../../sim/env.ts';
import type { Apps } from './apps.ts';
import { travelsOf, type Travel } from './travels.ts';
import { podsOfRow } from './model.ts';
import { along, linkBetween, type Point } from './paths.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import css from './links.module.css';
import type { Ruler } from './measure.ts';

/** A request takes milliseconds. The picture gives it this long at 1×, and then shows where it has ended. */
const TRAVEL = 0.7 * SECOND;
const LINGER = 0.6 * SECOND;
/** Above this speed, nobody could follow a request. The counters tell the story then. */
const MAX_SPEED = 20;
const MAX_SHOWN = 10;
/** Milliseconds from one position of the dots to the next. */
const FRAME = 33;

/** Requests on their way. Their places follow from the virtual clock, so a pause and the past show them too. */
export function Requests({ apps, ruler }: { readonly apps: Apps; readonly ruler: Ruler }): ReactNode {
  const { world, history } = useTrace((state) => state.model);
  const { now, speed, running } = useTrace((state) => state.status);
  if (running && speed > MAX_SPEED) return null;
  // In slow motion, the requests are slow too.
  const stretch = speed > MAX_SPEED ? 1 : Math.max(1, speed);
  const all = travelsOf(world, history, apps, now - (TRAVEL + LINGER) * stretch);
  return all
    .slice(-MAX_SHOWN)
    .map((travel) => (
      <Request
        key={`${travel.id} ${travel.at}`}
        travel={travel}
        way={wayOf(travel, apps, ruler)}
        share={(now - travel.at) / TRAVEL / stretch}
      />
    ));
}

interface Way {
  /** From the visitors to the edge of the row. Inside the row, a line would run through its texts. */
  readonly points: readonly Point[];
  readonly end: Point;
}

function wayOf({ way, pod }: Travel, { rows }: Apps, ruler: Ruler): Way {
  const row = pod === undefined ? undefined : rows.find((one) => podsOfRow(one).some(({ uid }) => uid === pod));
  const boxes = [...way, ...(row === undefined ? [] : [row.id])].flatMap((id) => ruler.anchor(id) ?? []);
  const points = boxes.flatMap((box, i) => {
    const before = boxes[i - 1];
    return before === undefined ? [] : linkBetween(before, box, ruler.em * 0.8);
  });
  const mark = pod === undefined ? undefined : ruler.pod(pod);
  return { points, end: mark === undefined ? along(points, 1) : [mark.left, (mark.top + mark.bottom) / 2] };
}

interface RequestProps {
  readonly travel: Travel;
  readonly way: Way;
  readonly share: number;
}

function Request({ travel, way: { points, end }, share }: RequestProps): ReactNode {
  const { trace } = useRun();
  const dot = useRef<HTMLElement>(null);
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  // The clock reaches the page ten times a second. Between two reports, the dot moves on by itself.
  useEffect(() => {
    const { running, speed } = trace.getState().status;
    if (!running || isStill || share >= 1) return undefined;
    const reported = performance.now();
    const timer = setInterval(() => {
      const passed = Math.min(200, performance.now() - reported) * 1_000 * Math.min(1, speed);
      if (dot.current !== null) dot.current.style.translate = placeText(along(points, share + passed / TRAVEL));
    }, FRAME);
    return () => clearInterval(timer);
  });
  if (points.length === 0) return null;
  const result = resultOf(travel);
  const hasEnded = share >= 1 || isStill;
  return (
    <i
      ref={dot}
      className={css.request}
      style={{ translate: placeText(hasEnded ? end : along(points, share)) }}
      data-request={hasEnded ? result : 'travels'}
      data-result={result}
      data-lands={travel.pod}
    />
  );
}

/** Only a request that got its response is green. */
function resultOf({ failed, slow, isWaiting }: Travel): string {
  if (failed) return 'failed';
  if (slow) return 'slow';
  return isWaiting ? 'waiting' : 'landed';
}

const placeText = ([x, y]: Point): string => `${x}px ${y}px`;
