import type { Picture } from '../stores/trace-store.ts';
import { timerShare } from '../../observe/model/leaders.ts';
import { HUES, type Flight, type Flights, type Hue } from '../stores/flights.ts';
import { RING_LEFT, type Box, type Layout, type Point } from '../stores/map-layout.ts';
import { alongPath, cutPoint, routeAlong, routeOf, shareNear } from '../selectors/map-routes.ts';
import { ARRIVAL, drawArrival } from './draw-arrivals.ts';
import { textAreas } from './text-areas.ts';

/** Colours of the canvas, read from the same custom properties as all others, once per theme. */
export interface Ink {
  readonly fill: Readonly<Record<Hue, string>>;
  readonly edge: Readonly<Record<Hue, string>>;
  readonly raised: string;
  readonly fault: string;
  readonly ink: string;
}

export function readInk(element: Element): Ink {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const all = (suffix: string): Record<Hue, string> => {
    const found: Record<Hue, string> = {
      raft: '',
      api: '',
      watch: '',
      kubelet: '',
      pod: '',
      dns: '',
      image: '',
      cloud: '',
    };
    for (const hue of HUES) found[hue] = token(`${hue}${suffix}`);
    return found;
  };
  return {
    fill: all(''),
    edge: all('-edge'),
    raised: token('raised'),
    fault: token('fault-mark'),
    ink: token('ink-2'),
  };
}

export interface Scene {
  readonly layout: Layout;
  readonly model: Picture;
  readonly ink: Ink;
  /** With routine packets. */
  readonly all: boolean;
  readonly faded: boolean;
  readonly reduced: boolean;
  readonly podBox: (uid: string) => Box | undefined;
}

export function drawScene(context: CanvasRenderingContext2D, scene: Scene): void {
  const { flights } = scene.model;
  drawTimers(context, scene);
  const alpha = scene.faded ? 0.4 : 1;
  context.globalAlpha = alpha;
  drawWarmth(context, scene);
  for (const routine of scene.all ? [true, false] : [false]) {
    context.globalAlpha = routine ? alpha * 0.6 : alpha;
    for (const flight of flights.live)
      if (flight.routine === routine) drawFlight(context, scene, flight, flights.shown);
  }
  drawQueues(context, scene);
  context.globalAlpha = 1;
  for (const { x, y, width, height } of textAreas(scene.layout)) context.clearRect(x, y, width, height);
  context.fillStyle = context.strokeStyle = scene.ink.fill.pod;
  for (const flight of scene.faded ? [] : flights.live) {
    const elapsed = flights.shown - flight.start - flight.takes;
    const pod = flight.pod && elapsed > 0 && flight.fate === undefined && scene.podBox(flight.pod);
    if (pod) drawArrival(context, scene.layout, flight, pod, scene.reduced ? ARRIVAL : elapsed);
  }
}

/** Forgets the packets that have arrived, and lets the links cool. */
export function settle(flights: Flights): void {
  const { shown, heat } = flights;
  flights.live = flights.live.filter((flight) => shown < endOf(flight));
  const kept = 0.88 ** ((shown - flights.cooled) / 40);
  flights.cooled = shown;
  for (const [key, warmth] of heat) {
    warmth.count *= kept;
    if (warmth.count < 0.3) heat.delete(key);
  }
}

/** Equal for scenes that look the same. Undefined: something moves. */
export function stillOf(scene: Pick<Scene, 'model' | 'all'>): string | undefined {
  const { live, heat, waiting } = scene.model.flights;
  if ([...live, ...heat.values()].some(({ routine }) => scene.all || !routine)) return undefined;
  return `${waiting.size} ${timersOf(scene).join(' ')}`;
}

function endOf(flight: Flight): number {
  return flight.start + flight.takes + (flight.fate !== undefined ? 420 : flight.pod ? ARRIVAL : 0);
}

const lines = new WeakMap<Layout, Map<string, readonly Point[] | null>>();

function lineOf(layout: Layout, flight: Flight): readonly Point[] | undefined {
  let known = lines.get(layout);
  if (known === undefined) {
    known = new Map();
    lines.set(layout, known);
  }
  let line = known.get(flight.line);
  if (line === undefined) {
    line = (flight.local ? localPath(layout, flight) : routeAlong(layout, flight.path, flight.column)) ?? null;
    known.set(flight.line, line);
  }
  return line ?? undefined;
}

/** The path between the API server and etcd of one machine: from its chip to the top of the ring. */
function localPath(layout: Layout, flight: Flight): readonly Point[] | undefined {
  const place = layout.places.get(flight.path[0] ?? '');
  if (place === undefined || place.machine.role !== 'control-plane') return undefined;
  const y = place.y + place.height / 2 - 24;
  const path = [
    { x: place.x + RING_LEFT * 2, y },
    { x: place.x + RING_LEFT, y },
  ];
  return flight.shape === 'request' ? path : path.reverse();
}

function drawFlight(context: CanvasRenderingContext2D, scene: Scene, flight: Flight, wall: number): void {
  const path = lineOf(scene.layout, flight);
  let share = (wall - flight.start) / flight.takes;
  if (path === undefined || share < 0 || (share > 1 && flight.fate === undefined)) return;
  if (scene.reduced) share = share < 0.5 ? 0.25 : 0.75;
  const end = stopShare(scene, flight, path);
  if (flight.fate !== undefined && share >= end) {
    if (flight.fate === 'waits') return;
    const dying = Math.min(1, (wall - flight.start - flight.takes * end) / 400);
    drawBurst(context, scene, alongPath(path, end), flight, dying);
    return;
  }
  const point = alongPath(path, share);
  if (flight.hue === 'pod' && flight.shape === 'request' && !flight.routine) drawLane(context, scene.ink, path);
  if (flight.shape === 'stream')
    drawTail(context, scene.ink, flight.hue, alongPath(path, Math.max(0, share - 0.05)), point);
  drawPacket(context, scene.ink, flight, point);
}

/** Requests also travel where the map has no link, such as between two workers. */
function drawLane(context: CanvasRenderingContext2D, ink: Ink, path: readonly Point[]): void {
  context.beginPath();
  for (const { x, y } of path) context.lineTo(x, y);
  context.strokeStyle = ink.fill.pod;
  context.lineWidth = 1.5;
  context.stroke();
}

function stopShare(scene: Scene, flight: Flight, path: readonly Point[]): number {
  if (flight.where === undefined) return 1;
  const point = cutPoint(scene.layout, flight.where[0], flight.where[1]);
  return point === undefined ? 0.5 : Math.max(0.02, shareNear(path, point) - 0.03);
}

/** Grey and green look alike to some eyes: images are diamonds, and calls to the cloud are triangles. */
const CORNERS: Partial<Readonly<Record<Hue, readonly (readonly [number, number])[]>>> = {
  image: [
    [0, -1.25],
    [1.25, 0],
    [0, 1.25],
    [-1.25, 0],
  ],
  cloud: [
    [0, -1.25],
    [1.25, 1],
    [-1.25, 1],
  ],
};

function drawPacket(context: CanvasRenderingContext2D, ink: Ink, flight: Flight, at: Point): void {
  const ring = flight.shape === 'answer';
  const r = (flight.routine ? 3 : 4.6) - (ring ? 0.4 : 0);
  const corners = CORNERS[flight.hue];
  context.beginPath();
  if (corners === undefined) context.arc(at.x, at.y, r, 0, Math.PI * 2);
  else for (const [x, y] of corners) context.lineTo(at.x + x * r, at.y + y * r);
  context.closePath();
  context.fillStyle = ring ? ink.raised : ink.fill[flight.hue];
  context.strokeStyle = ink.edge[flight.hue];
  context.lineWidth = ring ? 2 : 1.2;
  context.fill();
  context.stroke();
}

function drawTail(context: CanvasRenderingContext2D, ink: Ink, hue: Hue, from: Point, to: Point): void {
  const alpha = context.globalAlpha;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy);
  if (length < 0.5) return;
  context.globalAlpha = alpha * 0.45;
  context.beginPath();
  context.moveTo(to.x - (dx / length) * 14, to.y - (dy / length) * 14);
  context.lineTo(to.x, to.y);
  context.strokeStyle = ink.edge[hue];
  context.lineWidth = 2;
  context.lineCap = 'round';
  context.stroke();
  context.globalAlpha = alpha;
}

const RAYS = [
  [-1, -1],
  [1, -1],
  [-1, 1],
  [1, 1],
  [-1.25, 0],
  [1.25, 0],
] as const;

/** The packet fades at the cut in a burst of short rays. */
function drawBurst(context: CanvasRenderingContext2D, scene: Scene, at: Point, flight: Flight, share: number): void {
  const alpha = context.globalAlpha;
  context.globalAlpha = alpha * (1 - share) * 0.7;
  drawPacket(context, scene.ink, flight, at);
  context.globalAlpha = alpha * (1 - share * share);
  context.beginPath();
  const inner = 4.6 + share * 2;
  const outer = inner + 2.6;
  for (const [x, y] of RAYS) {
    context.moveTo(at.x + x * inner, at.y + y * inner);
    context.lineTo(at.x + x * outer, at.y + y * outer);
  }
  context.strokeStyle = scene.ink.fault;
  context.lineWidth = 1.5;
  context.lineCap = 'round';
  context.stroke();
  context.globalAlpha = alpha;
}

const QUEUE_SHOWN = 6;

/** Stalled packets queue in front of the link, the oldest first. Routine ones are shown, too, because they tell what a cut does. */
function drawQueues(context: CanvasRenderingContext2D, scene: Scene): void {
  const queues = new Map<string, number>();
  for (const flight of scene.model.flights.waiting.values()) {
    const path = lineOf(scene.layout, flight);
    if (path === undefined || flight.where === undefined) continue;
    const key = `${flight.path[0]}>${flight.where[0]}|${flight.where[1]}`;
    const place = queues.get(key) ?? 0;
    queues.set(key, place + 1);
    if (place >= QUEUE_SHOWN) continue;
    const length = path.reduce(
      (sum, point, i) =>
        sum + (i === 0 ? 0 : Math.hypot(point.x - (path[i - 1]?.x ?? 0), point.y - (path[i - 1]?.y ?? 0))),
      0,
    );
    const back = length === 0 ? 0 : (place * 9.5 + 6) / length;
    drawPacket(context, scene.ink, flight, alongPath(path, Math.max(0.02, stopShare(scene, flight, path) - back)));
  }
}

/** From 100× on and in a rush of visitors, the colour of a link shows its number of packets. */
function drawWarmth(context: CanvasRenderingContext2D, scene: Scene): void {
  for (const warmth of scene.model.flights.heat.values()) {
    if (warmth.routine && !scene.all) continue;
    const path = routeOf(scene.layout, warmth.from, warmth.to, warmth.hue === 'raft');
    if (path !== undefined) {
      context.beginPath();
      path.forEach((point, i) => (i === 0 ? context.moveTo(point.x, point.y) : context.lineTo(point.x, point.y)));
      context.strokeStyle = scene.ink.fill[warmth.hue];
      const alpha = context.globalAlpha;
      context.globalAlpha = alpha * Math.min(0.85, 0.15 + Math.log2(1 + warmth.count) / 12);
      context.lineWidth = 1.5 + Math.min(3, Math.log2(1 + warmth.count) / 3);
      context.stroke();
      context.globalAlpha = alpha;
    }
  }
}

/** Between two heartbeats, a follower waits for a tenth of its election time-out at most. */
const USUAL_WAIT = 0.15;

/** The share of its election time-out that each follower has waited; a heartbeat empties it. The usual wait counts as routine. */
function timersOf({ model: { world }, all }: Pick<Scene, 'model' | 'all'>): (readonly [string, number])[] {
  return [...world.members.values()].flatMap(({ host, role, heardAt, electionTimeout }) => {
    const share = timerShare(world.now, heardAt, electionTimeout);
    const hidden = role === 'leader' || world.machines.get(host)?.state === 'off' || (!all && share < USUAL_WAIT);
    return hidden ? [] : [[host, share] as const];
  });
}

function drawTimers(context: CanvasRenderingContext2D, scene: Scene): void {
  context.lineWidth = 2.5;
  context.lineCap = 'butt';
  for (const [host, share] of timersOf(scene)) {
    const place = scene.layout.places.get(host);
    if (place === undefined) continue;
    context.globalAlpha = scene.faded ? 0.34 : 1;
    context.beginPath();
    context.arc(place.x + RING_LEFT, place.y + place.height / 2, 20, -Math.PI / 2, -Math.PI / 2 + share * Math.PI * 2);
    context.strokeStyle = scene.ink.fill.raft;
    context.stroke();
  }
  context.globalAlpha = 1;
}
