// The lines between the map's machines. Control traffic stays left of the cards, and data traffic right of them.
import type { Lane } from '../stores/flights.ts';
import { cardLayoutOf } from '../stores/card-layout.ts';
import { centreOf, type Box, type Layout, type Path, type Place, type Point } from '../stores/map-layout.ts';
import type { Role, Site } from '../stores/map-layout.ts';
import { curveBetween } from './paths.ts';

const ORDER: readonly Role[] = [
  'laptop',
  'door',
  'etcd',
  'control-plane',
  'balancer',
  'worker',
  'cloud',
  'internet',
  'registry',
];
const isSite = (role: Role): role is Exclude<Site, 'entrance'> => ORDER.indexOf(role) > ORDER.indexOf('worker');

/** Undefined: the map has no line for this pair. */
export function routeOf(layout: Layout, from: string, to: string, lane: Lane): Path | undefined {
  const isData = lane === 'data' || lane === 'failing';
  const usesCards = isData || from === 'registry' || to === 'registry';
  const [a, b] = [from, to].map((host) => (usesCards && layout.cards.get(host)) || layout.places.get(host));
  if (a === undefined || b === undefined) return undefined;
  if (lane === 'etcd') return toEtcd(layout, a, b);
  if (a === b) return undefined;
  const rank = (place: Place): number => ORDER.indexOf(roleOf(layout, place));
  return rank(a) > rank(b) ? route(layout, b, a, lane)?.toReversed() : route(layout, a, b, lane);
}

/**
 * From a component to its server. In the table, the line runs up the left of a column to the machine's own API server, and up the right
 * if it leaves the machine.
 */
export function uplinkRoute(layout: Layout, host: string, program: string, server: string): Path | undefined {
  if (program === 'kube-apiserver') return routeOf(layout, host, server, 'etcd');
  const { radius, bus, columns } = layout.table;
  const column = columns.find(({ machine }) => machine.name === host);
  const outward = routeOf(layout, host, server, 'control');
  if (column === undefined) return outward;
  const { x, y } = tileOf(layout, column, program);
  const reach = Math.min(radius + 13, column.width * 0.41);
  if (server !== host) {
    const stub = [
      { x: x + radius, y },
      { x: x + reach, y },
      { x: x + reach, y: bus },
    ];
    return outward && [...stub, ...outward.slice(2)];
  }
  const top = tileOf(layout, column, 'kube-apiserver').y;
  return [
    { x: x - radius, y },
    { x: x - reach, y },
    { x: x - reach, y: top },
    { x: x - radius, y: top },
  ];
}

/** To a control plane machine's own card, from the server that its kubelet uses. */
export function cardRoute(layout: Layout, host: string, server: string): Path | undefined {
  const [from, card] = [layout.places.get(server), layout.cards.get(host)];
  return from && card && route(layout, from, card, 'control');
}

/** One path for each hop. Nothing is drawn across the machines on the way, because they have text. */
export function routeAlong(layout: Layout, hosts: readonly string[], lane: Lane): Path[] {
  if (lane === 'etcd') return [routeOf(layout, hosts[0] ?? '', hosts.at(-1) ?? '', lane) ?? []];
  // The laptop routes between a local cluster and the internet, but the map's lines skip it.
  const stops = hosts.filter((host, i) => host !== 'laptop' || i === 0 || i === hosts.length - 1);
  return stops.slice(1).map((to, i) => routeOf(layout, stops[i] ?? to, to, lane) ?? []);
}

/** A control plane machine's card counts as a worker. */
const roleOf = ({ cards }: Layout, place: Place): Role =>
  cards.get(place.machine.name) === place ? 'worker' : place.machine.role;

function route(layout: Layout, a: Place, b: Place, lane: Lane): Path | undefined {
  const [left, right] = [roleOf(layout, a), roleOf(layout, b)];
  const siteOf = (role: Site): Site =>
    role === 'cloud' && lane !== 'control' && layout.options.hasLoadBalancer ? 'entrance' : role;
  if (lane === 'raft' && layout.table.columns.includes(a)) return betweenMembers(layout, a, b);
  if (left === 'etcd' && right === 'control-plane') return toEtcd(layout, b, a).toReversed();
  if (left === 'control-plane' && right === 'balancer') return [...toBus(layout, a), ...layout.toBus.toReversed()];
  if (left === 'control-plane' && right === left) return [...toBus(layout, a), ...toBus(layout, b).toReversed()];
  if (left === 'door' && right === 'balancer' && !layout.options.isUpright) return aroundLaptop(layout, a);
  if (right === 'balancer' && left !== 'etcd') return straight(a, b);
  if (left === 'balancer' && right === 'worker') return [...layout.toTrunk, ...fromTrunk(layout, b)];
  if (left === 'worker' && right === left) return betweenNodes(layout, a, b, lane);
  if (left === 'worker' && isSite(right)) return toSite(layout, a, siteOf(right));
  if (isSite(left))
    return siteOf(left) === 'entrance' && right === 'internet' ? straight(layout.entrance, b) : undefined;
  return layout.options.isUpright
    ? uprightBypass(layout, a, b)
    : bypass(layout, a, b, isSite(right) ? siteOf(right) : undefined);
}

/** Between two boxes that stand beside or above each other. */
function straight(a: Box, b: Box): Path {
  const { x, y } = centreOf(a);
  const ends = (start: number, length: number, other: number, otherLength: number): number[] =>
    start < other ? [start + length, other] : [start, other + otherLength];
  if (x > b.x && x < b.x + b.width) return ends(a.y, a.height, b.y, b.height).map((end) => ({ x, y: end }));
  return ends(a.x, a.width, b.x, b.width).map((end) => ({ x: end, y }));
}

export function tileOf({ table }: Layout, column: Place, program: string): Point {
  return { x: centreOf(column).x, y: table.rows.find((row) => row.program === program)?.y ?? 0 };
}

function toBus(layout: Layout, column: Place): Point[] {
  const { x, y } = tileOf(layout, column, 'kube-apiserver');
  return [
    { x, y: y + layout.table.radius },
    { x, y: layout.table.bus },
  ];
}

function toEtcd(layout: Layout, server: Place, member: Place): Point[] {
  const [from, to] = [tileOf(layout, server, 'kube-apiserver'), tileOf(layout, member, 'etcd')];
  const { radius } = layout.table;
  const y = (from.y + to.y) / 2;
  return [
    { ...from, y: from.y - radius },
    { ...from, y },
    { ...to, y },
    { ...to, y: to.y + radius },
  ];
}

/** Neighbours are joined from tile to tile. Other pairs are joined above the tiles between them. */
function betweenMembers(layout: Layout, a: Place, b: Place): Point[] {
  const { radius, columns } = layout.table;
  const [from, to] = [tileOf(layout, a, 'etcd'), tileOf(layout, b, 'etcd')];
  const apart = columns.indexOf(b) - columns.indexOf(a);
  const side = Math.sign(apart) * radius;
  if (Math.abs(apart) === 1)
    return [
      { ...from, x: from.x + side },
      { ...to, x: to.x - side },
    ];
  const y = from.y - radius - (Math.abs(apart) === 2 ? 9 : 12);
  return [
    { ...from, y: from.y - radius },
    { ...from, y },
    { ...to, y },
    { ...to, y: to.y - radius },
  ];
}

function fromTrunk({ toTrunk, nodes, bands }: Layout, card: Place): Point[] {
  const { size, kubelet } = cardLayoutOf(card);
  const y = size === 'full' && kubelet ? card.y + centreOf(kubelet).y : centreOf(card).y;
  return [
    { x: toTrunk.at(-1)?.x ?? 0, y },
    { x: bands.length > 0 ? nodes.x : card.x, y },
  ];
}

function aroundLaptop({ toTrunk }: Layout, door: Place): Point[] {
  const { y } = centreOf(door);
  return [{ x: door.x + door.width, y }, { x: toTrunk.at(-1)?.x ?? 0, y }, ...toTrunk.toReversed()];
}

/** The Pod network. Failing requests have a lane of their own beside it. */
function betweenNodes({ nodes }: Layout, a: Place, b: Place, lane: Lane): Point[] {
  const x = nodes.x + nodes.width + (lane === 'failing' ? 15 : 8);
  const stub = (card: Place): Point[] => {
    const y = card.y + cardLayoutOf(card)[lane === 'failing' ? 'failingLane' : 'lane'];
    return [
      { x: card.x + card.width, y },
      { x, y },
    ];
  };
  return [...stub(a), ...stub(b).reverse()];
}

function toSite({ nodes, exits, options }: Layout, card: Place, site: Site): Point[] {
  const y = card.y + cardLayoutOf(card).port;
  const exit = exits[site].toReversed();
  const [gate = card] = exit;
  const across = options.isUpright ? [{ x: gate.x, y }] : curveBetween({ x: nodes.x + nodes.width + 18, y }, gate);
  return [{ x: card.x + card.width, y }, ...across, ...exit];
}

/** Connections that don't go through the API load balancer, such as ssh, logs and the control plane's image pulls. */
function bypass(layout: Layout, a: Place, b: Place, site: Site | undefined): Point[] | undefined {
  const { table, toTrunk, nodes, height, exits } = layout;
  const [aisle, trunk] = [table.x + table.width + 7, toTrunk.at(-1)?.x ?? 0];
  const toAisle = (place: Place): Point[] => {
    const stub = table.columns.includes(place) ? toBus(layout, place) : [{ x: place.x, y: centreOf(place).y }];
    return [...stub, { x: aisle, y: stub.at(-1)?.y ?? 0 }];
  };
  if (site === undefined && roleOf(layout, b) !== 'worker') return [...toAisle(a), ...toAisle(b).reverse()];
  const belowBalancer = layout.places.has('balancer') ? 28 : 0;
  const y = site === undefined ? table.bus + belowBalancer : height - 4;
  const start = [...toAisle(a), { x: aisle, y }];
  if (site === undefined) return [...start, { x: trunk, y }, ...fromTrunk(layout, b)];
  const exit = exits[site].toReversed();
  return [...start, ...curveBetween({ x: nodes.x + nodes.width, y }, exit[0] ?? b), ...exit];
}

/** A phone only has room for the direct connections to an API server. */
function uprightBypass(layout: Layout, a: Place, b: Place): Point[] | undefined {
  const corner = layout.toBus.slice(-2);
  const y = corner[0]?.y ?? 0;
  if (roleOf(layout, a) === 'control-plane' && roleOf(layout, b) === 'worker')
    return [
      ...toBus(layout, a),
      ...corner.toReversed(),
      { x: layout.toTrunk.at(-1)?.x ?? 0, y },
      ...fromTrunk(layout, b),
    ];
  if (roleOf(layout, b) !== 'control-plane') return undefined;
  const { x } = centreOf(a);
  return [{ x, y: a.y + a.height }, { x, y }, ...corner, ...toBus(layout, b).reverse()];
}
