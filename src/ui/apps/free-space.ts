// Fault chips lie in the gaps of the measured picture, so that they cover nothing and move nothing.
import type { Size } from '../widgets/panes/frame.ts';
import type { Box, Point } from './paths.ts';

/** In pixels. */
const STEP = 3;

export const grown = ({ left, top, right, bottom }: Box, x: number, y = x): Box => ({
  left: left - x,
  top: top - y,
  right: right + x,
  bottom: bottom + y,
});

export const boxAround = ([x, y]: Point, { width, height }: Size): Box =>
  grown({ left: x, top: y, right: x, bottom: y }, width / 2, height / 2);

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

const contains = (outer: Box, inner: Box): boolean =>
  inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom;

/** The boxes that a line with right angles runs through. */
export function boxesOfLine(points: readonly Point[]): Box[] {
  return points.slice(1).map(([x, y], i) => {
    const [fromX, fromY] = points[i] ?? [x, y];
    const [left, right] = [Math.min(x, fromX), Math.max(x, fromX)];
    return grown({ left, right, top: Math.min(y, fromY), bottom: Math.max(y, fromY) }, STEP);
  });
}

export interface Preference {
  /** The centre must lie in this box, so that a reader sees whom the chip belongs to. */
  readonly zone: Box;
  readonly near: Point;
}

/** The free centre that is nearest to the preferred point. Undefined: the zone has no room. */
export function freeSpot(
  size: Size,
  { zone, near }: Preference,
  bounds: Box,
  obstacles: readonly Box[],
): Point | undefined {
  const nearby = obstacles.filter((box) => overlap(box, grown(zone, size.width, size.height)));
  let best: Point | undefined;
  let least = Infinity;
  for (let y = zone.top; y <= zone.bottom; y += STEP) {
    for (let x = zone.left; x <= zone.right; x += STEP) {
      const distance = Math.hypot(x - near[0], y - near[1]);
      if (distance >= least) continue;
      const box = boxAround([x, y], size);
      if (contains(bounds, box) && !nearby.some((other) => overlap(box, other))) [best, least] = [[x, y], distance];
    }
  }
  return best;
}
