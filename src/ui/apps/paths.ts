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

/** From a row to the label of its call: out at the nearer edge, along the gap between the rows, and in from the left. Lines of different lanes keep apart. */
export function callLine(row: Box, label: Box, gap: number, lane: number): Point[] {
  const isBelow = middle(label) > middle(row);
  const away = gap * (0.35 + 0.3 * (lane % 2));
  const [edge, y] = isBelow ? [row.bottom, row.bottom + away] : [row.top, row.top - away];
  const [start, x] = [row.left + (2 + lane) * gap, label.left - gap * (1.2 + 0.5 * lane)];
  return [
    [start, edge],
    [start, y],
    [x, y],
    [x, middle(label)],
    [label.left, middle(label)],
  ];
}

/** From one row to another: straight across the gap between neighbours, or else around the left of the rows in between. */
export function directCallLine(from: Box, to: Box, em: number, lane: number): Point[] {
  const isDown = to.top > from.top;
  const [start, end] = isDown ? [from.bottom, to.top] : [from.top, to.bottom];
  if (from.top !== to.top && Math.abs(end - start) < 2.5 * em) {
    const x = from.left + (isDown ? 3.5 : 7) * em;
    return [
      [x, start],
      [x, end],
    ];
  }
  const x = from.left - (1.25 + 0.2 * lane) * em;
  const inset = (isDown ? 0.9 : -0.9) * em;
  return [
    [from.left, start - inset],
    [x, start - inset],
    [x, end + inset],
    [to.left, end + inset],
  ];
}

/** From the point at which a request enters a row, just inside the row's lower edge, up to its pod. */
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
