import type { PodShape } from '../../stores/pods.ts';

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
  readonly running: string;
  readonly unknown: string;
  readonly crash: string;
  readonly font: string;
}

export function readColours(element: Element): Colours {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(`--${name}`).trim();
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
    running: token('phase-running'),
    unknown: token('phase-unknown'),
    crash: token('phase-crash'),
    font: token('font-ui'),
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
export function drawPod(context: Context, colours: Colours, shape: PodShape, { x, y, size, off }: PodSpot): void {
  const { running, unknown, crash } = colours;
  const radius = size > 9 ? 2 : 1;
  const inset = Math.min(1, size / 10);
  const faint = off ? colours.offInk2 : unknown;
  switch (shape) {
    case 'running':
      context.fillStyle = running;
      return round(context, x, y, size, radius).fill();
    case 'crash': {
      const notch = size * 0.36;
      context.fillStyle = crash;
      context.beginPath();
      context.moveTo(x, y);
      context.lineTo(x + size - notch, y);
      context.lineTo(x + size, y + notch);
      context.lineTo(x + size, y + size);
      context.lineTo(x, y + size);
      return context.fill();
    }
    case 'unready':
    case 'pull':
    case 'pending':
      context.strokeStyle = running;
      context.lineWidth = Math.min(2, size / 4);
      return round(context, x + inset, y + inset, size - inset * 2, radius).stroke();
    case 'unknown':
      context.strokeStyle = faint;
      context.lineWidth = Math.min(1.5, size / 5);
      context.setLineDash([size * 0.21, size * 0.16]);
      round(context, x + inset, y + inset, size - inset * 2, radius).stroke();
      return context.setLineDash([]);
    case 'terminating':
      return drawStripes(context, off ? faint : running, x, y, size);
    case 'done':
      context.strokeStyle = faint;
      context.lineWidth = Math.min(1, size / 5);
      return round(context, x + inset, y + inset, size - inset * 2, radius).stroke();
  }
}

function round(context: Context, x: number, y: number, size: number, radius: number): Context {
  context.beginPath();
  context.roundRect(x, y, size, size, radius);
  return context;
}

function drawStripes(context: Context, colour: string, x: number, y: number, size: number): void {
  context.save();
  round(context, x + 0.5, y + 0.5, size - 1, 1);
  context.strokeStyle = colour;
  context.lineWidth = Math.min(1, size / 6);
  context.stroke();
  context.clip();
  context.lineWidth = size / 7;
  context.beginPath();
  for (let shift = size * 0.2; shift < size * 2; shift += size * 0.4) {
    context.moveTo(x + shift, y);
    context.lineTo(x + shift - size, y + size);
  }
  context.stroke();
  context.restore();
}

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
export function drawSmallPod(context: Context, colours: Colours, shape: PodShape, { x, y, size, off }: PodSpot): void {
  const colour = shape === 'crash' ? colours.crash : off ? colours.offInk2 : colours.running;
  if (context.fillStyle !== colour) context.fillStyle = colour;
  if (shape === 'running' || shape === 'crash') {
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
