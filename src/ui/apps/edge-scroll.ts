import { useEffect, type RefObject } from 'react';
import { dragTo } from '../palette/fault-drag.ts';
import { useRun, useView } from '../session/use-run.ts';

/** In pixels, on either side of the edge. */
const EDGE = 24;
const STEP = 10;
const STEP_MILLISECONDS = 30;

/** A finger that is dragging a fault can't scroll, so holding the fault at the picture's upper or lower edge does. */
export function useEdgeScroll(scroller: RefObject<HTMLElement | null>): void {
  const run = useRun();
  const isDragging = useView(({ drag, armed }) => drag !== undefined && armed === undefined);
  useEffect(() => {
    const element = scroller.current;
    if (!isDragging || element === null) return undefined;
    const timer = setInterval(() => {
      const { drag, set } = run.view.getState();
      if (drag === undefined) return;
      const { top, bottom } = element.getBoundingClientRect();
      const direction = Number(Math.abs(drag.y - bottom) < EDGE) - Number(Math.abs(drag.y - top) < EDGE);
      const before = element.scrollTop;
      element.scrollTop += direction * STEP;
      if (element.scrollTop !== before) set({ drag: dragTo(run, drag.fault, drag.x, drag.y) });
    }, STEP_MILLISECONDS);
    return () => clearInterval(timer);
  }, [run, scroller, isDragging]);
}
