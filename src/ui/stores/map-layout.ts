// Where the map puts each part, in map units. The layout depends only on the machines and the options, so nothing moves by itself.
import { groupBy } from '../../lib/group-by.ts';

export type Role =
  'laptop' | 'door' | 'etcd' | 'control-plane' | 'balancer' | 'worker' | 'internet' | 'registry' | 'cloud';

export interface MachineInfo {
  readonly name: string;
  readonly ip: string;
  readonly role: Role;
  readonly zone?: string | undefined;
  /** Its place among the workers of its zone, after machines have come and gone. Default: their order. */
  readonly slot?: number | undefined;
  /** For narrow places: `server-0` for `k3d-mycluster-server-0`. */
  readonly shortName?: string;
  /** The name of its Docker container, if that isn't the machine's. */
  readonly container?: string;
  /** A control plane machine that is meant to run applications too, so it always has a card. */
  readonly isWorkerToo?: boolean;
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
}

export type Size = Pick<Box, 'width' | 'height'>;
export type Path = readonly Point[];

export interface LayoutOptions extends Size {
  /** For a phone: the three areas stand below each other, and the map is as high as they need. */
  readonly isUpright?: boolean;
  /** In Present, names are larger. */
  readonly isPresented?: boolean;
  readonly hasCloudController?: boolean;
  /** A Service has a load balancer in the cloud. */
  readonly hasLoadBalancer?: boolean;
  readonly hasPendingPods?: boolean;
  /** Control plane machines that run users' Pods. They get a card among the workers too. */
  readonly hosting?: readonly string[];
}

/** A row of the control plane's table. `y` is the centre of its tiles. */
export interface Row {
  readonly program: string;
  readonly y: number;
}

export interface Table extends Box {
  readonly rows: readonly Row[];
  readonly rowHeight: number;
  readonly addOnRow: number;
  /** Half the width of a component's tile. */
  readonly radius: number;
  /** The height of the line that leads from the API load balancer to each API server. */
  readonly bus: number;
  readonly columns: readonly Place[];
}

/** `entrance` is the cloud's load balancer, which is a box of its own beside the cloud's API. */
export type Site = 'internet' | 'entrance' | 'cloud' | 'registry';

export interface Layout extends Size {
  readonly options: LayoutOptions;
  readonly machines: readonly MachineInfo[];
  /** Each machine's own box: a column of the table, a card or a site. */
  readonly places: ReadonlyMap<string, Place>;
  readonly table: Table;
  /** The area of the cards. */
  readonly nodes: Box;
  readonly cards: ReadonlyMap<string, Place>;
  /** Empty unless the machines are in several zones. */
  readonly bands: readonly (Box & { readonly name: string })[];
  readonly entrance: Box;
  readonly pile: Box;
  /** The sites that have room for a fault's chip below them. */
  readonly sitesWithChips: readonly Role[];
  readonly pending: Box;
  /** From the API load balancer to the line below the API servers. */
  readonly toBus: Path;
  /** From the API load balancer to the line left of the cards. */
  readonly toTrunk: Path;
  /** From each site outside towards the cards. */
  readonly exits: Readonly<Record<Site, Path>>;
}

const PROGRAMS = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
  'kubelet',
];

/** The row of headings. */
export const HEADING = 28;
const MARGIN = 8;
/** The table's first column. */
export const LABELS = 132;
/** Between the table and the cards: kubectl, the API load balancer and the Pending Pods. */
const MIDDLE = 124;
const SITE = 88;
const MIN_CARD = 300;
const ROOMY_CARD = 420;
const MAX_COLUMNS = { usual: 82, longNames: 108 };
const MAX_ROW = 120;
/** Between the cards and the sites outside, for the visitors' traffic. */
const FAN = 56;
const MIN_HEIGHT = 244;
const MIN_ROW = 28;
const UPRIGHT_WIDTH = 374;
/** A larger cluster is drawn by zone (`machines/zones`). */
const MAX_CARDS = 12;

/** One or two cards would be mostly empty if they filled a high pane. */
const maxCardHeight = (count: number): number => (count > 2 ? 280 : 200);

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const withRole = (machines: Group, role: Role): MachineInfo[] => machines.filter((machine) => machine.role === role);

export const runsApps = ({ role, isWorkerToo }: MachineInfo): boolean => role === 'worker' || isWorkerToo === true;

export const isLarge = (machines: Group): boolean => rowCount(machines) > MAX_CARDS;

/** The machines that can join the cluster. */
export const nodeNames = (machines: Group): string[] =>
  machines.flatMap(({ name, role }) => (role === 'worker' || role === 'control-plane' ? name : []));

/** The names of the machines that run etcd. */
export function etcdHosts(machines: Group): string[] {
  const external = withRole(machines, 'etcd');
  return (external.length > 0 ? external : withRole(machines, 'control-plane')).map(({ name }) => name);
}

const tableMachines = (machines: Group): Group => [
  ...withRole(machines, 'control-plane'),
  ...withRole(machines, 'etcd'),
];

function columnStep(machines: Group, isUpright: boolean): number {
  const count = tableMachines(machines).length;
  return count <= 3 ? 62 : isUpright && count > 5 ? 34 : 46;
}

/**
 * Pixels per map unit in a pane of this size. Text grows where there is room, and shrinks only if the narrowest layout doesn't fit. Cards
 * fold to rows before that.
 */
export function scaleFor(machines: Group, pane: Size, isUpright: boolean): number {
  const table = MARGIN + LABELS + tableMachines(machines).length * columnStep(machines, isUpright);
  if (isUpright) return Math.min(1.25, pane.width / Math.max(UPRIGHT_WIDTH, table + MARGIN));
  const minWidth = table + MIDDLE + MIN_CARD + FAN + SITE + MARGIN;
  const minHeight = Math.max(MIN_HEIGHT, HEADING + rowCount(machines) * MIN_ROW + MARGIN);
  const roomy = Math.min(pane.width / (minWidth + 180), pane.height / 420);
  return Math.min(Math.max(1, roomy), pane.width / minWidth, pane.height / minHeight);
}

export function layoutOf(machines: Group, options: LayoutOptions): Layout {
  const hosting = machines.filter((machine) => !runsApps(machine) && options.hosting?.includes(machine.name));
  const nodes = [...machines.filter(runsApps), ...hosting];
  const { sites, ...areas } = (options.isUpright ? uprightAreas : wideAreas)(machines, slotCount(nodes), options);
  const grid = gridOf(nodes, areas.nodes, zonesIn(machines), maxCardHeight(slotCount(nodes)));
  const places = new Map(grid.cards);
  for (const column of areas.table.columns) places.set(column.machine.name, column);
  for (const machine of machines) {
    const box = sites[machine.role];
    if (box !== undefined) places.set(machine.name, { machine, ...box });
  }
  return { options, machines, places, width: options.width, ...areas, ...grid };
}

type Areas = Omit<Layout, 'options' | 'machines' | 'places' | 'width' | 'cards' | 'bands'> & {
  readonly sites: Partial<Record<Role, Box>>;
};

/** The control plane, the workers and the outside, from left to right. */
function wideAreas(machines: Group, count: number, options: LayoutOptions): Areas {
  const { width, height } = options;
  const bottom = height - MARGIN;
  const table = tableOf(machines, HEADING, bottom, options);
  const middle = table.x + table.width + 14;
  const left = table.x + table.width + MIDDLE;
  const { bus } = table;
  const balancer = { x: middle, y: bus - 18, width: SITE - 6, height: 36 };
  const laptop = { ...balancer, y: balancer.y - 46, height: 26 };
  const door = { ...laptop, y: laptop.y - 34 };
  const pendingTop = bus + 36;
  // With room, the load balancer stands between the cards and the visitors. Otherwise it stands above the visitors.
  const isInLine = width - left > 700;
  const outside = isInLine ? SITE + 20 + 104 : SITE;
  const sitesLeft = width - MARGIN - outside;
  const nodes = { x: left, y: HEADING, width: sitesLeft - FAN - (isInLine ? 16 : 0) - left, height: bottom - HEADING };
  const isHigh = height >= 360;
  const cloud = { x: sitesLeft, y: HEADING, width: SITE, height: isHigh ? 26 : 24 };
  const registry = { ...cloud, y: cloud.y + cloud.height + (isHigh ? 28 : 2) };
  const used = Math.min(nodes.height, count * (maxCardHeight(count) + 10) - 10);
  const highest = registry.y + registry.height + (isHigh ? 52 : 18);
  const centre = Math.max(highest, Math.min(HEADING + used / 2, bottom - (isInLine ? 120 : 214)));
  const half = isHigh ? 20 : 12;
  const entrance = { x: sitesLeft, y: centre - half, width: SITE, height: 2 * half };
  const internet = isInLine
    ? { x: sitesLeft + SITE + 20, y: centre - 42, width: 104, height: 84 }
    : { x: sitesLeft, y: centre + half + (isHigh ? 14 : 7), width: SITE, height: isHigh ? 72 : 64 };
  const pileTop = internet.y + internet.height + (isHigh ? 6 : 3);
  const exit = (box: Box, y = centreOf(box).y): Path => [
    { x: box.x, y },
    { x: sitesLeft, y },
  ];
  return {
    height,
    table,
    nodes,
    entrance,
    pile: { ...internet, y: pileTop, height: Math.min(bottom - pileTop, 170) },
    sitesWithChips: isHigh ? ['cloud', 'registry'] : [],
    sites: { laptop, door, balancer, internet, cloud, registry },
    pending: { x: middle, y: pendingTop, width: balancer.width, height: bottom - pendingTop },
    toBus: [{ x: middle, y: bus }],
    toTrunk: [
      { x: middle + balancer.width, y: bus },
      { x: left - 18, y: bus },
    ],
    exits: {
      internet: exit(internet, isInLine && options.hasLoadBalancer ? internet.y + 12 : undefined),
      entrance: exit(entrance),
      cloud: exit(cloud),
      registry: exit(registry),
    },
  };
}

/** The outside, the workers and the control plane, from top to bottom. */
function uprightAreas(machines: Group, count: number, options: LayoutOptions): Areas {
  const { width, hasPendingPods } = options;
  const rowHeight = count <= 6 ? 100 : 40;
  const nodes = { x: 16, y: 120, width: width - 44, height: Math.min(count * rowHeight, 960) };
  const pending = { ...nodes, y: nodes.y + nodes.height + 4, height: hasPendingPods ? 72 : 0 };
  const laptop = { x: 16, y: pending.y + pending.height + 24, width: SITE, height: 36 };
  const balancer = { ...laptop, x: 132 };
  const top = balancer.y + balancer.height + 10 + HEADING;
  const table = tableOf(machines, top, top + 350, options);
  const { x: middle } = centreOf(balancer);
  const internet = { x: 106, y: 6, width: 84, height: 72 };
  const entrance = { x: 222, y: 6, width: 120, height: 30 };
  const cloud = { x: 200, y: 50, width: 78, height: 28 };
  const registry = { ...cloud, x: 283 };
  const exit = (...points: Point[]): Path => [...points, { x: width - 5, y: points.at(-1)?.y ?? 0 }];
  const below = (box: Box): Path => exit({ ...centreOf(box), y: 78 }, { ...centreOf(box), y: 83 });
  const lines = { trunk: balancer.y - 12, bus: balancer.y + balancer.height + 8, right: table.x + table.width + 4 };
  return {
    height: table.y + table.height + MARGIN,
    table,
    nodes,
    entrance,
    pile: { ...internet, x: 16, height: 86 },
    sitesWithChips: [],
    pending,
    sites: { laptop, balancer, door: { ...laptop, x: 248 }, internet, cloud, registry },
    toBus: [
      { x: middle, y: balancer.y + balancer.height },
      { x: middle, y: lines.bus },
      { x: lines.right, y: lines.bus },
      { x: lines.right, y: table.bus },
    ],
    toTrunk: [
      { x: middle, y: balancer.y },
      { x: middle, y: lines.trunk },
      { x: 4, y: lines.trunk },
    ],
    exits: {
      internet: exit({ x: internet.x + internet.width, y: 42 }),
      entrance: exit({ x: entrance.x + entrance.width, y: centreOf(entrance).y }),
      cloud: below(cloud),
      registry: below(registry),
    },
  };
}

function tableOf(machines: Group, top: number, bottom: number, options: LayoutOptions): Table {
  const programs = PROGRAMS.filter((program) => program !== 'cloud-controller-manager' || options.hasCloudController);
  const hasLongNames = tableMachines(machines).some(({ name, shortName = name }) => shortName !== name);
  const header = hasLongNames || zonesIn(machines).length > 1 ? 39 : 28;
  const addOnRow = bottom - top >= 340 ? 36 : 26;
  const room = bottom - top - header - addOnRow;
  // The API servers get extra room above and below, because every wire ends there.
  const aisle = room / programs.length > 40 ? 10 : 5;
  const rowHeight = Math.min(MAX_ROW, Math.floor((room - 2 * aisle) / programs.length));
  const height = header + programs.length * rowHeight + 2 * aisle + addOnRow;
  // Spare width goes to the columns, so that their wires stand clear of their edges.
  const beside = options.isUpright ? MARGIN : MIDDLE + ROOMY_CARD + FAN + SITE + MARGIN;
  const widest = Math.floor((options.width - MARGIN - LABELS - beside) / tableMachines(machines).length);
  const maxColumn = MAX_COLUMNS[hasLongNames ? 'longNames' : 'usual'];
  const step = Math.max(columnStep(machines, options.isUpright === true), Math.min(maxColumn, widest));
  const gap = step > 70 ? 6 : step > 50 ? 4 : 2;
  const radius = Math.max(9, Math.min(16, Math.floor(rowHeight / 2) - 4, Math.floor(step / 4.4)));
  const columns = tableMachines(machines).map((machine, i): Place => {
    const own = machine.role === 'etcd' ? header + rowHeight / 2 + radius + 3 : height;
    return { machine, x: MARGIN + LABELS + i * step, y: top, width: step - gap, height: own };
  });
  return {
    x: MARGIN,
    y: top,
    width: LABELS + columns.length * step - gap,
    height,
    rowHeight,
    addOnRow,
    radius,
    bus: top + header + 2 * rowHeight + 1.5 * aisle,
    rows: programs.map((program, i) => ({ program, y: top + header + (i + 0.5) * rowHeight + Math.min(i, 2) * aisle })),
    columns,
  };
}

/** Room for a zone's name, which runs up the left edge of its band. */
const BAND = 18;

/** One column of cards. Zones lie below each other, because a zone fails as a whole. */
function gridOf(nodes: Group, area: Box, zones: readonly string[], maxHeight: number): Pick<Layout, 'cards' | 'bands'> {
  const hasZones = zones.length > 1;
  const groups = hasZones ? zones.map((name) => nodes.filter(({ zone }) => zone === name)) : [nodes];
  const slots = groups.map(slotCount);
  const rows = Math.max(
    1,
    slots.reduce((sum, count) => sum + count, 0),
  );
  const left = area.x + (hasZones ? BAND : 0);
  const width = area.x + area.width - left;
  const pitch = Math.min(maxHeight + 10, area.height / rows);
  const gap =
    [
      { above: 100, gap: 10 },
      { above: 50, gap: 6 },
    ].find(({ above }) => pitch > above)?.gap ?? 3;
  const step = pitch + gap / rows;
  const size = { width: Math.floor(width), height: Math.floor(step - gap) };
  const cards = new Map<string, Place>();
  let row = 0;
  const bands = groups.flatMap((group, index) => {
    const y = area.y + row * step;
    for (const [machine, slot] of slotsOf(group))
      cards.set(machine.name, { machine, x: Math.floor(left), y: Math.floor(y + slot * step), ...size });
    const count = slots[index] ?? 0;
    row += count;
    const band = { name: zones[index] ?? '', x: area.x, y, width: area.width, height: count * step - gap };
    return hasZones && count > 0 ? band : [];
  });
  return { cards, bands };
}

type Group = readonly MachineInfo[];

export function zonesIn(machines: Group): string[] {
  return [...new Set(machines.flatMap(({ zone }) => zone ?? []))].sort();
}

/** A machine without a slot follows those before it. */
export function slotsOf(nodes: Group): [MachineInfo, number][] {
  let next = 0;
  return nodes.map((machine) => {
    const slot = machine.slot ?? next;
    next = Math.max(next, slot + 1);
    return [machine, slot];
  });
}

/** Each zone numbers its own slots. */
function rowCount(machines: Group): number {
  const zones = groupBy(machines.filter(runsApps), ({ zone = '' }) => zone);
  return [...zones.values()].reduce((sum, nodes) => sum + slotCount(nodes), 0);
}

/** Includes the slots that machines have left. */
const slotCount = (nodes: Group): number => slotsOf(nodes).reduce((count, [, slot]) => Math.max(count, slot + 1), 0);
