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
    // A fault or a pick for a prediction ends the selection, and the map must then stay where it is.
    const hadSelection = previous.current !== undefined;
    previous.current = selected;
    if (picture === null || (selected === undefined && (hadSelection || !isPreview))) return undefined;
    const scroller = (): Element | null => picture.querySelector('main > *');
    const top = scroller()?.scrollTop ?? 0;
    const reveal = (alignsMachine: boolean): void => {
      // When a sheet shrinks or closes, what it pushed out of view comes back.
      scroller()?.scrollTo({ top });
      const target = selected && picture.querySelector(`[data-target="${CSS.escape(targetId(selected))}"]`);
      if (alignsMachine)
        scrollTo(target?.closest('[data-target^="machine:"]') ?? defaultSubject(picture), picture, 'start');
      scrollTo(target, picture, 'nearest');
    };
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      // The map needs a frame to lay itself out for the new size.
      frame = requestAnimationFrame(() => (frame = requestAnimationFrame(() => reveal(isPreview))));
    });
    const listening = new AbortController();
    const stop = (): void => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      listening.abort();
    };
    observer.observe(picture);
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      picture.addEventListener(type, stop, { capture: true, passive: true, signal: listening.signal });
    return () => {
      if (!listening.signal.aborted) reveal(false);
      stop();
    };
  }, [stage, selected, isPreview]);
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
