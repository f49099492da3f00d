// Finds a place for a drag's preview: near the pointer, and never on its target.
import { useLayoutEffect, useRef, type RefObject } from 'react';
import type { Target } from '../../observe/model/target.ts';
import { centreOf, overlaps, type Box, type Point, type Size } from '../stores/map-layout.ts';
import { targetId } from '../stores/view-store.ts';
import css from './map.module.css';

const GAP = 12;
const EDGE = 4;
/** Room for a finger or the mouse pointer. */
const POINTER = 20;
/** In pixels of distance: covering the target is worse than any detour, and than covering anything else. */
const COSTS = { target: 1e6, other: 1e4 };

const around = ({ x, y }: Point, reach: number): Box => ({
  x: x - reach,
  y: y - reach,
  width: 2 * reach,
  height: 2 * reach,
});

function sharedArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** The nearest place on the screen that leaves the `target` free, and if possible the pointer and the `others` too. */
export function placeNear(
  pointer: Point,
  size: Size,
  screen: Size,
  target: readonly Box[],
  others: readonly Box[] = [],
): Point {
  const spared = [around(pointer, POINTER), ...others];
  const starts = (axis: 'x' | 'y', length: 'width' | 'height'): number[] => {
    const beside = [...target, ...spared].flatMap((box) => [
      box[axis] + box[length] + GAP,
      box[axis] - GAP - size[length],
    ]);
    const last = screen[length] - size[length] - EDGE;
    const all = [pointer[axis] - size[length] / 2, ...beside];
    return [...new Set(all.map((start) => Math.round(Math.max(EDGE, Math.min(start, last)))))];
  };
  const costOf = (box: Box): number => {
    const covered = (boxes: readonly Box[]): number => boxes.reduce((sum, other) => sum + sharedArea(box, other), 0);
    const { x, y } = centreOf(box);
    const distance = Math.hypot(x - pointer.x, y - pointer.y);
    return covered(target) * COSTS.target + Math.sign(covered(spared)) * COSTS.other + distance;
  };
  const rows = starts('y', 'height');
  const places = starts('x', 'width').flatMap((x) => rows.map((y) => ({ x, y, cost: costOf({ ...size, x, y }) })));
  const { x, y } = places.reduce((best, place) => (place.cost < best.cost ? place : best));
  return { x, y };
}

const LINE_PIECES = 16;

/** A line counts piece by piece, because the box around a long one can fill the picture. */
function boxesOf(element: Element): Box[] {
  if (!(element instanceof SVGPathElement)) return [element.getBoundingClientRect()];
  const matrix = element.getScreenCTM() ?? undefined;
  const step = element.getTotalLength() / LINE_PIECES;
  return Array.from({ length: LINE_PIECES + 1 }, (_, i) =>
    around(element.getPointAtLength(i * step).matrixTransform(matrix), Math.max(GAP, (step * (matrix?.a ?? 1)) / 2)),
  );
}

/** Keeps a card with `position: fixed` beside a target. Without a `pointer`, it follows the target while that is dragged. */
export function usePlacement(target: Target, pointer?: Point): RefObject<HTMLElement | null> {
  const card = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const hint = document.querySelector(`.${css.hint}`);
    const place = (): void => {
      if (card.current === null) return;
      const find = (selector: string): Box[] => [...document.querySelectorAll(selector)].flatMap(boxesOf);
      const boxes = find(`[data-target="${CSS.escape(targetId(target))}"]`);
      const { offsetWidth: width, offsetHeight: height, style } = card.current;
      const near = pointer ?? centreOf(boxes[0] ?? around({ x: 0, y: 0 }, 0));
      const screen = { width: innerWidth, height: innerHeight };
      const { x, y } = placeNear(near, { width, height }, screen, boxes, find(`.${css.hint}, .${css.keys}`));
      style.translate = `${x}px ${y}px`;
      hint?.toggleAttribute(
        'data-in-the-way',
        boxes.some((box) => overlaps(box, hint.getBoundingClientRect())),
      );
    };
    place();
    // Focusing a target can scroll it into view, and so can a drag near the picture's edge.
    const event = pointer === undefined ? 'pointermove' : 'scroll';
    addEventListener(event, place, true);
    return () => {
      removeEventListener(event, place, true);
      hint?.removeAttribute('data-in-the-way');
    };
  });
  return card;
}
