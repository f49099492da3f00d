import { RIGHT } from './card-pods.ts';
import { RING_LEFT, type Box, type Layout, type Place } from '../stores/map-layout.ts';
import { widthOf } from './pod-groups.ts';

const known = new WeakMap<Layout, readonly Box[]>();

/** The captions, and the parts of the cards that hold text. Packets pass below them. A crowd is left out, because its size makes that too slow. */
export function textAreas(layout: Layout): readonly Box[] {
  let areas = known.get(layout);
  if (areas === undefined) {
    const crowd = new Set(layout.crowd);
    areas = [
      ...layout.zones.map(({ name, x, y }) => ({ x, y, width: widthOf(name), height: CAPTION })),
      ...[...layout.places.values()].flatMap((place) => (crowd.has(place) ? [] : areasOf(layout, place))),
    ];
    known.set(layout, areas);
  }
  return areas;
}

const CAPTION = 14;
const EDGE = 5;
/** The lines above and below the ring of a machine that runs only etcd. */
const LINE = 22;

function areasOf({ column }: Layout, { machine, x, y, width, height }: Place): Box[] {
  const inside = (left: number, right: number): Box => ({
    x: x + left,
    y: y + 1,
    width: width - left - right,
    height: height - 2,
  });
  const ring = { x: x + RING_LEFT - 15, y: y + height / 2 - 15, width: 30, height: 28 };
  switch (machine.role) {
    case 'worker':
      return [inside(EDGE, RIGHT - 1)];
    case 'control-plane':
      return column.includes(machine.name) ? [ring, inside(RING_LEFT * 2, EDGE)] : [inside(EDGE, EDGE)];
    case 'etcd':
      return [ring, { x, y, width, height: LINE }, { x, y: y + height - LINE, width, height: LINE }];
    default:
      return [inside(1, 1)];
  }
}
