import { useReactFlow, useStore, useStoreApi } from '@xyflow/react';
import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useState, type RefObject } from 'react';
import { shallow } from 'zustand/shallow';
import { useRun } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';
import type { Size } from '../stores/map-layout.ts';
import type { Lens } from './node-cards.tsx';

export type CameraMove = 'fit' | 'in' | 'out';

let act: ((move: CameraMove) => void) | undefined;

/** Moves the map for keys and buttons. */
export function moveCamera(move: CameraMove): void {
  act?.(move);
}

/** The picture that is shown takes the moves. */
export function useCameraMoves(onMove: (move: CameraMove) => void): void {
  const move = useEffectEvent(onMove);
  useEffect(() => {
    act = (wanted) => move(wanted);
    return () => void (act = undefined);
  }, []);
}

/** The lens moves in steps of this many pixels, so that panning rarely renders the cards again. */
const STEP = 200;

/** Undefined while the whole map is in view. A change of the window's size shows the whole map again. */
export function useLens({ width, height }: Size, scale: number): Lens | undefined {
  const { setViewport, getZoom, zoomIn, zoomOut } = useReactFlow();
  useCameraMoves((move) => void { fit: () => setViewport({ x: 0, y: 0, zoom: 1 }), in: zoomIn, out: zoomOut }[move]());
  useEffect(() => {
    const fit = (): void => moveCamera('fit');
    addEventListener('resize', fit);
    return () => removeEventListener('resize', fit);
  }, []);
  useEffect(() => {
    if (getZoom() === 1) moveCamera('fit');
  }, [getZoom, width, height]);
  usePanToTarget(width);
  const [column = 0, row = 0, zoom = 1] = useStore(
    ({ transform: [x, y, zoom] }) => [Math.floor(-x / STEP), Math.floor(-y / STEP), zoom],
    shallow,
  );
  return useMemo(() => {
    if (zoom < 1.001) return undefined;
    const unit = zoom * scale;
    // Text first grows by half. From then on, the cards use the room to unfold.
    const magnified = 1.25 ** Math.max(0, Math.floor(Math.log(zoom / 1.2) / Math.log(1.25)));
    const size = { width: (width + STEP) / unit, height: (height + STEP) / unit };
    return { x: (column * STEP) / unit, y: (row * STEP) / unit, ...size, magnified };
  }, [column, row, zoom, scale, width, height]);
}

/** Pans a zoomed map to whatever gets the keyboard's focus, and to the selection when the inspector narrows the map. */
function usePanToTarget(width: number): void {
  const flow = useStoreApi();
  const { view } = useRun();
  useEffect(() => {
    const panTo = (element: Element | null): void => {
      const { domNode, transform, panBy } = flow.getState();
      if (element === null || transform[2] === 1 || !domNode?.contains(element)) return;
      const [pane, box] = [domNode.getBoundingClientRect(), element.getBoundingClientRect()];
      void panBy({
        x: Math.max(pane.left - box.left, Math.min(0, pane.right - box.right)),
        y: Math.max(pane.top - box.top, Math.min(0, pane.bottom - box.bottom)),
      });
    };
    const { selected } = view.getState();
    if (selected !== undefined) panTo(document.querySelector(`[data-target="${CSS.escape(targetId(selected))}"]`));
    // The browser scrolls to the focus first, and React Flow undoes that before the next frame.
    const onFocus = (): void => void requestAnimationFrame(() => panTo(document.querySelector(':focus-visible')));
    addEventListener('focusin', onFocus);
    return () => removeEventListener('focusin', onFocus);
  }, [flow, view, width]);
}

/** The usual limit between the two clicks of a double click, in milliseconds. */
const DOUBLE_CLICK_TIME = 500;

/**
 * The size that the map fills. When a click on a small part opens the inspector, the map keeps its size for a moment, so that a double
 * click hits the same part twice. A part that the inspector would cover makes the map fit at once.
 */
export function usePaneSize(pane: RefObject<HTMLElement | null>): Size | undefined {
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const element = pane.current;
    if (element === null) return undefined;
    let timer: number | undefined;
    let before = { rest: '', width: 0 };
    const fit = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      if (width > 0 && height > 0) setSize((old) => (shallow(old, { width, height }) ? old : { width, height }));
    };
    const observer = new ResizeObserver(() => {
      const { left, right, width, height } = element.getBoundingClientRect();
      const rest = `${innerWidth} ${left} ${height}`;
      const part = element.querySelector('[data-target]:not([data-target^="machine:"]):hover');
      const isHeld =
        rest === before.rest && width < before.width && (part?.getBoundingClientRect().right ?? right) < right;
      before = { rest, width };
      clearTimeout(timer);
      if (isHeld) timer = window.setTimeout(fit, DOUBLE_CLICK_TIME);
      else fit();
    });
    fit();
    observer.observe(element);
    element.addEventListener('pointerleave', fit);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      element.removeEventListener('pointerleave', fit);
    };
  }, [pane]);
  return size;
}
