import { colourOf, COLOURS } from '../../observe/model/colours.ts';
import type { PodShape, PodView } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import type { PodSquare } from './pod-grid.ts';
import { partsOf, type Paint } from './pod-parts.ts';

export type Context = CanvasRenderingContext2D;

/** Colours for the canvas: the same custom properties as everywhere, read once per theme. */
export interface Colours {
  readonly raised: string;
  readonly sunken: string;
  readonly line: string;
  readonly lineStrong: string;
  readonly link: string;
  readonly ink: string;
  readonly ink2: string;
  readonly ink3: string;
  readonly accent: string;
  readonly fault: string;
  readonly faultMark: string;
  readonly faultWash: string;
  readonly off: string;
  readonly offLine: string;
  readonly offInk: string;
  readonly offInk2: string;
  /** The colour of a pod's revision. */
  readonly app: (pod: PodView) => string;
  readonly onApp: string;
  readonly unknown: string;
  readonly crash: string;
  readonly font: string;
  readonly mono: string;
}

export function readColours(element: Element, world: () => World): Colours {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  const apps = Array.from({ length: COLOURS + 1 }, (_, i) => token(`app-${i}`));
  return {
    raised: token('raised'),
    sunken: token('sunken'),
    line: token('line'),
    lineStrong: token('line-strong'),
    link: token('link'),
    ink: token('ink'),
    ink2: token('ink-2'),
    ink3: token('ink-3'),
    accent: token('accent'),
    fault: token('fault'),
    faultMark: token('fault-mark'),
    faultWash: token('fault-wash'),
    off: token('off'),
    offLine: token('off-line'),
    offInk: token('off-ink'),
    offInk2: token('off-ink-2'),
    app: ({ revision }) => apps[colourOf(world(), revision)] ?? '',
    onApp: token('on-app'),
    unknown: token('phase-unknown'),
    crash: token('phase-crash'),
    font: token('font-ui'),
    mono: token('font-mono'),
  };
}

export interface PodSpot {
  readonly x: number;
  readonly y: number;
  readonly size: number;
  /** Its machine has no power. */
  readonly off: boolean;
}

/** The mark of a pod, as `PodMark` draws it with elements. */
export function drawPod(context: Context, colours: Colours, square: Omit<PodSquare, 'margin'>, off: boolean): void {
  const { pod, x, y, width, height, lines } = square;
  const paints: Readonly<Record<Paint, string>> = {
    app: off ? colours.offInk2 : colours.app(pod),
    fault: width > height ? colours.fault : colours.crash,
    faint: off ? colours.offInk2 : colours.unknown,
  };
  context.save();
  context.translate(x, y);
  for (const { d, fill, stroke, width: line = 1, dash = [], opacity = 1 } of partsOf(pod.shape, width, height)) {
    const path = new Path2D(d);
    context.globalAlpha = opacity;
    if (fill !== undefined) {
      context.fillStyle = paints[fill];
      context.fill(path);
    }
    if (stroke === undefined) continue;
    context.strokeStyle = paints[stroke];
    context.lineWidth = line;
    context.setLineDash(dash);
    context.stroke(path);
  }
  context.globalAlpha = 1;
  context.textAlign = 'center';
  context.fillStyle = isSolid(pod.shape) ? colours.onApp : off ? colours.offInk2 : colours.ink;
  for (const line of lines) {
    context.font = `500 ${line.size}px ${line.mono ? colours.mono : colours.font}`;
    context.fillText(line.text, line.x, line.y);
  }
  context.restore();
}

function isSolid(shape: PodShape): boolean {
  return shape === 'running' || shape === 'crash';
}

/** From this many pixels on, a square has room for its shape. */
const SMALLEST_SHAPE = 7;

/** How much of a square of a few pixels is visible in each state, where no shape fits in. */
const STRENGTH: Readonly<Record<PodShape, number>> = {
  running: 1,
  crash: 1,
  terminating: 0.6,
  pending: 0.45,
  unready: 0.45,
  pull: 1,
  unknown: 0.3,
  done: 0.3,
};

/** The same mark with a few pixels of the screen: full, hollow or faint. */
export function drawSmallPod(context: Context, colours: Colours, pod: PodView, { x, y, size, off }: PodSpot): void {
  const { shape } = pod;
  if (shape !== 'running' && size >= SMALLEST_SHAPE)
    return drawPod(context, colours, { pod, x, y, width: size, height: size, lines: [] }, off);
  const colour = shape === 'crash' || shape === 'pull' ? colours.crash : off ? colours.offInk2 : colours.app(pod);
  if (context.fillStyle !== colour) context.fillStyle = colour;
  if (isSolid(shape)) {
    context.fillRect(x, y, size, size);
    return;
  }
  context.globalAlpha = size < 4 ? STRENGTH[shape] : shape === 'unknown' || shape === 'done' ? 0.55 : 1;
  if (size < 4) context.fillRect(x, y, size, size);
  else {
    context.strokeStyle = colour;
    context.lineWidth = 1;
    context.strokeRect(x + 0.5, y + 0.5, size - 1, size - 1);
    if (shape === 'terminating') context.fillRect(x, y + Math.floor(size / 2), size, Math.ceil(size / 2));
  }
  context.globalAlpha = 1;
}
