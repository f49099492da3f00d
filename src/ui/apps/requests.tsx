import { useEffect, useRef, type ReactNode } from 'react';
import { SECOND } from '../../sim/env.ts';
import type { Apps } from './apps.ts';
import { travelsOf, type Travel } from './calls.ts';
import { podsOfRow } from './model.ts';
import { along, landing, linkBetween, pathText, type Point } from './paths.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import css from './links.module.css';
import { callWay, type Ruler } from './measure.ts';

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
  const isVeiled = useVeil() === 'exercise';
  if (running && speed > MAX_SPEED) return null;
  // In slow motion, the requests are slow too.
  const stretch = speed > MAX_SPEED ? 1 : Math.max(1, speed);
  const all = travelsOf(world, history, apps, now - (TRAVEL + LINGER) * stretch);
  // In a busy picture, the visits and the failures matter most.
  const shown = all.length <= MAX_SHOWN ? all : all.filter(({ isVisit, failed }) => isVisit || failed);
  return shown
    .slice(-MAX_SHOWN)
    .map((travel) => (
      <Request
        key={`${travel.id} ${travel.at}`}
        travel={travel}
        way={wayOf(travel, apps, ruler, isVeiled)}
        share={(now - travel.at) / TRAVEL / stretch}
      />
    ));
}

interface Way {
  readonly points: readonly Point[];
  /** The part inside the row, which no link shows. */
  readonly inside: readonly Point[];
}

function wayOf({ way, pod, call }: Travel, { rows }: Apps, ruler: Ruler, isVeiled: boolean): Way {
  const { open = [], barred = [] } = call === undefined ? {} : callWay(ruler, call, 0);
  if (barred.length > 0) return { points: isVeiled ? open : [...open, ...barred], inside: [] };
  const row = pod === undefined ? undefined : rows.find((one) => podsOfRow(one).some(({ uid }) => uid === pod));
  const cards = call !== undefined && ruler.hasDirectCalls ? [] : way;
  const boxes = [...cards, ...(row === undefined ? [] : [row.id])].flatMap((id) => ruler.anchor(id) ?? []);
  const gap = ruler.em * 0.8;
  const links = boxes.flatMap((box, i) => {
    const before = boxes[i - 1];
    return before === undefined ? [] : linkBetween(before, box, gap);
  });
  const points = [...open, ...links];
  const [last, mark] = [boxes.at(-1), pod === undefined ? undefined : ruler.pod(pod)];
  const inside = row && last && mark ? landing(along(points, 1), last, mark, gap) : [];
  return { points: [...points, ...inside], inside };
}

function Request({ travel, way, share }: { readonly travel: Travel; readonly way: Way; readonly share: number }) {
  const { trace } = useRun();
  const dot = useRef<HTMLElement>(null);
  const { points, inside } = way;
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
    <>
      <svg className={css.links} aria-hidden="true">
        <path className={css.way} data-result={result} d={pathText(inside)} />
      </svg>
      <i
        ref={dot}
        className={css.request}
        style={{ translate: placeText(along(points, hasEnded ? 1 : share)) }}
        data-request={hasEnded ? result : 'travels'}
        data-result={result}
        data-lands={travel.pod}
      />
    </>
  );
}

/** Only a request that got its response is green. */
function resultOf({ failed, slow, isWaiting }: Travel): string {
  if (failed) return 'failed';
  if (slow) return 'slow';
  return isWaiting ? 'waiting' : 'landed';
}

const placeText = ([x, y]: Point): string => `${x}px ${y}px`;
