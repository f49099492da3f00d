// Gives the ordered cards and arrows their coordinates. dagre's own would need half again as much height, and shrink the text.
// It works from left to right. An upright graph is the same with x and y swapped.
import type { Box, Point, Size } from '../stores/map-layout.ts';
import type { Link, Order } from './order.ts';
import { pathsOf, type Paths, type Stretch, type Way } from './paths.ts';
import { extentOf, stack, type Slot } from './stack.ts';

interface Member extends Size {
  /** Room that it needs below itself. */
  readonly annex: number;
}

export interface Route extends Paths {
  /** A straight stretch of the line, which no card and no other line comes near. */
  readonly label: Point & { readonly width: number };
}

export interface Layers extends Size {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly routes: ReadonlyMap<string, Route>;
}

export interface Room {
  readonly isUpright: boolean;
  /** Spare length for each gap between two layers. */
  readonly spread: number;
  /** The graph may be this high, if that straightens its arrows. */
  readonly height: number;
}

export const MARGIN = 10;
/** Between two cards of a layer. It has room for a fault's chip. */
export const GAP = 28;
/** A label's lane has its text above the line and a chip below it. In an upright graph, both are beside the line. */
const LANE = { length: 108, before: 22, after: 28, bend: 14 };
const UPRIGHT_LANE = { length: 54, before: 10, after: 108, bend: 18 };
/** The visitors' arrows carry no chips, so their lanes can be shorter by this much. */
const CHIP_EXCESS = 30;
/** An arrow without its label. */
const LINE = { before: 7, after: 7 };
/** Arrows that fan out need this much more length each, so that they stay apart. */
const FAN = 4;
const ROUNDS = 12;

export function layersOf(
  order: Order,
  members: ReadonlyMap<string, Member>,
  links: readonly Link[],
  room: Room,
): Layers {
  const { isUpright, spread } = room;
  const turnSize = ({ width, height }: Size): Size =>
    isUpright ? { width: height, height: width } : { width, height };
  const lane = isUpright ? UPRIGHT_LANE : { ...LANE, length: LANE.length + spread / 4 };
  const layers = order.map((ids) =>
    ids.map((id): Slot => {
      const member = members.get(id);
      if (member === undefined) return { id, y: 0, ...LINE };
      const half = turnSize(member).height / 2;
      const loop = links.some(({ from, to }) => from === id && to === id) ? lane.before + lane.after : 0;
      return { id, y: 0, before: half + loop, after: half + (member.annex || (isUpright ? GAP / 2 : GAP)) };
    }),
  );
  const crossings = crossingsOf(layers, links);
  const laneOf = ({ link, hasLabel }: Crossing): Slot => ({ id: link.id, y: 0, ...(hasLabel ? lane : LINE) });
  const height = Math.max(
    room.height - 2 * MARGIN,
    ...[...layers, ...crossings.map((gap) => gap.map(laneOf))].map(extentOf),
  );
  align(layers, crossings.flat(), height);
  const gaps = crossings.map((gap) => {
    const sorted = gap.toSorted((a, b) => a.left.y + a.right.y - b.left.y - b.right.y);
    const lanes = sorted.map(laneOf);
    stack(
      lanes,
      sorted.map((crossing) => straightEnd(crossing, gap).y),
      height,
    );
    return lanes;
  });

  const boxes = new Map<string, Box>();
  const stretches = new Map<string, Stretch[]>(links.map(({ id }) => [id, []]));
  let x = MARGIN;
  for (const [i, layer] of layers.entries()) {
    const width = Math.max(...layer.map(({ id }) => turnSize(members.get(id) ?? NOTHING).width));
    for (const { id, y } of layer) {
      const { height } = turnSize(members.get(id) ?? NOTHING);
      if (members.has(id)) boxes.set(id, { x, y: y - height / 2, width, height });
      else stretches.get(id)?.push({ x: x + width / 2, y, length: width });
    }
    x += width;
    const lanes = gaps[i] ?? [];
    const hasChips = isUpright || layer.some(({ id }) => !members.get(id)?.annex);
    const straight = lane.length - (hasChips ? 0 : CHIP_EXCESS);
    const length = straight + 2 * (lane.bend + spread * 0.375 + FAN * Math.max(0, lanes.length - 2));
    for (const { id, y } of lanes) stretches.get(id)?.push({ x: x + length / 2, y, length: straight });
    if (lanes.length > 0) x += length;
  }
  const ways = links.flatMap(({ id, from, to }): Way | [] => {
    const [start, end, own = []] = [boxes.get(from), boxes.get(to), stretches.get(id)];
    if (start === undefined || end === undefined) return [];
    const loop = { x: start.x + start.width / 2, y: start.y - lane.after, length: start.width };
    const [label = loop, ...rest] = own;
    return { id, start, end, label, stretches: start.x < end.x ? own : [label, ...rest].reverse() };
  });

  const slots = [...layers, ...gaps].flat();
  const top = Math.min(...slots.map(({ y, before }) => y - before)) - MARGIN;
  const bottom = Math.max(...slots.map(({ y, after }) => y + after)) + (isUpright ? MARGIN : 0);
  const place = (point: Point): Point =>
    isUpright ? { x: point.y - top, y: point.x } : { x: point.x, y: point.y - top };
  const widthOf = ({ label }: Way): number => (isUpright ? lane.after - 8 : label.length + lane.bend);
  return {
    ...turnSize({ width: x + (isUpright ? GAP : MARGIN), height: bottom - top }),
    boxes: new Map([...boxes].map(([id, box]) => [id, { ...place(box), ...turnSize(box) }])),
    routes: new Map(
      ways.map((way) => [
        way.id,
        { ...pathsOf(way, ways, place), label: { ...place(way.label), width: widthOf(way) } },
      ]),
    ),
  };
}

const NOTHING: Size = { width: 0, height: 0 };

/** An arrow in the gap between two layers. Its label is in its leftmost gap. */
interface Crossing {
  readonly link: Link;
  readonly left: Slot;
  readonly right: Slot;
  readonly hasLabel: boolean;
}

function crossingsOf(layers: readonly (readonly Slot[])[], links: readonly Link[]): Crossing[][] {
  return layers.slice(1).map((next, i) =>
    links.flatMap((link) => {
      const isOwn = ({ id }: Slot): boolean => id === link.id || id === link.from || id === link.to;
      const [left, right] = [layers[i]?.find(isOwn), next.find(isOwn)];
      return left && right ? { link, left, right, hasLabel: left.id !== link.id } : [];
    }),
  );
}

/** Moves each card and passing arrow towards the middle of its neighbours, from the last layer to the first and back. */
function align(layers: readonly (readonly Slot[])[], crossings: readonly Crossing[], height: number): void {
  for (const layer of layers)
    stack(
      layer,
      layer.map(() => height / 2),
      height,
    );
  for (let round = 0; round < ROUNDS; round++)
    for (const layer of round % 2 === 0 ? layers : layers.toReversed()) {
      const wanted = layer.map((slot) => {
        const own = crossings.filter(({ left, right }) => left === slot || right === slot);
        const sum = own.reduce((total, { left, right }) => total + (left === slot ? right : left).y, 0);
        return own.length === 0 ? slot.y : sum / own.length;
      });
      stack(layer, wanted, height);
    }
}

/** An arrow bends at the end where it has company, and runs straight into the other one. */
function straightEnd({ left, right }: Crossing, gap: readonly Crossing[]): Slot {
  const leaving = gap.filter((other) => other.left === left).length;
  return leaving < gap.filter((other) => other.right === right).length ? left : right;
}
