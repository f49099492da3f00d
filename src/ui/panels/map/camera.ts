import { useReactFlow } from '@xyflow/react';
import { useEffect, useState, type RefObject } from 'react';
import type { Layout } from '../../graph/map/layout.ts';

export type CameraMove = 'fit' | 'in' | 'out';

let act: ((move: CameraMove) => void) | undefined;

/** Moves the map for keys and buttons. */
export function moveCamera(move: CameraMove): void {
  act?.(move);
}

/** Fits the whole cluster into the pane at the start, after each change of its size, and when the user resets the view. */
export function useCamera(
  pane: RefObject<HTMLElement | null>,
  layout: Layout,
): { readonly moved: boolean; readonly onMove: (event: MouseEvent | TouchEvent | null) => void } {
  const { setViewport, zoomIn, zoomOut } = useReactFlow();
  const [moved, setMoved] = useState(false);
  useEffect(() => {
    const element = pane.current;
    if (element === null) return undefined;
    const legend = element.querySelector('[data-legend]');
    const fit = (): void => {
      const { clientWidth, clientHeight } = element;
      const height = clientHeight - (legend?.clientHeight ?? 0);
      const zoom = Math.min(clientWidth / layout.width, height / layout.height);
      void setViewport({
        x: (clientWidth - layout.width * zoom) / 2,
        y: Math.max(0, (height - layout.height * zoom) / 2),
        zoom,
      });
      setMoved(false);
    };
    act = (move) => {
      if (move === 'fit') return fit();
      void (move === 'in' ? zoomIn() : zoomOut());
      setMoved(true);
    };
    const observer = new ResizeObserver(fit);
    observer.observe(element);
    if (legend !== null) observer.observe(legend);
    return () => {
      observer.disconnect();
      act = undefined;
    };
  }, [pane, layout, setViewport, zoomIn, zoomOut]);
  return {
    moved,
    // Without an event, the program moved it.
    onMove: (event) => {
      if (event !== null) setMoved(true);
    },
  };
}
