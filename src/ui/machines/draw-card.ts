import { drawnIcon, type IconName } from '../base/icons.tsx';
import { cardPods, RIGHT } from './card-pods.ts';
import { drawPod, type Colours, type Context } from './draw-pod.ts';
import { CARD, type Place } from '../stores/map-layout.ts';
import type { ChipView, MachineView } from './map-view.ts';
import type { PodGrid } from './pod-grid.ts';
import { API_MARKS, REAL_MARKS } from '../../observe/selectors/pod-marks.ts';

/** The parts of a worker's card and their places: those of `MachineCard`, which takes over under the pointer. */
const CHIPS = { x: 9, y: 21.5, height: 21, gap: 3, padding: 7 };

/** How a card differs from others because of what the user does or sees. */
export interface Look {
  readonly selected: boolean;
  readonly aimed: boolean;
  /** In Belief: it runs the component that believes, or it is what the component believes. */
  readonly belief: 'none' | 'believes' | 'believed';
  /** Uid of its selected pod. */
  readonly pod: string | undefined;
  /** Uids of the pods of the selected workload, on any machine. */
  readonly chosen: ReadonlySet<string>;
  readonly stale: ReadonlySet<string> | undefined;
  readonly tag: readonly [string, string] | undefined;
}

/** A worker's card in units of the map. */
export function drawCard(context: Context, colours: Colours, place: Place, view: MachineView, look: Look): void {
  const off = view.state === 'off';
  context.save();
  context.translate(place.x, place.y);
  drawFrame(context, colours, place, view, look);
  drawHead(context, colours, place, view);
  context.font = `400 11px ${colours.font}`;
  let { x } = CHIPS;
  for (const chip of view.chips) x += drawChip(context, colours, chip, x, off) + CHIPS.gap;
  context.translate(1, 1);
  drawPods(context, colours, view, look);
  context.translate(-1, -1);
  if (look.tag !== undefined) drawTag(context, colours, look.tag);
  context.restore();
}

function drawFrame(context: Context, colours: Colours, { width, height }: Place, view: MachineView, look: Look): void {
  const off = view.state === 'off';
  context.beginPath();
  context.roundRect(0.5, 0.5, width - 1, height - 1, 7.5);
  context.fillStyle = off ? colours.off : colours.raised;
  context.fill();
  const strong = look.selected || look.belief === 'believes' ? colours.accent : look.aimed ? colours.faultMark : '';
  context.strokeStyle = strong !== '' ? strong : off ? colours.offLine : colours.lineStrong;
  context.lineWidth = strong === '' ? 1 : 2;
  const dashed = view.state === 'waiting' || (look.belief === 'believed' && !off);
  if (dashed) context.setLineDash([3, 3]);
  context.stroke();
  context.setLineDash([]);
}

const ICON = 13;

function drawHead(context: Context, colours: Colours, { width }: Place, view: MachineView): void {
  const off = view.state === 'off';
  const waiting = view.state === 'waiting';
  let x = 9;
  if (view.state === 'off' || view.state === 'paused') {
    drawIcon(context, view.state === 'off' ? 'power' : 'pause', x, off ? '#ff9a66' : colours.faultMark);
    x += ICON + 4;
  }
  context.font = `500 14px ${colours.font}`;
  context.fillStyle = off ? colours.offInk : waiting ? colours.ink3 : colours.ink;
  const name = fitted(context, view.machine.name, width - 90 - x);
  context.fillText(name, x, 16.6);
  x += context.measureText(name).width + 4;
  for (const { icon } of view.faults.slice(0, 3)) {
    drawIcon(context, icon, x, colours.faultMark);
    x += ICON + 4;
  }
  context.font = `400 11px ${colours.font}`;
  context.fillStyle = off ? colours.offInk2 : colours.ink3;
  context.textAlign = 'right';
  context.fillText(view.headline, width - RIGHT - 1, 15.7);
  context.textAlign = 'left';
}

/** The text, or its beginning if it is too wide. */
export function fitted(context: Context, text: string, width: number): string {
  const whole = context.measureText(text).width;
  return whole <= width ? text : `${text.slice(0, Math.max(1, Math.floor((text.length * width) / whole) - 1))}…`;
}

function drawIcon(context: Context, name: IconName, x: number, colour: string): void {
  context.save();
  context.translate(x, 5.5);
  context.scale(ICON / 16, ICON / 16);
  context.strokeStyle = colour;
  context.lineWidth = 1.8;
  context.lineCap = 'round';
  context.lineJoin = 'round';
  context.stroke(drawnIcon(name));
  context.restore();
}

/** Returns the chip's width. */
function drawChip(context: Context, colours: Colours, chip: ChipView, x: number, off: boolean): number {
  const width = context.measureText(chip.label).width + CHIPS.padding * 2;
  const plain = chip.state === 'running' && !off;
  context.beginPath();
  context.roundRect(x + (plain ? 0 : 0.5), CHIPS.y + (plain ? 0 : 0.5), width - (plain ? 0 : 1), CHIPS.height - 1, 4);
  if (plain) {
    context.fillStyle = colours.sunken;
    context.fill();
  } else {
    const edges = {
      running: colours.offLine,
      absent: colours.line,
      paused: colours.lineStrong,
      exited: colours.faultMark,
    };
    context.strokeStyle = off ? colours.offLine : edges[chip.state];
    context.lineWidth = 1;
    context.setLineDash([3, 2]);
    context.stroke();
    context.setLineDash([]);
  }
  context.fillStyle = off
    ? colours.offInk2
    : plain
      ? colours.ink2
      : chip.state === 'exited'
        ? colours.fault
        : colours.ink3;
  context.fillText(chip.label, x + CHIPS.padding, CHIPS.y + 13.8);
  return width;
}

const grids = new WeakMap<MachineView['pods'], PodGrid>();

function gridOf({ pods }: MachineView, { belief }: Look): PodGrid {
  let grid = grids.get(pods);
  if (grid === undefined) {
    grid = cardPods(pods, 'worker', CARD.worker, belief === 'none' ? REAL_MARKS : API_MARKS);
    grids.set(pods, grid);
  }
  return grid;
}

function drawPods(context: Context, colours: Colours, view: MachineView, look: Look): void {
  const off = view.state === 'off';
  const { squares, labels, more } = gridOf(view, look);
  for (const square of squares) {
    const { pod, x, y, width, height } = square;
    drawPod(context, colours, square, off);
    if (look.pod === pod.uid) {
      context.strokeStyle = colours.accent;
      context.lineWidth = 2;
      context.beginPath();
      context.roundRect(x - 2.5, y - 2.5, width + 5, height + 5, 5);
      context.stroke();
    } else if (look.chosen.has(pod.uid)) {
      context.strokeStyle = colours.accent;
      context.lineWidth = 1;
      context.strokeRect(x - 1.5, y - 1.5, width + 3, height + 3);
    }
    if (look.stale?.has(pod.uid) === true) {
      context.strokeStyle = colours.faultMark;
      context.lineWidth = 1.8;
      context.stroke(new Path2D(`M${x - 3} ${y + 3}v-6h6M${x + width + 3} ${y + height - 3}v6h-6`));
    }
  }
  context.fillStyle = off ? colours.offInk2 : colours.ink2;
  for (const { text, x, y } of labels) context.fillText(text, x, y);
  if (more > 0) context.fillText(`+${more}`, CARD.worker.width - 36, CARD.worker.height - 4);
}

/** The changes that the believer has not heard of yet. */
function drawTag(context: Context, colours: Colours, [seen, truth]: readonly [string, string]): void {
  context.beginPath();
  context.roundRect(9.5, 19.5, 200, 25, 4);
  context.fillStyle = colours.faultWash;
  context.fill();
  context.strokeStyle = colours.faultMark;
  context.lineWidth = 1;
  context.stroke();
  context.fillStyle = colours.ink;
  context.font = `500 11px ${colours.font}`;
  context.fillText(fitted(context, seen, 184), 18, 30);
  context.font = `400 11px ${colours.font}`;
  context.fillText(fitted(context, truth, 184), 18, 41.5);
}
