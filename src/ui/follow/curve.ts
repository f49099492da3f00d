import type { Box, Point } from '../stores/map-layout.ts';

const SAMPLES = 80;
/** Enough to leave two neighbouring chips. */
const MIN_BOW = 36;
const MAX_BOW = 90;
const MARGIN = 2;
const NEAR = 135;
const MIN_STRAIGHT = 12;

const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });
const covers = (box: Box, { x, y }: Point): boolean =>
  x > box.x - MARGIN && x < box.x + box.width + MARGIN && y > box.y - MARGIN && y < box.y + box.height + MARGIN;

/** An arc from the edge of one box to the edge of another. It always bows to its left, so the way back never overlaps it. */
export function curveBetween(from: Box, to: Box): Point[] {
  const [start, end] = [centreOf(from), centreOf(to)];
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const length = Math.hypot(dx, dy);
  if (length === 0) return [];
  // Boxes that touch need an arc around their sides, but a short arrow fits between two stacked cards.
  const breadth = (Math.abs(dy) * from.width + Math.abs(dx) * from.height) / length;
  const gapAbove = Math.abs(dy) - (from.height + to.height) / 2;
  const nearBow = Math.abs(dx) < 1 && gapAbove > MIN_STRAIGHT && gapAbove < from.height / 2 ? 0 : breadth + MIN_BOW;
  const bow = length < NEAR ? nearBow : Math.min(MAX_BOW, Math.max(MIN_BOW, length / 5));
  const points = Array.from({ length: SAMPLES + 1 }, (_, index) => {
    const share = index / SAMPLES;
    const aside = (2 * share * (1 - share) * bow) / length;
    return { x: start.x + dx * share + dy * aside, y: start.y + dy * share - dx * aside };
  });
  return points.filter((point) => !covers(from, point) && !covers(to, point));
}
