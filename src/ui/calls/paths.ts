// Draws an arrow along the way that the layout chose for it.
import type { Box, Point } from '../stores/map-layout.ts';

/** SVG path data. */
export interface Paths {
  readonly line: string;
  readonly head: string;
}

const HEAD = 10;
const PORT_DISTANCE = 16;
const LOOP_WIDTH = 18;

/** An arrow runs straight through each layer and lane that it crosses, and bends only between them. */
export interface Way {
  readonly id: string;
  readonly start: Box;
  readonly end: Box;
  readonly label: Stretch;
  readonly stretches: readonly Stretch[];
}

/** The middle and the length of a straight piece. */
export type Stretch = Point & { readonly length: number };

/** `place` gives a point's position in the picture. */
export function pathsOf(way: Way, all: readonly Way[], place: (point: Point) => Point): Paths {
  const text = (x: number, y: number): string => Object.values(place({ x, y })).map(Math.round).join(' ');
  const isLoop = way.start === way.end;
  const direction = way.end.x > way.start.x ? 1 : -1;
  const [from, to] = [portOf(way, 'start', all), portOf(way, 'end', all)];
  const arrival = isLoop ? 1 : direction;
  let [at, line] = [from, `M${text(from.x, from.y)}`];
  const bendTo = (x: number, y: number, side: number): void => {
    const middle = isLoop ? x + side * LOOP_WIDTH : (at.x + x) / 2;
    line += `C${text(middle, at.y)} ${text(middle, y)} ${text(x, y)}`;
  };
  for (const { x, y, length } of way.stretches) {
    bendTo(x - (direction * length) / 2, y, 1);
    at = { x: x + (direction * length) / 2, y };
    line += `L${text(at.x, at.y)}`;
  }
  const base = to.x - arrival * HEAD;
  bendTo(base, to.y, -1);
  return { line, head: `M${text(to.x, to.y)}L${text(base, to.y - HEAD * 0.65)}L${text(base, to.y + HEAD * 0.65)}Z` };
}

/** The arrows at one side of a card get a place each, in the order in which they come near it, so they don't cross there. */
function portOf(way: Way, end: 'start' | 'end', all: readonly Way[]): Point {
  const box = way[end];
  const approachOf = (one: Way, at: typeof end) => {
    const { x = 0, y = 0 } = one.stretches.at(at === 'start' ? 0 : -1) ?? {};
    const isRight = one.start === one.end ? at === 'start' : x > box.x;
    return { way: one, at, y, isRight };
  };
  const { isRight, y } = approachOf(way, end);
  const side = all
    .flatMap((one) => (['start', 'end'] as const).flatMap((at) => (one[at] === box ? approachOf(one, at) : [])))
    .filter((approach) => approach.isRight === isRight)
    .sort((a, b) => a.y - b.y);
  const place = side.findIndex((approach) => approach.way === way && approach.at === end) - (side.length - 1) / 2;
  const distance = Math.min(PORT_DISTANCE, (box.height - 8) / side.length);
  const middle = box.y + box.height / 2;
  // A lone arrow that nearly meets the middle runs straight on, instead of with a small kink.
  const isStraight = side.length === 1 && Math.abs(y - middle) < PORT_DISTANCE;
  return { x: isRight ? box.x + box.width : box.x, y: isStraight ? y : middle + place * distance };
}
