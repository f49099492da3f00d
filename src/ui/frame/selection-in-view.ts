import { useEffect, useRef, type RefObject } from 'react';
import { useView } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';

/** Pixels around a target, for its selection ring. */
const MARGIN = 6;

/** Scrolls the picture to the selection, and keeps it there while panels open around it, until the user takes over. */
export function useSelectionInView(stage: RefObject<HTMLElement | null>, isPreview: boolean): void {
  const selected = useView((view) => view.selected);
  const previous = useRef(selected);
  useEffect(() => {
    const picture = stage.current;
    const subject = selected ?? previous.current;
    previous.current = selected;
    if (picture === null || (subject === undefined && !isPreview)) return undefined;
    const findTarget = (): Element | null | undefined =>
      subject && picture.querySelector(`[data-target="${CSS.escape(targetId(subject))}"]`);

    // A fault or a pick for a prediction ends the selection. The map then moves only if a growing status line would hide its target.
    if (subject !== selected) {
      if (!isInside(findTarget(), picture)) return undefined;
      const following = followResizes(picture, () => scrollTo(findTarget(), picture, 'nearest'));
      return () => following.abort();
    }

    const scroller = (): Element | null => picture.querySelector('main > *');
    const top = scroller()?.scrollTop ?? 0;
    const reveal = (alignsMachine: boolean): void => {
      // When a sheet shrinks or closes, what it pushed out of view comes back.
      scroller()?.scrollTo({ top });
      const target = findTarget();
      if (alignsMachine)
        scrollTo(target?.closest('[data-target^="machine:"]') ?? defaultSubject(picture), picture, 'start');
      scrollTo(target, picture, 'nearest');
    };
    const following = followResizes(picture, () => reveal(isPreview));
    return () => {
      if (!following.signal.aborted) reveal(false);
      following.abort();
    };
  }, [stage, selected, isPreview]);
}

/** Calls the listener at the start and after each resize, until the user scrolls, points or types in the picture. */
function followResizes(picture: Element, listener: () => void): AbortController {
  let frame = 0;
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    // The map needs a frame to lay itself out for the new size.
    frame = requestAnimationFrame(() => (frame = requestAnimationFrame(listener)));
  });
  observer.observe(picture);
  const following = new AbortController();
  following.signal.addEventListener('abort', () => {
    cancelAnimationFrame(frame);
    observer.disconnect();
  });
  for (const type of ['wheel', 'pointerdown', 'keydown'])
    picture.addEventListener(type, () => following.abort(), { capture: true, passive: true, signal: following.signal });
  return following;
}

/** Only the top edge counts, because a machine can be taller than the picture. */
function isInside(target: Element | null | undefined, picture: Element): boolean {
  if (!target) return false;
  const [outer, inner] = [picture.getBoundingClientRect(), target.getBoundingClientRect()];
  return inner.top >= outer.top && inner.top < outer.bottom;
}

/** The visitors if there are any, and otherwise the workers. */
function defaultSubject(picture: Element): Element | null {
  const visitors = picture.querySelector('[aria-label="requests"]')?.closest('[data-target]');
  return visitors ?? picture.querySelector('[data-target^="machine:worker-"]');
}

/** `scrollIntoView` would also move clipped boxes, and the page around an embed. */
function scrollTo(target: Element | null | undefined, picture: Element, block: 'start' | 'nearest'): void {
  if (!target) return;
  for (let pane = target.parentElement; pane !== null && pane !== picture; pane = pane.parentElement) {
    if (getComputedStyle(pane).overflowY !== 'auto') continue;
    const [outer, inner] = [pane.getBoundingClientRect(), target.getBoundingClientRect()];
    const toTop = inner.top - outer.top - MARGIN;
    const toBottom = inner.bottom - outer.bottom + MARGIN;
    pane.scrollTop += block === 'start' ? toTop : Math.min(toTop, Math.max(0, toBottom));
  }
}
