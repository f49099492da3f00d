// Sizes of the Apps view in Present. The text gets its size first, and the columns share whatever width is left.
import type { Size } from '../widgets/panes/frame.ts';
import type { Apps } from './apps.ts';
import { laneChoices, NO_NODE, SHRINK, type Arrangement, type Lane } from './arrangement.ts';
import type { Column } from './model.ts';

/** `readable` gives text of 20 px at 1280×720. Below `least`, the ordinary arrangement shows as much and as clearly. */
const SCALES = { least: 1, readable: 1.45, most: 1.9 };
/** In em. A higher pane gets larger text. */
const HEIGHT = 24;
const WIDTHS = { lane: 10.2, wideLane: 11.8, label: 10.2, wideLabel: 16, machine: 6.1, roomyMachine: 7.5 };
/** Large cells have less padding, so they fit as much text as ordinary cells that are this much wider. */
const SAVED_PADDING = 1;
/** The bars appear once a node has this share of its CPU or memory requested or used. */
const BUSY = { requested: 0.75, used: 0.5 };

interface Scene {
  readonly apps: Apps;
  readonly columns: readonly Column[];
  /** Some Pods are waiting for a node, so they need their column. */
  readonly hasWaitingPods: boolean;
}

/** Returns undefined if the cluster is too crowded for large text. `pane` and `maxScale` are those of `arrange`. */
export function arrangeLarge(scene: Scene, pane: Size, maxScale: number): Arrangement | undefined {
  const { apps, columns, hasWaitingPods } = scene;
  const machines = Math.max(1, columns.length - 1);
  const noNode = hasWaitingPods ? NO_NODE - SAVED_PADDING : 0;
  const fixedWith = (lanes: readonly Lane[]): number => lanes.length * WIDTHS.lane + WIDTHS.label + noNode;
  const scaleWith = (lanes: readonly Lane[]): number => pane.width / (fixedWith(lanes) + machines * WIDTHS.machine);
  const choices = laneChoices(apps);
  // A second lane spares the height that many cards or a low pane need. Otherwise, the cards leave its width to the Pods.
  const wanted = apps.cards.length > 3 || pane.height < HEIGHT ? choices : choices.slice(-1);
  const lanes = wanted.find((lanes) => scaleWith(lanes) >= SCALES.readable) ?? choices.at(-1) ?? [];
  const highest = Math.min(SCALES.most, Math.max(SCALES.readable, pane.height / HEIGHT));
  const scale = Math.floor(Math.min(scaleWith(lanes), highest, maxScale) / SHRINK + 0.001) * SHRINK;
  if (scale < SCALES.least) return undefined;

  // Spare width goes to the cards first, because every line that wraps there costs height.
  const unused = pane.width / scale - fixedWith(lanes) - machines * WIDTHS.machine;
  const laneWidth = Math.min(WIDTHS.wideLane, WIDTHS.lane + unused / Math.max(1, lanes.length));
  const free = pane.width / scale - fixedWith(lanes) - lanes.length * (laneWidth - WIDTHS.lane);
  const spare = Math.max(0, Math.min(WIDTHS.wideLabel - WIDTHS.label, free - machines * WIDTHS.roomyMachine));
  const machineWidth = (free - spare) / machines;
  const widths = [...lanes.map(() => laneWidth), WIDTHS.label + spare, noNode].map((em) => `${em}em`);
  return {
    lanes,
    template: `${widths.join(' ')} repeat(${machines}, ${machineWidth}em)`,
    scale,
    compact: false,
    isTight: false,
    isLow: !hasWaitingPods && !columns.some(isBusy),
    isLarge: true,
    machineWidth: machineWidth + SAVED_PADDING,
    rowHeight: 0,
  };
}

const isBusy = ({ load }: Column): boolean =>
  Object.values(load ?? {}).some(({ requested, used = 0 }) => requested >= BUSY.requested || used >= BUSY.used);
