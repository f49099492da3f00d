// Lines between the measured parts of the Apps view. They have right angles and keep to the gaps, so they cross no text.
export type Point = readonly [x: number, y: number];

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

const middle = ({ top, bottom }: Box): number => (top + bottom) / 2;

/** From the right edge of a card to the left edge of the next card or row. `gap`: the distance of the bend from the latter. */
export function linkBetween(from: Box, to: Box, gap: number): Point[] {
  if (to.left < from.right) return linkInLane(from, to, gap);
  const y = middle(from);
  const isLevel = y > to.top + gap && y < to.bottom - gap;
  if (isLevel)
    return [
      [from.right, y],
      [to.left, y],
    ];
  const x = to.left - gap;
  return [
    [from.right, y],
    [x, y],
    [x, middle(to)],
    [to.left, middle(to)],
  ];
}

/** Straight down to the next card of a lane, or around the cards at the left. */
function linkInLane(from: Box, to: Box, gap: number): Point[] {
  const isNext = to.top >= from.bottom && to.top - from.bottom < 2 * gap;
  const [centre, beside] = [(from.left + from.right) / 2, from.left - gap * 0.7];
  if (isNext)
    return [
      [centre, from.bottom],
      [centre, to.top],
    ];
  return [
    [from.left, middle(from)],
    [beside, middle(from)],
    [beside, middle(to)],
    [to.left, middle(to)],
  ];
}

/** From the point at which a line enters a row, just inside the row's lower edge, up to its pod. */
export function landing([, y]: Point, row: Box, pod: Box, gap: number): Point[] {
  const [edge, lane, rise] = [row.left + gap / 4, row.bottom - gap / 4, pod.left - gap * 0.8];
  return [
    [edge, y],
    [edge, lane],
    [rise, lane],
    [rise, middle(pod)],
    [pod.left, middle(pod)],
  ];
}

/** The point after a share of the line's length. */
export function along(points: readonly Point[], share: number): Point {
  const lengths = points.map(([x, y], i) => Math.hypot(x - (points[i - 1]?.[0] ?? x), y - (points[i - 1]?.[1] ?? y)));
  let left = Math.min(1, Math.max(0, share)) * lengths.reduce((sum, length) => sum + length, 0);
  for (const [i, length] of lengths.entries()) {
    const [from, to] = [points[i - 1], points[i]];
    if (from !== undefined && to !== undefined && length > 0 && left <= length)
      return [from[0] + ((to[0] - from[0]) * left) / length, from[1] + ((to[1] - from[1]) * left) / length];
    left -= length;
  }
  return points.at(-1) ?? [0, 0];
}

export function pathText(points: readonly Point[]): string {
  return points.map(([x, y], i) => `${i === 0 ? 'M' : 'L'}${Math.round(x) + 0.5} ${Math.round(y) + 0.5}`).join('');
}
