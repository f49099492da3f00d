// Sizes of the Apps view. All lengths are em of its grid, so that one font size scales the whole picture.
import type { Size } from '../widgets/panes/frame.ts';
import { shortened } from './app-pods.ts';
import type { Apps } from './apps.ts';
import type { Card, Column } from './model.ts';
import type { GroupedApps } from './namespace-groups.ts';

/** The kinds of cards that share a column. They stand above each other. */
export type Lane = readonly Card['kind'][];

export interface Arrangement {
  readonly lanes: readonly Lane[];
  /** The CSS of the grid's columns. */
  readonly template: string;
  readonly scale: number;
  /** Many rows: each gets fewer lines. */
  readonly compact: boolean;
  /** Each revision gets one line. */
  readonly isTight: boolean;
  readonly isLow: boolean;
  /** For a projector: large text, and only what the story needs. */
  readonly isLarge?: boolean;
  readonly machineWidth: number;
  /** The height that a row can count on. */
  readonly rowHeight: number;
}

const CARDS: Readonly<Record<Card['kind'], number>> = {
  visitors: 9.2,
  balancer: 9.9,
  ingress: 12.4,
  gateway: 10.2,
  route: 13.4,
  service: 12.2,
};
const LABEL = 16.4;
export const NO_NODE = 6.4;
/** A machine's column with room to spare, for two named pods side by side, for one named pod, and for a count alone. */
const WIDTHS = { wide: 15, roomy: 11.8, narrow: 7.4, least: 2.6 };
const MAX_NAMED_COLUMNS = 8;
const MAX_ROOMY_ROWS = 4;
/** A picture that is too high shrinks in these steps. Below the least scale, it loses its tiles and then gets compact. */
export const SHRINK = 0.05;
const SCALES = { least: 0.8, usual: 0.9, roomy: 0.95, most: 1.4 };

/** The heights of the machines' heads and of a row. They do not depend on the row's content, so that events move nothing. */
const HEIGHTS = { head: 4.7, lowHead: 2.4, row: 9.5, tightRow: 6.2, card: 5.8 };
const LOW_PANE = 20;
/** A narrower pane stacks the cards and rows. */
export const MIN_GRID_WIDTH = 40;

/** A Service's card grows with the longest name, so that no name is split. */
const SERVICE_NAME = { letter: 0.54, around: 3.1, widest: 18 };

function laneWidth({ services }: Apps, lane: Lane): number {
  const letters = lane.includes('service') ? Math.max(0, ...services.map(({ name }) => name.length)) : 0;
  const { letter, around, widest } = SERVICE_NAME;
  return Math.max(Math.min(widest, letters * letter + around), ...lane.map((kind) => CARDS[kind]));
}

/** `pane`: in em at scale 1. `maxScale`: a larger one has made the picture too high. */
export function arrange(
  apps: Apps & Partial<GroupedApps>,
  columns: readonly Column[],
  pane: Size,
  maxScale = Infinity,
): Arrangement {
  const { width, height } = pane;
  const widthOf = (lane: Lane): number => laneWidth(apps, lane);
  const isLow = height < LOW_PANE;
  const rows = Math.max(1, apps.rows.length);
  const head = isLow ? HEIGHTS.lowHead : HEIGHTS.head;
  const fitting = (row: number): number => Math.floor((height / (head + rows * row)) * 40) / 40;
  const isTight = rows > 2 || Math.min(maxScale, fitting(HEIGHTS.row)) < SCALES.usual;
  const machines = Math.max(1, columns.length - 1);
  const isGrouped = (apps.groups?.length ?? 0) > 0;
  const compact =
    isGrouped ||
    rows > MAX_ROOMY_ROWS ||
    maxScale < SCALES.least - 1.5 * SHRINK ||
    (rows > 2 && fitting(HEIGHTS.tightRow) < SCALES.least);
  const least = machines > MAX_NAMED_COLUMNS ? WIDTHS.least : WIDTHS.narrow;
  // A namespace's heading runs across the lanes, and needs their width even if it has folded them away.
  const labelWith = (lanes: readonly Lane[]): number =>
    isGrouped && lanes.length === 0 ? LABEL + CARDS.service : LABEL;
  const fixedWith = (lanes: readonly Lane[]): number =>
    lanes.reduce((sum, lane) => sum + widthOf(lane), labelWith(lanes) + NO_NODE);
  const choices = laneChoices(apps);
  const fits = (lanes: readonly Lane[]): boolean => (fixedWith(lanes) + machines * least) * SCALES.least <= width;
  // Spare height lets the cards stand above each other, which leaves more width to the pods.
  const tallest = (lanes: readonly Lane[]): number =>
    Math.max(0, ...lanes.map((lane) => apps.cards.filter(({ kind }) => lane.includes(kind)).length));
  const upright = choices.filter((lanes) => fits(lanes) && head + tallest(lanes) * HEIGHTS.card <= height);
  const isRoomy = (lanes: readonly Lane[]): boolean =>
    (fixedWith(lanes) + machines * WIDTHS.roomy) * SCALES.roomy <= width;
  const lanes =
    choices.slice(0, 1).find(isRoomy) ??
    upright.find(isRoomy) ??
    upright.at(-1) ??
    choices.find(fits) ??
    choices.at(-1) ??
    [];
  const fixed = fixedWith(lanes);
  // Steps keep the picture still while the pane changes a little.
  const scaleFor = (column: number): number => Math.floor((width / (fixed + machines * column)) * 40) / 40;
  const roomy = Math.min(SCALES.most, scaleFor(WIDTHS.roomy));
  const highest = compact ? 1 : fitting(isTight ? HEIGHTS.tightRow + 1 : HEIGHTS.row);
  const scale = Math.max(
    SCALES.least,
    Math.min(highest, maxScale, Math.max(roomy, Math.min(SCALES.roomy, scaleFor(least)))),
  );
  // A wide label has its notes in one line.
  const spare = Math.floor(Math.max(0, Math.min(LABEL, width / scale - fixed - machines * WIDTHS.wide)));
  const machineWidth = Math.max(least, (width / scale - fixed - spare) / machines);
  const widths = [...lanes.map(widthOf), labelWith(lanes) + spare, NO_NODE].map((em) => `${em}em`);
  return {
    lanes,
    template: `${widths.join(' ')} repeat(${machines}, ${machineWidth}em)`,
    scale,
    compact,
    isTight,
    isLow,
    machineWidth,
    rowHeight: maxScale < SCALES.least ? 0 : Math.floor((height / scale - head) / rows),
  };
}

/** On a phone, each row has the whole width, and its cards stand above it. */
export function stacked(apps: Apps, { width }: Size): Arrangement {
  const [lanes = []] = laneChoices(apps);
  const sizes = { scale: 1, machineWidth: width - 8, rowHeight: 0 };
  return { lanes, template: 'none', ...sizes, compact: false, isTight: true, isLow: true };
}

/** Each kind of card has a lane. In a narrow pane, the cards before the Services share one, and at last all cards do. */
export function laneChoices({ cards }: Apps): Lane[][] {
  const used = new Set(cards.map(({ kind }) => kind));
  const kinds = (['visitors', 'balancer', 'ingress', 'gateway', 'route', 'service'] as const).filter((kind) =>
    used.has(kind),
  );
  const apart = kinds.map((kind) => [kind]);
  if (kinds.length < 2) return [apart];
  return [apart, [kinds.slice(0, -1), kinds.slice(-1)], [kinds]];
}

/** Pods have names while there is room, then they are small marks, and then counts. */
export type Density = 'names' | 'marks' | 'counts';

const NAMED = 5.65;
const MARK = 1.5;

/** The em of a pod's letter, and of everything else between the edges of its column. */
const LETTER = 0.59;
const AROUND_NAME = 2.5;

/** Fits a Pod's name into its column. `signs`: other letters of the mark. */
export function fitName(name: string, width: number, signs = 0): string {
  return shortened(name, Math.floor((width - AROUND_NAME) / LETTER) - signs);
}

/** A tile fills its column, and shows as much of the Pod's name as fits. */
const TILE = { width: 8.4, least: 2.2, most: 4, below: 1.8 };

/** The height of a row's tiles. Undefined: they have no room. `most`: the pods of each line's fullest cell, together. */
export function tileHeight(most: number, width: number, height: number): number | undefined {
  const each = (height - 1) / most - TILE.below;
  return width < TILE.width || each < TILE.least
    ? undefined
    : Math.min(TILE.most, Math.max(TILE.least, Math.floor(each * 0.6)));
}

/** `most`: the pods in the fullest cell of a row. */
export function densityOf(most: number, width: number, compact: boolean): Density {
  const room = width - 0.4;
  if (most <= Math.floor(room / NAMED) * (compact ? 1 : 3)) return 'names';
  return most <= Math.floor(room / MARK) * (compact ? 2 : 4) ? 'marks' : 'counts';
}
