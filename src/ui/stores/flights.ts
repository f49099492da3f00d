import { isPerson } from '../../sim/action.ts';
import type { Protocol } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { heardLeader } from '../../observe/model/fold-raft.ts';
import { podOfProcess } from '../../observe/model/fold-traffic.ts';
import { chainOf } from '../../observe/model/history.ts';
import { hostOf, type World } from '../../observe/model/world.ts';
import { isRoutine, type Causes } from './routine.ts';
import { hasRush } from './rush.ts';

/** A packet on its way over the map. Times are milliseconds of drawing (`Flights.shown`), not virtual time. */
export interface Flight {
  readonly id: string;
  /** The machines on its way, from the sender to the receiver. */
  readonly path: readonly string[];
  /** Names the line that it is drawn along: equal for equal paths. */
  readonly line: string;
  readonly hue: Hue;
  readonly shape: 'request' | 'answer' | 'stream';
  readonly start: number;
  readonly takes: number;
  /** Between neighbours in the etcd column. */
  readonly column: boolean;
  readonly local: boolean;
  /** See `isRoutine`. The map shows such packets only on request. */
  readonly routine: boolean;
  /** The uid of the Pod that a request arrives at. */
  readonly pod?: string | undefined;
  /** The link at which a lost or stalled packet ends or waits. */
  where?: readonly [string, string];
  fate?: 'dies' | 'waits';
}

export type Hue = 'raft' | 'api' | 'watch' | 'kubelet' | 'pod' | 'dns' | 'image' | 'cloud';

export const HUES: readonly Hue[] = ['api', 'watch', 'raft', 'pod', 'dns', 'image', 'cloud', 'kubelet'];

export const HUE_WORDS: Readonly<Record<Hue, string>> = {
  raft: 'Raft',
  api: 'API',
  watch: 'watch',
  kubelet: 'kubelet',
  pod: 'pods',
  dns: 'DNS',
  image: 'images',
  cloud: 'cloud',
};

export interface Flights {
  live: Flight[];
  waiting: Map<string, Flight>;
  /** Packets per pair of machines, for speeds at which single packets are too fast to see. They fade since `cooled`. */
  heat: Map<string, { count: number; hue: Hue; from: string; to: string; routine: boolean }>;
  cooled: number;
  /** The time of `shown` and the speed at which the records being folded are drawn. */
  clock: { shown: number; virtual: number; speed: number };
  /** Milliseconds of drawing so far. They stand still while nothing runs, and so do the flights. */
  shown: number;
  /** Wall time of the last `passTime`, and whether the run has been running since. */
  passed: { readonly wall: number; readonly running: boolean };
  /** Until then, packets fly that a person caused. */
  vivid: number;
  /** When the newest packet left on each line: a packet close behind it is not drawn, because nobody could see two dots. */
  newest: Map<string, number>;
  /** When the newest packet of each colour left. */
  seen: Readonly<Record<'all' | 'notable', Map<Hue, number>>>;
}

/** Shortest time for a hop. A real millisecond would be invisible. */
export const SHORTEST = 300;
const LONGEST = 4_000;
/** Shortest time in milliseconds between two similar dots on one path. */
const CLOSEST = 45;
const MOST = 700;
/** Routine packets leave room for the others. */
const MOST_ROUTINE = 400;
const MOST_WAITING = 400;
/** From this speed on, links change colour instead. */
export const WARM_SPEED = 100;

export function createFlights(): Flights {
  return {
    live: [],
    waiting: new Map(),
    heat: new Map(),
    cooled: 0,
    clock: { shown: 0, virtual: 0, speed: 1 },
    shown: 0,
    passed: { wall: 0, running: false },
    vivid: 0,
    newest: new Map(),
    seen: { all: new Map(), notable: new Map() },
  };
}

/** Moves all flights on. Returns their time. */
export function passTime(flights: Flights, wall: number, running: boolean): number {
  const { passed } = flights;
  if (passed.running) flights.shown += Math.max(0, wall - passed.wall);
  flights.passed = { wall: Math.max(wall, passed.wall), running };
  return flights.shown;
}

/** The legend keeps a colour for this many milliseconds after its last packet. */
const REMEMBERED = 8_000;

/** `all`: with routine packets. */
export function recentHues({ seen, shown }: Flights, all: boolean): Hue[] {
  return HUES.filter((hue) => shown - (seen[all ? 'all' : 'notable'].get(hue) ?? -Infinity) < REMEMBERED);
}

/** `causes`: tells why a packet was sent. */
export function foldFlights(flights: Flights, world: World, event: TraceEvent, causes: Causes): void {
  if (event.kind === 'packet') foldPacket(flights, world, event, causes);
  else if (event.kind === 'drop') foldDrop(flights, event);
  else if (event.kind === 'connection' && event.state === 'closed') forgetConnection(flights, event.connection);
}

function foldPacket(
  flights: Flights,
  world: World,
  event: Extract<TraceEvent, { kind: 'packet' }>,
  causes: Causes,
): void {
  const from = hostOf(event.from);
  const to = hostOf(event.to);
  const protocol = event.label?.protocol ?? event.protocol;
  if (protocol === 'raft' && event.arrives !== undefined && world.members.get(from)?.role === 'leader')
    heardLeader(world.members, event.arrives, to);
  const id = `${event.connection}>${event.from}#${event.packet}`;
  flights.waiting.delete(id);
  const { path } = event;
  const local = path.length === 1;
  if (local && protocol !== 'etcd') return;
  const { shown, virtual, speed } = flights.clock;
  const hue = hueOf(protocol, from, to);
  const routine = isRoutine(world, causes, event);
  flights.seen.all.set(hue, shown);
  if (!routine) flights.seen.notable.set(hue, shown);
  const action = causes.causes.get(event.cause ?? '')?.action;
  const isInStream = action?.by === 'visitor' && event.arrives !== undefined && hasRush(world.visitors, action.url);
  if (isInStream || speed >= WARM_SPEED || flights.live.length >= (routine ? MOST_ROUTINE : MOST)) {
    for (let i = 1; i < path.length; i++) warm(flights, path[i - 1] ?? from, path[i] ?? to, hue, routine);
    return;
  }
  const start = shown + Math.min(200, Math.max(0, (event.at - virtual) / 1_000 / speed));
  const shape = event.label?.shape ?? 'request';
  const column = protocol === 'raft' || protocol === 'etcd';
  const line = `${path.join('>')}${column ? ' column' : ''}${local ? ` ${shape}` : ''}`;
  const way = `${line} ${hue} ${shape} ${routine}`;
  const close = start - (flights.newest.get(way) ?? -Infinity) < CLOSEST;
  if (close && event.arrives !== undefined && event.copy !== true) return;
  flights.newest.set(way, start);
  const latency = event.arrives === undefined ? 0 : (event.arrives - event.at) / 1_000 / speed;
  const shortest = local || protocol === 'raft' ? SHORTEST : SHORTEST * 1.6 * (path.length - 1);
  const takes = Math.min(LONGEST, Math.max(shortest, latency));
  const isDelivered = protocol === 'pod' && shape === 'request' && !routine && event.arrives !== undefined;
  const pod = isDelivered ? podOfProcess(world, event.to)?.uid : undefined;
  flights.live.push({ id, path, line, hue, shape, start, takes, local, column, routine, pod });
  if (!routine && start + takes > flights.vivid && isPersons(causes, event.cause)) flights.vivid = start + takes;
}

function isPersons(causes: Causes, cause: string | undefined): boolean {
  const first = chainOf(causes, cause).at(-1)?.action;
  return first !== undefined && isPerson(first);
}

function foldDrop(flights: Flights, event: Extract<TraceEvent, { kind: 'drop' }>): void {
  for (const flight of candidates(flights, event.connection, event.packet)) {
    // A copy comes all the way before it is known as one.
    if (event.why === 'duplicate') {
      flight.fate = 'dies';
      continue;
    }
    flight.where = event.where;
    flight.fate = event.retryAt === undefined || event.why === 'loss' ? 'dies' : 'waits';
    if (flight.fate === 'waits' && flights.waiting.size < MOST_WAITING) flights.waiting.set(flight.id, flight);
  }
}

/** A drop names a connection and a packet, not the direction: it means the newest packet that fits. */
function candidates(flights: Flights, connection: string, packet: number): Flight[] {
  for (let i = flights.live.length - 1; i >= 0; i--) {
    const flight = flights.live[i];
    if (
      flight !== undefined &&
      flight.fate === undefined &&
      flight.id.startsWith(`${connection}>`) &&
      flight.id.endsWith(`#${packet}`)
    )
      return [flight];
  }
  return [];
}

function forgetConnection(flights: Flights, connection: string): void {
  if (flights.waiting.size === 0) return;
  for (const id of [...flights.waiting.keys()]) if (id.startsWith(`${connection}>`)) flights.waiting.delete(id);
}

function warm(flights: Flights, from: string, to: string, hue: Hue, routine: boolean): void {
  if (from === to) return;
  const key = from < to ? `${from}|${to}|${routine}` : `${to}|${from}|${routine}`;
  const known = flights.heat.get(key);
  if (known === undefined) flights.heat.set(key, { count: 1, hue, from, to, routine });
  else known.count++;
}

/** Requests to etcd have the colour of API traffic. Packets from and to the registry are images. */
export function hueOf(protocol: Protocol, from: string, to: string): Hue {
  if (from === 'registry' || to === 'registry') return 'image';
  switch (protocol) {
    case 'etcd':
      return 'api';
    case 'cri':
      return 'kubelet';
    default:
      return protocol;
  }
}
