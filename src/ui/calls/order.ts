// Sorts the cards into layers with dagre, and orders each layer so that few arrows cross. Sizes play no part in this.
import { Graph, layout, type EdgeLabel, type GraphLabel, type NodeLabel } from '@dagrejs/dagre';
import { compareStrings } from '../../lib/order.ts';

export interface Link {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

/** For each layer, the ids of its cards and of the arrows that pass between them, from top to bottom. */
export type Order = readonly (readonly string[])[];

export function orderOf(unsorted: readonly Link[]): Order {
  if (unsorted.length === 0) return [];
  // dagre breaks ties by its input, which should not depend on who happened to call first.
  const links = unsorted.toSorted((a, b) => compareStrings(b.id, a.id));
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>().setGraph({ rankdir: 'LR' });
  for (const id of links.flatMap(({ from, to }) => [from, to])) graph.setNode(id, { width: 1, height: 1 });
  const between = links.filter(({ from, to }) => from !== to);
  for (const { from, to } of between) graph.setEdge(from, to, {});
  layout(graph);
  const cards = graph.nodes().map((id) => ({ id, x: graph.node(id).x ?? 0, y: graph.node(id).y ?? 0 }));
  const passing = between.flatMap(({ id, from, to }) =>
    (graph.edge(from, to).points ?? []).slice(1, -1).map((point) => ({ id, ...point })),
  );
  const all = [...cards, ...passing].sort((a, b) => a.y - b.y);
  const layers = [...new Set(cards.map(({ x }) => x))].sort((a, b) => a - b);
  return layers.map((layer) => all.flatMap(({ id, x }) => (x === layer ? id : [])));
}
