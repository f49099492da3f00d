import type { Micros } from '../../sim/env.ts';
import { instant, span } from '../../observe/selectors/time-text.ts';
import type { Arrow, Episode, Item, Lane, Term } from './episode.ts';
import { offsetText, timeAxisOf, type TimeAxis } from './time-axis.ts';

export type Point = readonly [x: number, y: number];

export interface Label {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** An item on the drawing. `points`: the way of a message, or the ends of a mark. `stall`: where a stalled message was first sent. */
export interface Shape {
  readonly item: Item;
  readonly points: readonly Point[];
  readonly stall?: Point | undefined;
  readonly label?: Label | undefined;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** A low drawing has smaller text, and neither title nor legend. */
  readonly isLow: boolean;
  readonly font: number;
  readonly title: string;
  readonly start: string;
  /** The area of the lanes. */
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly lanes: readonly (Lane & { readonly y: number })[];
  readonly terms: readonly (Term & { readonly x: number; readonly y: number; readonly width: number })[];
  readonly gaps: readonly {
    readonly x: number;
    readonly width: number;
    readonly lasts: string;
    readonly name: string;
  }[];
  readonly ticks: readonly { readonly x: number; readonly text: string }[];
  /** In the order of the episode's items. */
  readonly shapes: readonly Shape[];
  readonly others: readonly Shape[];
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

const MIN_WIDTH = 960;
const MIN_LANE = 34;
const MAX_LANE = 150;
const LOW = 340;
/** The width of a letter, in parts of the font's size. It leaves room for a wider font. */
const LETTER = 0.56;
/** The width of a gap's label, in parts of the font's size. */
const GAP_LABEL = 6;
/** A lost message takes no time, so its stub has a fixed length. */
const STUB = 26;

/** The drawing grows beyond `size` if its lanes need more room. */
export function layoutOf(episode: Episode, size: Size): Layout {
  const isLow = size.height < LOW;
  const font = isLow ? 12 : 15;
  const width = Math.max(MIN_WIDTH, size.width);
  const [top, below] = isLow ? [30, 22] : [92, 68];
  const count = Math.max(1, episode.lanes.length);
  const step = Math.min(MAX_LANE, Math.max(MIN_LANE, (size.height - top - below) / count));
  const bottom = top + count * step;
  const longest = Math.max(...episode.lanes.map(({ name, host }) => Math.max(name.length, host.length)), 8);
  const [left, right] = [Math.round(longest * LETTER * (font + 1)) + 28, width - 16];
  const lanes = episode.lanes.map((lane, i) => ({ ...lane, y: Math.round(top + (i + 0.5) * step) }));
  const y = (id: string): number => lanes.find((lane) => lane.id === id)?.y ?? top;
  const margin = episode.terms.length > 0 ? 84 : 24;
  const axis = timeAxisOf(episode.items, left + margin, right - 84);
  const end = Math.max(...episode.items.map(({ until }) => until));
  const terms = episode.terms.map((term) => {
    const x = term.at < axis.from ? left : axis.x(term.at);
    const isLast = term.until >= end && !episode.terms.some(({ lane, at }) => lane === term.lane && at > term.at);
    return { ...term, x, y: y(term.lane), width: (isLast ? right : axis.x(term.until)) - x };
  });
  const isFolded = ({ at, until }: Arrow): boolean => axis.gaps.some(({ from, to }) => until > from && at < to);
  const frame = { width, height: bottom + below, isLow, font, left, right, top, bottom };
  return {
    ...frame,
    title: episode.title,
    start: instant(axis.from),
    lanes,
    terms,
    gaps: gapsOf(axis, font),
    ticks: ticksOf(episode.items, axis, font),
    shapes: labelled(
      episode.items.map((item) => shapeOf(item, axis, y)),
      frame,
      terms,
    ),
    others: episode.others.filter((arrow) => !isFolded(arrow)).map((arrow) => shapeOf(arrow, axis, y)),
  };
}

function shapeOf(item: Item, { x }: TimeAxis, y: (lane: string) => number): Shape {
  const from = y(item.lane);
  if (item.kind !== 'arrow')
    return {
      item,
      points: [
        [x(item.at), from],
        [x(item.until), from],
      ],
    };
  const start: Point = [x(item.resent ?? item.at), from];
  const via = item.via === undefined ? undefined : y(item.via);
  const last = item.isLost ? start[0] + (via === undefined ? 1 : 2) * STUB : x(item.until);
  const end: Point = [last, item.isLost ? (via ?? from) + 0.7 * (y(item.to) - (via ?? from)) : y(item.to)];
  const points: Point[] = via === undefined ? [start, end] : [start, [(start[0] + last) / 2, via], end];
  return { item, points, stall: item.resent === undefined ? undefined : [x(item.at), from] };
}

/** Gaps that follow each other share one label, if they are too narrow for their own. */
function gapsOf({ gaps, x }: TimeAxis, font: number): Layout['gaps'] {
  const joined: TimeAxis['gaps'][number][] = [];
  for (const gap of gaps) {
    const before = joined.at(-1);
    const isCrowded = x(gap.to) - x(gap.from) < GAP_LABEL * font && gap.from === before?.to;
    if (isCrowded)
      joined[joined.length - 1] = { ...before, to: gap.to, name: before.name === gap.name ? gap.name : '' };
    else joined.push(gap);
  }
  return joined.map(({ from, to, name }) => ({ x: x(from), width: x(to) - x(from), lasts: span(to - from), name }));
}

/** The times of the steps, as far as their texts fit side by side. */
function ticksOf(items: readonly Item[], axis: TimeAxis, font: number): Layout['ticks'] {
  const times: Micros[] = [...new Set(items.flatMap(({ at, until }) => [at, until]))].sort((a, b) => a - b);
  const ticks: { x: number; text: string }[] = [];
  for (const at of times) {
    const tick = { x: axis.x(at), text: offsetText(at - axis.from) };
    const before = ticks.at(-1);
    if (before === undefined || tick.x - before.x > ((before.text.length + tick.text.length) / 2 + 1) * LETTER * font)
      ticks.push(tick);
  }
  return ticks;
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

type Frame = Pick<Layout, 'font' | 'left' | 'right' | 'top' | 'bottom'>;

/** A lane repeats a label only after this distance, in parts of the font's size. */
const REPEAT_AFTER = 24;

const startOf = ({ points }: Shape): number => points[0]?.[0] ?? 0;

/** Gives each label the free place that the fewest lines cross. A label without a free place is left out. */
function labelled(shapes: readonly Shape[], frame: Frame, terms: readonly Box[]): Shape[] {
  const { font, left, right, top, bottom } = frame;
  const taken: Box[] = terms.map(({ x, y, width }) => ({ x, y, width }));
  const overlaps = (a: Box, b: Box): boolean =>
    Math.abs(a.y - b.y) < font + 2 && a.x < b.x + b.width + 4 && b.x < a.x + a.width + 4;
  const dots = shapes.flatMap(({ points }) => points.slice(1).flatMap((to, i) => along(points[i] ?? to, to, font / 3)));
  const crossings = (box: Box): number =>
    dots.filter(([x, y]) => x > box.x - 3 && x < box.x + box.width + 3 && Math.abs(y - box.y) < font * 0.7).length;
  const labels = new Map<Shape, Label>();
  // Marks have the fewest places, so they choose first.
  for (const shape of shapes.toSorted((a, b) => Number(a.item.kind === 'arrow') - Number(b.item.kind === 'arrow'))) {
    const { label: text, lane } = shape.item;
    const isNear = (other: Shape): boolean => Math.abs(startOf(other) - startOf(shape)) < REPEAT_AFTER * font;
    if ([...labels.keys()].some((other) => other.item.label === text && other.item.lane === lane && isNear(other)))
      continue;
    const width = text.length * LETTER * font;
    const [best] = placesOf(shape, width, font)
      .map(([x, y], i) => ({ x, y, width, cost: i / 4 }))
      .filter(
        (box) =>
          box.x >= left &&
          box.x + width <= right + 12 &&
          box.y > top &&
          box.y < bottom &&
          !taken.some((one) => overlaps(box, one)),
      )
      .map((box) => ({ ...box, cost: box.cost + crossings(box) }))
      .sort((a, b) => a.cost - b.cost);
    if (best === undefined) continue;
    taken.push(best);
    labels.set(shape, { text, x: best.x, y: best.y, width });
  }
  return shapes.map((shape) => ({ ...shape, label: labels.get(shape) }));
}

function along([x1, y1]: Point, [x2, y2]: Point, apart: number): Point[] {
  const count = Math.max(1, Math.ceil(Math.hypot(x2 - x1, y2 - y1) / apart));
  return Array.from({ length: count + 1 }, (_, i) => [x1 + ((x2 - x1) * i) / count, y1 + ((y2 - y1) * i) / count]);
}

/** Left ends of a label, the best first: beside a message's line, or above and below a mark. */
function placesOf({ item, points }: Shape, width: number, font: number): Point[] {
  const [[x1, y1] = [0, 0], [x2, y2] = [x1, y1]] = points.slice(-2);
  if (item.kind !== 'arrow')
    return [(x1 + x2 - width) / 2, x1 - width - 4, x2 + 4].flatMap((x): Point[] => [
      [x, y1 - font - 7],
      [x, y1 + font + 7],
    ]);
  const clear = 5 + Math.min(24, (Math.abs(x2 - x1) / Math.max(1, Math.abs(y2 - y1))) * font * 0.7);
  return [0.5, 0.35, 0.65, 0.22, 0.78].flatMap((share): Point[] => {
    const [x, y] = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
    return [
      [x + clear, y],
      [x - clear - width, y],
      [x - width / 2, y],
    ];
  });
}
