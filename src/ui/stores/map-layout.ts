/** Places of all machines in map units (CSS pixels at zoom 1). They depend only on the topology and the pane's size, so nothing moves by itself. */
export type Role =
  'laptop' | 'door' | 'etcd' | 'control-plane' | 'balancer' | 'worker' | 'internet' | 'registry' | 'cloud';

export interface MachineInfo {
  readonly name: string;
  readonly ip: string;
  readonly role: Role;
  readonly zone?: string | undefined;
  /** Its place among the workers of its zone, after machines have come and gone. Default: their order. */
  readonly slot?: number | undefined;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Place extends Box {
  readonly machine: MachineInfo;
  readonly row: number;
}

export interface Zone extends Point {
  readonly name: string;
}

/** The rows of an availability zone of the cloud. */
export interface Band extends Box {
  readonly name: string;
}

export interface Layout {
  readonly places: ReadonlyMap<string, Place>;
  readonly zones: readonly Zone[];
  /** Empty, unless the machines are in several zones. */
  readonly bands: readonly Band[];
  readonly width: number;
  readonly height: number;
  /** Of workers. */
  readonly columns: number;
  /** Each column of workers has this much spare width, for its cards and the traffic beside them. */
  readonly stretch: number;
  /** The cards are wide and low. */
  readonly isLow: boolean;
  readonly lanes: Lanes;
  /** The area for pods without a machine: between the schedulers and the workers, above the load balancer. */
  readonly waiting: Box;
  /** The machines with etcd, from top to bottom. Raft's links run along them. */
  readonly column: readonly string[];
  /** The workers, if they are too many for elements of the page: then a canvas draws them. */
  readonly crowd: readonly Place[];
}

/** Positions of the links' common lines. */
export interface Lanes {
  /** Right of the laptop and of the host `door`, if there is one. */
  readonly you?: number;
  /** Between etcd's separate machines and the control plane. */
  readonly etcd: number;
  /** Right of the control plane. */
  readonly control: number;
  /** Left of the workers. */
  readonly api: number;
  /** Right of the workers: between two of them, between them and the outside, and between the sites outside. */
  readonly data: number;
  readonly external: number;
  readonly sites: number;
  /** Below everything. */
  readonly bottom: number;
  /** Above the load balancer, for links that bypass it. */
  readonly over: number;
  readonly middle: number;
}

export const CARD = {
  etcd: { width: 70, height: 112 },
  control: { width: 230, height: 112 },
  worker: { width: 227, height: 112 },
  /** A worker among many: its name and its pods. The selected one gets the size of a worker. */
  small: { width: 136, height: 50 },
} as const;
/** In a low pane, these cards fill the width and need less zoom. */
export const LOW_CARD = {
  etcd: { width: 70, height: 72 },
  control: { width: 346, height: 72 },
  worker: { width: 340, height: 72 },
} as const;
/** The largest number of workers with large cards. */
const MOST_LARGE = 6;
/** The largest number of workers that are elements of the page. */
const MOST_ELEMENTS = 150;
/** Height for pods without a machine, in a cluster of many rows. */
const MOST_WAITING = 500;
const TOP = 22;
const STEP = 122;
const LOW_STEP = 80;
const SMALL_STEP = 61;
/** Width of the sites outside. The internet's card counts visits. */
const OUTSIDE = 76;
const LEFT = 94;
/** Width of a column with etcd's separate machines. */
const ETCD_COLUMN = 98;
const COLUMN_GAP = 24;
/** Heights of a machine's links: control on the left of a worker, data on its right. */
const CONTROL_PORT = 32;
/** The distance of the etcd ring's centre from the left edge of its card. */
export const RING_LEFT = 31;

/** Spare width goes to the traffic's lanes first, and the rest to the workers' cards. */
const MAX_TRAFFIC_ROOM = 48;

/** The stretch at which a worker's card is this much wider than it has to be. */
export const stretchForCards = (extra: number): number => (extra > 0 ? extra + MAX_TRAFFIC_ROOM : extra);

export function ringOf({ x, y, height }: Box): Point {
  return { x: x + RING_LEFT, y: y + height / 2 };
}

export function isSmall({ machine, height }: Place): boolean {
  return machine.role === 'worker' && height === CARD.small.height;
}

/** A small card with the size of a large one: it stays inside the area of the workers. */
export function opened({ lanes }: Layout, { x, y }: Place): Box {
  const { width, height } = CARD.worker;
  return { x: Math.min(0, lanes.data - 12 - width - x), y: Math.min(0, lanes.bottom - 7 - height - y), width, height };
}

export function controlPort(place: Place): number {
  return place.y + (isSmall(place) ? 14 : CONTROL_PORT);
}

export function dataPort(place: Place): number {
  return place.y + place.height / 2 + (isSmall(place) ? 3 : 8);
}

/** `prefersLow`: a cluster with few workers gets low cards. */
export function layoutOf(machines: readonly MachineInfo[], stretch = 0, prefersLow = false): Layout {
  const controls = machines.filter((machine) => machine.role === 'control-plane');
  const workers = machines.filter((machine) => machine.role === 'worker');
  const etcd = machines.filter((machine) => machine.role === 'etcd');
  const grid = gridOf(etcd, controls, workers);
  const { rows, columns } = grid;
  const isLow = prefersLow && grid.step === STEP && workers.length <= MOST_LARGE;
  const [cards, step] = isLow ? [LOW_CARD, LOW_STEP] : [CARD, grid.step];
  const least = step === SMALL_STEP ? CARD.small : cards.worker;
  const spared = Math.min(MAX_TRAFFIC_ROOM, stretch);
  const gutter = spared * columns;
  const card = { ...least, width: least.width + stretch - spared };
  const controlLeft = etcd.length === 0 ? LEFT : LEFT + ETCD_COLUMN;
  const controlRight = controlLeft + cards.control.width;
  const workersLeft = controlRight + 102;
  const right = workersLeft + columns * card.width + (columns - 1) * COLUMN_GAP;
  const outsideLeft = right + gutter + 22;
  const middle = TOP + CONTROL_PORT + (rows * step - (isLow ? LOW_STEP : STEP)) / 2;
  const bottom = TOP + rows * step - 3;
  const places = new Map<string, Place>();
  const put = (machine: MachineInfo, box: Box, row: number): void =>
    void places.set(machine.name, { machine, row, ...box });
  const inGrid = (machine: MachineInfo, x: number, size: Pick<Box, 'width' | 'height'>): void => {
    const { row, column } = grid.cells.get(machine.name) ?? { row: 0, column: 0 };
    put(machine, { x: x + column * (card.width + COLUMN_GAP), y: TOP + row * step, ...size }, Math.floor(row));
  };
  for (const machine of etcd) inGrid(machine, LEFT, cards.etcd);
  for (const machine of controls) inGrid(machine, controlLeft, cards.control);
  for (const machine of workers) inGrid(machine, workersLeft, card);
  const gateway = machines.some((machine) => machine.role === 'door');
  const sites: Readonly<Record<string, Box>> = {
    laptop: { x: 6, y: gateway ? middle - 74 : middle - 32, width: 72, height: 64 },
    door: { x: 6, y: middle + 10, width: 72, height: 64 },
    balancer: { x: controlRight + 23, y: middle - 31, width: 54, height: 62 },
    internet: { x: outsideLeft, y: middle - 97, width: OUTSIDE, height: 62 },
    cloud: { x: outsideLeft, y: middle - 18, width: OUTSIDE, height: 62 },
    registry: { x: outsideLeft, y: middle + 35, width: OUTSIDE, height: 62 },
  };
  const cloud = machines.some((machine) => machine.role === 'cloud');
  for (const machine of machines) {
    const box = sites[machine.role];
    if (box !== undefined) put(machine, cloud && machine.role === 'registry' ? { ...box, y: middle + 61 } : box, 0);
  }
  const over = middle - 43;
  const caption = TOP - 17;
  const room = Math.min(over - TOP - 6, MOST_WAITING);
  return {
    places,
    waiting: { x: controlRight + 18, y: over - 6 - room, width: 66, height: room },
    zones: [
      { name: 'you', x: 6, y: caption },
      ...(etcd.length === 0 ? [] : [{ name: 'etcd', x: LEFT, y: caption }]),
      { name: 'control plane', x: controlLeft, y: caption },
      { name: 'workers', x: workersLeft, y: caption },
      { name: 'outside', x: outsideLeft, y: caption },
    ],
    bands: grid.bands.map(({ name, row }, i) => ({
      name,
      x: LEFT - 15,
      y: TOP + row * step - 3,
      width: right - LEFT + 21,
      height: ((grid.bands[i + 1]?.row ?? grid.end) - row) * step - 3,
    })),
    width: outsideLeft + OUTSIDE + 5,
    height: bottom + 7,
    columns,
    stretch,
    isLow,
    lanes: {
      ...(gateway ? { you: 86 } : {}),
      etcd: controlLeft - 13,
      control: controlRight + 12,
      api: controlRight + 89,
      data: right + 12,
      external: right + 12 + gutter / 2,
      sites: right + 12 + gutter,
      bottom,
      over,
      middle,
    },
    column: (etcd.length === 0 ? controls : etcd)
      .map((machine) => machine.name)
      .sort((a, b) => (places.get(a)?.y ?? 0) - (places.get(b)?.y ?? 0)),
    crowd:
      workers.length > MOST_ELEMENTS ? [...places.values()].filter(({ machine }) => machine.role === 'worker') : [],
  };
}

/** The layout while a machine is dragged. */
export function lifted(layout: Layout, { host, dx, dy }: { host: string; dx: number; dy: number }): Layout {
  const place = layout.places.get(host);
  if (place === undefined) return layout;
  const places = new Map(layout.places).set(host, { ...place, x: place.x + dx, y: place.y + dy });
  return { ...layout, places };
}

/** Width of the map without its workers. */
const OTHERS = 505;
/** Width of the map's pane, as a multiple of its height. */
const PANE = 2.4;

/** Up to three rows, then as many as make the map largest. Beside a crowd, the other machines take little of the width. */
function rowsFor(workers: number): number {
  if (workers <= MOST_LARGE) return 3;
  if (workers > MOST_ELEMENTS) return Math.ceil(Math.sqrt(workers));
  const sizeWith = (rows: number): number => {
    const columns = Math.ceil(workers / rows);
    return Math.min(PANE / (OTHERS + columns * (CARD.small.width + COLUMN_GAP)), 1 / (rows * SMALL_STEP));
  };
  let best = 3 * SPAN;
  for (let rows = best; rows < workers; rows++) if (sizeWith(rows) > sizeWith(best)) best = rows;
  return best;
}

/** Number of rows of small cards beside a control-plane machine. */
const SPAN = 2;

interface Cell {
  /** A column with few machines stands between two rows. */
  readonly row: number;
  readonly column: number;
}

interface Grid {
  /** Of workers. */
  readonly rows: number;
  /** From one row to the next. */
  readonly step: number;
  readonly columns: number;
  readonly cells: ReadonlyMap<string, Cell>;
  readonly bands: readonly { readonly name: string; readonly row: number }[];
  /** The row after the last band. */
  readonly end: number;
}

type Group = readonly MachineInfo[];

/** Rows and columns of the machines. Zones lie one below the other, because a zone fails as a whole. */
function gridOf(etcd: Group, controls: Group, workers: Group): Grid {
  const zones = zonesIn([...controls, ...workers]);
  const inZone = (group: Group, name: string): Group => group.filter(({ zone }) => zone === name);
  const slots =
    zones.length < 2 ? slotCount(workers) : zones.reduce((sum, name) => sum + slotCount(inZone(workers, name)), 0);
  const small = slots > MOST_LARGE && slots <= MOST_ELEMENTS;
  const step = small ? SMALL_STEP : STEP;
  const span = small ? SPAN : 1;
  if (zones.length < 2 || slots > MOST_ELEMENTS) {
    const rows = Math.max(3 * span, controls.length * span, etcd.length * span, rowsFor(slots));
    const cells = new Map<string, Cell>();
    const put = (group: Group, count: number, height: number): void => {
      const lift = (rows - Math.min(rows, Math.max(1, count) * height)) / 2;
      group.forEach(({ name, slot = -1 }, i) => {
        const at = (slot < 0 ? i : slot) * height;
        cells.set(name, { row: lift + (at % rows), column: Math.floor(at / rows) });
      });
    };
    put(etcd, etcd.length, span);
    put(controls, controls.length, span);
    put(workers, slots, 1);
    return { rows, step, columns: Math.max(1, Math.ceil(slots / rows)), cells, bands: [], end: 0 };
  }
  const depth = Math.max(3 * span, controls.length * span, rowsFor(slots));
  // No row holds workers of two zones.
  const columns = Math.max(
    1,
    Math.ceil(slots / (small && depth > zones.length ? depth - (depth % zones.length) : depth)),
  );
  const cells = new Map<string, Cell>();
  let row = 0;
  const bands = zones.map((name) => {
    const band = { name, row };
    const [members, deciders, hosts] = [inZone(etcd, name), inZone(controls, name), inZone(workers, name)];
    for (const group of [members, deciders])
      group.forEach((machine, i) => cells.set(machine.name, { row: band.row + i * span, column: 0 }));
    hosts.forEach(({ name: host, slot = -1 }, i) => {
      const at = slot < 0 ? i : slot;
      cells.set(host, { row: band.row + Math.floor(at / columns), column: at % columns });
    });
    row += Math.max(1, members.length * span, deciders.length * span, Math.ceil(slotCount(hosts) / columns));
    return band;
  });
  return { rows: Math.max(3 * span, row), step, columns, cells, bands, end: row };
}

function zonesIn(machines: Group): string[] {
  return [...new Set(machines.flatMap(({ zone }) => zone ?? []))].sort();
}

/** Places of workers, with those that a machine has left. */
function slotCount(workers: Group): number {
  return workers.reduce((most, { slot = -1 }, i) => Math.max(most, (slot < 0 ? i : slot) + 1), 0);
}

/** The machines after one has come or gone. All others keep their places, and a new one takes the first free place. */
export function machinesAfter(machines: Group, changed: MachineInfo, state: 'created' | 'deleted'): MachineInfo[] {
  const counts = new Map<string, number>();
  const inZones = zonesIn(machines).length > 1;
  const placeOf = ({ zone = '' }: MachineInfo): string => (inZones ? zone : '');
  const settled = machines.map((machine): MachineInfo => {
    if (machine.role !== 'worker') return machine;
    const next = counts.get(placeOf(machine)) ?? 0;
    counts.set(placeOf(machine), next + 1);
    return { ...machine, slot: machine.slot ?? next };
  });
  const others = settled.filter(({ name }) => name !== changed.name);
  if (state === 'deleted') return others;
  const taken = new Set(
    others.flatMap((machine) => (placeOf(machine) === placeOf(changed) ? (machine.slot ?? []) : [])),
  );
  let slot = 0;
  while (taken.has(slot)) slot++;
  return [...others, { ...changed, slot }];
}
