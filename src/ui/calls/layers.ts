// Places cards in layers with dagre, and finds a way for each arrow between them.
// It works from left to right. An upright graph is the same with x and y swapped.
import { Graph, layout as runDagre, type EdgeLabel, type GraphLabel, type NodeLabel } from '@dagrejs/dagre';
import type { Box, Point, Size } from '../stores/map-layout.ts';
import { pathsOf, type Paths, type Way } from './paths.ts';

export interface Link {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

interface Member extends Size {
  readonly id: string;
  /** Room that it needs below itself. */
  readonly annex: number;
}

export interface Route extends Paths {
  /** A straight stretch of the line, which no card and no other line comes near. */
  readonly label: Point & { readonly width: number };
}

export interface Layers extends Size {
  readonly count: number;
  readonly boxes: ReadonlyMap<string, Box>;
  readonly routes: ReadonlyMap<string, Route>;
}

export const MARGIN = 10;
/** Between two cards of a layer. It has room for a fault's chip. */
export const GAP = 28;
const SEPARATION = 6;
/** A label's lane has its text above the line and a chip below it. In an upright graph, both are beside the line. */
const LANE = { width: 84, height: 42 };
const UPRIGHT_LANE = { width: 40, height: 112 };
const BEND = 14;
const UPRIGHT_BEND = 24;

interface Options {
  readonly isUpright: boolean;
  /** Spare length for each gap between two layers. */
  readonly spread: number;
}

export function layersOf(members: readonly Member[], links: readonly Link[], { isUpright, spread }: Options): Layers {
  if (members.length === 0) return { boxes: new Map(), routes: new Map(), count: 0, width: 0, height: 0 };
  const turnSize = ({ width, height }: Size): Size =>
    isUpright ? { width: height, height: width } : { width, height };
  const turn = ({ x, y }: Point): Point => (isUpright ? { x: y, y: x } : { x, y });
  const lane = isUpright ? UPRIGHT_LANE : { ...LANE, width: LANE.width + spread * 0.25 };
  const bend = isUpright ? UPRIGHT_BEND : BEND + spread * 0.375;
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ rankdir: 'LR', ranksep: bend, nodesep: SEPARATION, edgesep: 2 * SEPARATION, marginx: MARGIN });
  const loops = new Set(links.flatMap(({ from, to }) => (from === to ? from : [])));
  for (const member of members) {
    const { width, height } = turnSize(member);
    // Arrows meet a node in its middle, so an annex or a loop gets its room on both sides.
    const room = Math.max(member.annex, loops.has(member.id) ? lane.height : 0);
    graph.setNode(member.id, { width, height: height + 2 * room + (isUpright ? GAP / 2 : GAP) - SEPARATION });
  }
  // dagre would put a long arrow's label into a layer of cards. As a node, it stays in the first gap.
  const forward = forwardLinks(members, links);
  for (const { id, from, to } of forward.values()) {
    graph.setNode(id, { ...lane });
    graph.setEdge(from, id, { weight: 2 });
    graph.setEdge(id, to, { weight: 1 });
  }
  runDagre(graph);

  const centreOf = (id: string): Point => ({ x: graph.node(id).x ?? 0, y: graph.node(id).y ?? 0 });
  const widths = new Map<number, number>();
  for (const id of graph.nodes())
    widths.set(centreOf(id).x, Math.max(graph.node(id).width, widths.get(centreOf(id).x) ?? 0));
  const boxes = new Map(
    members.map((member) => {
      const { x, y } = centreOf(member.id);
      const [width, { height }] = [widths.get(x) ?? 0, turnSize(member)];
      return [member.id, { x: x - width / 2, y: y - height / 2, width, height }];
    }),
  );
  const offset = isUpright ? 8 - lane.height / 2 : 0;
  const ways = links.flatMap(({ id, from, to }): Way | [] => {
    const [start, end, link] = [boxes.get(from), boxes.get(to), forward.get(id)];
    if (start === undefined || end === undefined) return [];
    if (link === undefined) {
      const label = { x: start.x + start.width / 2, y: start.y - lane.height * 0.7 };
      return { id, start, end, label, stretches: [{ ...label, length: start.width }] };
    }
    const label = { x: centreOf(id).x, y: centreOf(id).y + offset };
    const crossings = (graph.edge(id, link.to).points ?? []).slice(1, -1).filter(({ x }) => widths.has(x));
    const stretches = [label, ...crossings].map(({ x, y }) => ({ x, y, length: widths.get(x) ?? 0 }));
    return { id, start, end, label, stretches: link.from === from ? stretches : stretches.reverse() };
  });

  // The room that only kept a node's middle in place is cut off.
  const spans = [
    ...members.map(({ id, annex }) => {
      const { y = 0, height = 0 } = boxes.get(id) ?? {};
      return [y - (isUpright ? annex : 0), y + height + (annex || (isUpright ? 0 : GAP - MARGIN))];
    }),
    ...ways.flatMap(({ label, stretches }) => [
      [label.y - offset - lane.height / 2, label.y - offset + lane.height / 2],
      stretches.map(({ y }) => y),
    ]),
  ].flat();
  const top = Math.min(...spans) - MARGIN;
  const place = ({ x, y }: Point): Point => turn({ x, y: y - top });
  const labelWidth = isUpright ? lane.height - 16 : lane.width + Math.min(bend, 2 * BEND);
  const { width, height } = turnSize({ width: graph.graph().width ?? 0, height: Math.max(...spans) + MARGIN - top });
  return {
    width,
    height: isUpright ? height + GAP - MARGIN : height,
    count: Math.ceil(widths.size / 2),
    boxes: new Map([...boxes].map(([id, box]) => [id, { ...place(box), ...turnSize(box) }])),
    routes: new Map(
      ways.map((way) => [way.id, { ...pathsOf(way, ways, place), label: { ...place(way.label), width: labelWidth } }]),
    ),
  };
}

/** The links without loops, and with those reversed that close a cycle. dagre might reverse only half of an arrow, between its label and a card. */
function forwardLinks(members: readonly Member[], links: readonly Link[]): Map<string, Link> {
  const forward = new Map<string, Link>();
  const [seen, path] = [new Set<string>(), new Set<string>()];
  const visit = (card: string): void => {
    if (seen.has(card)) return;
    seen.add(card);
    path.add(card);
    for (const { id, from, to } of links.filter((link) => link.from === card && link.to !== card)) {
      forward.set(id, path.has(to) ? { id, from: to, to: from } : { id, from, to });
      visit(to);
    }
    path.delete(card);
  };
  for (const { id } of members.toSorted((a, b) => b.annex - a.annex)) visit(id);
  return forward;
}
