// Zooms from a component's place on the map into its cutaway, and back.
// It animates the pictures themselves, because a view transition crashes WebKitGTK without GPU compositing.
import { useEffectEvent, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import type { CutawayName } from '../../observe/model/cutaways.ts';
import { useRun, useView } from '../session/use-run.ts';
import { late } from '../widgets/boundary.tsx';
import { placeOnMap, returnFocus } from './open.ts';

export const Cutaway = late(async () => (await import('./cutaway.tsx')).Cutaway);

/** Otherwise the first zoom would enlarge an empty frame. A failed download is reported when the cutaway is drawn. */
async function preload(name: CutawayName): Promise<void> {
  await Promise.allSettled([Cutaway.preload(), import('./cutaway.tsx').then(({ preloadView }) => preloadView(name))]);
}

const APPROACH = { duration: 160, easing: 'ease-in' } as const;
const GROWTH = { duration: 240, easing: 'ease-out' } as const;
/** The map grows this many times while it fades. */
const MAP_ZOOM = 2.5;

/** The cutaway to draw. It follows the view a moment late, because the old picture leaves first. */
export function useShownCutaway(stage: RefObject<HTMLElement | null>): CutawayName | undefined {
  const { view } = useRun();
  const wanted = useView((state) => state.inside?.view);
  const [shown, setShown] = useState(wanted);
  /** How the open cutaway grew out of its component. */
  const growth = useRef<PropertyIndexedKeyframes>(undefined);
  const follow = useEffectEvent(async (signal: AbortSignal): Promise<void> => {
    const name = wanted ?? shown;
    if (name === undefined || wanted === shown) return;
    const picture = (): HTMLElement | null | undefined => stage.current?.querySelector('main');
    const zooms = !view.getState().isTouring && canZoom(stage.current);
    const isOpening = shown === undefined;
    // Waiting also leaves the effect, from which React can't flush.
    await (zooms && isOpening ? preload(name) : undefined);
    const [old, place] = [picture(), placeOnMap(name)];
    if (isOpening) growth.current = zooms && old && place ? growthFrom(place, old) : undefined;
    let leaving: Animation | undefined;
    if (isOpening && growth.current && old && place) leaving = old.animate(approachTo(place, old), APPROACH);
    if (wanted === undefined && zooms && growth.current)
      leaving = old?.animate(growth.current, { ...GROWTH, direction: 'reverse' });
    await leaving?.finished;
    if (signal.aborted) return;
    flushSync(() => setShown(wanted));
    if (isOpening && growth.current) picture()?.animate(growth.current, GROWTH);
    // The map draws itself once it has measured its pane.
    await new Promise((resolve) => setTimeout(resolve));
    if (view.getState().inside === undefined) returnFocus(name);
  });
  useLayoutEffect(() => {
    const stop = new AbortController();
    void follow(stop.signal);
    return () => stop.abort();
  }, [wanted, shown]);
  return shown && (wanted ?? shown);
}

const canZoom = (stage: HTMLElement | null): boolean =>
  Boolean(stage?.clientWidth) && !matchMedia('(prefers-reduced-motion: reduce)').matches;

function boxIn(part: Element, picture: Element) {
  const [box, pane] = [part.getBoundingClientRect(), picture.getBoundingClientRect()];
  return { left: box.x - pane.x, middle: box.y + box.height / 2 - pane.y, width: box.width, pane };
}

function approachTo(part: Element, map: Element): PropertyIndexedKeyframes {
  const { left, middle, width } = boxIn(part, map);
  const origin = `${left + width / 2}px ${middle}px`;
  return { transformOrigin: [origin, origin], transform: ['scale(1)', `scale(${MAP_ZOOM})`], opacity: [1, 0.2] };
}

function growthFrom(part: Element, map: Element): PropertyIndexedKeyframes {
  const { left, middle, width, pane } = boxIn(part, map);
  const scale = width / pane.width;
  return {
    transformOrigin: ['0 0', '0 0'],
    transform: [`translate(${left}px, ${middle - (pane.height * scale) / 2}px) scale(${scale})`, 'none'],
  };
}
