// Zooms from a component's place on the map into its cutaway, and back.
import { useEffectEvent, useLayoutEffect, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import type { CutawayName } from '../../observe/model/cutaways.ts';
import { useRun, useView } from '../session/use-run.ts';
import { late } from '../widgets/boundary.tsx';
import { placeOnMap, returnFocus } from './open.ts';
import './zoom.css';

export const Cutaway = late(async () => (await import('./cutaway.tsx')).Cutaway);

/** Otherwise the first zoom would enlarge an empty frame. A failed download is reported when the cutaway is drawn. */
async function preload(name: CutawayName): Promise<void> {
  await Promise.allSettled([Cutaway.preload(), import('./cutaway.tsx').then(({ preloadView }) => preloadView(name))]);
}

const TIMING = { duration: 420, easing: 'cubic-bezier(0.4, 0, 0.2, 1)' } as const;
/** The map grows this many times while it fades. */
const MAP_ZOOM = 4;

/** The cutaway to draw. It follows the view a moment late, because the browser first takes a snapshot of the old picture. */
export function useShownCutaway(stage: RefObject<HTMLElement | null>): CutawayName | undefined {
  const { view } = useRun();
  const wanted = useView((state) => state.inside?.view);
  const [shown, setShown] = useState(wanted);
  const follow = useEffectEvent(async (signal: AbortSignal): Promise<void> => {
    const name = wanted ?? shown;
    if (name === undefined || wanted === shown) return;
    const swap = async (): Promise<void> => {
      flushSync(() => setShown(view.getState().inside?.view));
      // The map draws itself once it has measured its pane.
      await new Promise((resolve) => setTimeout(resolve));
      if (view.getState().inside === undefined) returnFocus(name);
    };
    const isSwitch = wanted !== undefined && shown !== undefined;
    const pane = stage.current;
    const zooms = !isSwitch && !view.getState().isTouring && canZoom(pane);
    // Waiting also leaves the effect, from which React can't flush.
    await (zooms && wanted !== undefined ? preload(name) : undefined);
    if (signal.aborted) return;
    if (zooms) zoom(pane, name, wanted === undefined ? 'out' : 'in', swap);
    else await swap();
  });
  useLayoutEffect(() => {
    const stop = new AbortController();
    void follow(stop.signal);
    return () => stop.abort();
  }, [wanted, shown]);
  return shown && (wanted ?? shown);
}

function canZoom(stage: HTMLElement | null): stage is HTMLElement {
  if (!('startViewTransition' in document) || stage?.checkVisibility() !== true) return false;
  return !matchMedia('(prefers-reduced-motion: reduce)').matches;
}

/** A new zoom ends the one before, which must then leave the picture's name in place. */
let latest: ViewTransition | undefined;

function zoom(stage: HTMLElement, name: CutawayName, way: 'in' | 'out', swap: () => Promise<void>): void {
  let place: DOMRect | undefined;
  stage.style.viewTransitionName = 'picture';
  const transition = document.startViewTransition(async () => {
    place = placeOnMap(name)?.getBoundingClientRect();
    await swap();
    place ??= placeOnMap(name)?.getBoundingClientRect();
  });
  latest = transition;
  const animate = (): void => {
    if (place === undefined) return;
    const pane = stage.getBoundingClientRect();
    const [x, y] = [place.x + place.width / 2 - pane.x, place.y + place.height / 2 - pane.y];
    const small = place.width / pane.width;
    const move = (left: number, top: number, scale: number): string => `translate(${left}px, ${top}px) scale(${scale})`;
    const map = {
      transform: [move(0, 0, 1), move(pane.width / 2 - x * MAP_ZOOM, pane.height / 2 - y * MAP_ZOOM, MAP_ZOOM)],
      opacity: [1, 0.8, 0],
      zIndex: [0, 0],
    };
    const cutaway = {
      transform: [move(x - place.width / 2, y - (pane.height * small) / 2, small), move(0, 0, 1)],
      boxShadow: ['0 0 0 8px var(--accent)', '0 0 0 0 var(--accent)'],
      opacity: [0, 1, 1, 1, 1],
      zIndex: [1, 1],
    };
    const pictures = way === 'in' ? { old: map, new: cutaway } : { old: cutaway, new: map };
    for (const [age, keyframes] of Object.entries(pictures))
      document.documentElement.animate(keyframes, {
        ...TIMING,
        direction: way === 'in' ? 'normal' : 'reverse',
        pseudoElement: `::view-transition-${age}(picture)`,
      });
  };
  // The picture takes no clicks during a zoom, so a press ends it.
  const skip = (): void => transition.skipTransition();
  addEventListener('pointerdown', skip, true);
  // `ready` is rejected when a zoom is skipped, and the new picture then simply appears.
  transition.ready.then(animate, skip);
  void transition.finished.finally(() => {
    removeEventListener('pointerdown', skip, true);
    if (latest === transition) stage.style.viewTransitionName = '';
  });
}
