import { useReactFlow } from '@xyflow/react';
import { useEffect, useRef, useState, type RefObject } from 'react';
import { targetBox } from '../base/target-box.ts';
import { targetId } from '../stores/view-store.ts';
import { fitOf, prefersLow, stretchFor } from './fit.ts';
import { layoutOf, stretchForCards } from '../stores/map-layout.ts';
import { useRun, useRunState } from '../session/use-run.ts';

export type CameraMove = 'fit' | 'in' | 'out';

let act: ((move: CameraMove) => void) | undefined;

/** Moves the map for keys and buttons. */
export function moveCamera(move: CameraMove): void {
  act?.(move);
}

/**
 * Fits the whole cluster into the pane at the start, after each change of its size, and when the user resets the view. A panel that opens
 * beside the map moves nothing under the pointer: the workers get narrower, and the rest waits until the pointer has left. Only a
 * selection that the panel would cover makes the map fit at once.
 */
export function useCamera(pane: RefObject<HTMLElement | null>): {
  readonly moved: boolean;
  readonly onMove: (event: MouseEvent | TouchEvent | null) => void;
} {
  const run = useRun();
  const machines = useRunState((state) => state.machines);
  const { setViewport, getViewport, zoomIn, zoomOut } = useReactFlow();
  const [moved, setMoved] = useState(false);
  const mode = useRef<'fitted' | 'held' | 'moved'>('fitted');
  useEffect(() => {
    const element = pane.current;
    if (element === null) return undefined;
    let layout = layoutOf(machines);
    const stretchTo = (stretch: number): void => {
      const shown = run.state.getState().layout;
      if (shown.stretch !== stretch || shown.isLow !== layout.isLow)
        run.state.setState({ layout: layoutOf(machines, stretch, layout.isLow) });
    };
    const fit = (): void => {
      const height = element.clientHeight - (element.querySelector('[data-legend]')?.clientHeight ?? 0);
      if (height <= 0 || element.clientWidth === 0) return;
      const size = { width: element.clientWidth, height };
      // The inspector's room counts too, so that the cards keep their shape when it opens.
      const width = innerWidth - element.getBoundingClientRect().left;
      layout = layoutOf(machines, 0, prefersLow(machines, { width, height }));
      const { stretch, ...viewport } = fitOf(layout, size);
      stretchTo(stretch);
      void setViewport(viewport);
      mode.current = 'fitted';
      setMoved(false);
    };
    const hold = (): void => {
      const { x, zoom } = getViewport();
      stretchTo(Math.max(stretchFor(layout, (element.clientWidth - x) / zoom), stretchUnderPointer(element)));
      mode.current = 'held';
      requestAnimationFrame(() => {
        const { selected } = run.view.getState();
        const box = selected && targetBox(element, targetId(selected), element.getBoundingClientRect(), 1);
        if (box && box.x + box.width > element.clientWidth) fit();
      });
    };
    act = (move) => {
      if (move === 'fit') return fit();
      void (move === 'in' ? zoomIn() : zoomOut());
      mode.current = 'moved';
      setMoved(true);
    };
    const stop = watchPane(element, {
      resized(change) {
        if (change === 'whole') fit();
        else if (mode.current !== 'moved') (change === 'under pointer' ? hold : fit)();
      },
      left: () => mode.current === 'held' && fit(),
    });
    return () => {
      stop();
      act = undefined;
    };
  }, [run, pane, machines, setViewport, getViewport, zoomIn, zoomOut]);
  return {
    moved,
    // Without an event, the program moved it.
    onMove: (event) => {
      if (event === null) return;
      mode.current = 'moved';
      setMoved(true);
    },
  };
}

/** The stretch that keeps the pods under the pointer in their places. */
function stretchUnderPointer(pane: HTMLElement): number {
  return stretchForCards(Number(pane.querySelector<SVGElement>('[data-stretch]:hover')?.dataset['stretch'] ?? 0));
}

interface PaneListener {
  /** `whole`: the window or the height changed. Else a panel at the right opened or closed. `under pointer`: it opened after a click. */
  resized(change: 'whole' | 'width' | 'under pointer'): void;
  left(): void;
}

function watchPane(pane: HTMLElement, listener: PaneListener): () => void {
  const stop = new AbortController();
  let inside = pane.matches(':hover');
  let before = { rest: '', width: 0 };
  const observer = new ResizeObserver(() => {
    const { left, width, height } = pane.getBoundingClientRect();
    const rest = `${innerWidth} ${left} ${height}`;
    listener.resized(rest !== before.rest ? 'whole' : inside && width < before.width ? 'under pointer' : 'width');
    before = { rest, width };
  });
  observer.observe(pane);
  const leave = (): void => {
    inside = false;
    listener.left();
  };
  pane.addEventListener('pointermove', () => (inside = true), { signal: stop.signal });
  pane.addEventListener('pointerleave', leave, { signal: stop.signal });
  return () => {
    observer.disconnect();
    stop.abort();
  };
}
