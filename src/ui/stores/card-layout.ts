// The inside of a node's card, from left to right: the kubelet, the runtime with its Pods, and the iptables rules.
import type { Box, Size } from './map-layout.ts';

/** `full` shows everything. A `row` has the name beside the parts. */
export type CardSize = 'full' | 'row';

/** A part without a box is folded. */
export interface CardLayout {
  readonly size: CardSize;
  readonly title: Box;
  /** A line for the status, taints and capacity, kept free so that nothing moves. Without it, they follow the title. */
  readonly notes?: Box | undefined;
  readonly kubelet?: Box | undefined;
  readonly runtime: Box;
  readonly runtimeLabel?: Box | undefined;
  readonly pods: Box;
  readonly proxy?: Box | undefined;
  readonly rules: Box;
  /** The heights at which traffic enters the card, passes below the Pods, and fails. */
  readonly port: number;
  readonly lane: number;
  readonly failingLane: number;
}

const PADDING = 8;
const RULES = 80;
const KUBELET = 54;
const RUNTIME_LABEL = 56;
const TITLE_END = 27;
/** The title and the notes. */
const TALL_HEAD = 42;
const MIN_FULL_HEIGHT = 50;
/** A folded card opens to this height when it is selected. */
export const OPEN_HEIGHT = 124;

export function cardLayoutOf({ width, height }: Size): CardLayout {
  const isFull = height >= MIN_FULL_HEIGHT;
  const isTall = height >= 88;
  const bottom = height - (height >= 64 ? 5 : 2);
  const lane = bottom - (height >= 64 ? 8 : 5);
  // From the lane up to the Pods.
  const stub = height >= 104 ? 9 : height >= 64 ? 4 : 3;
  const rulesHeight = isTall ? 30 : Math.min(26, isFull ? (lane - 10) / 2 : lane - 6);
  const rules = {
    x: width - PADDING - RULES,
    y: lane - (isTall ? 9 : stub) - rulesHeight,
    width: RULES,
    height: rulesHeight,
  };
  const proxyHeight = Math.min(24, rulesHeight);
  // If it can, kube-proxy gets lower and leaves the title the card's whole width.
  const proxyTop = Math.max(rules.y >= TITLE_END + 24 ? TITLE_END : 2, rules.y - proxyHeight - 7);
  const proxy = { ...rules, y: proxyTop, height: Math.min(proxyHeight, rules.y - proxyTop - 2) };
  const titleWidth = isFull ? (proxy.y >= TITLE_END ? width : rules.x) - 2 * PADDING : width >= 440 ? 124 : 84;
  const line = height >= 64 ? { y: 3, height: TITLE_END - 3 } : { y: 0, height: 20 };
  const title = { x: PADDING, width: titleWidth, ...(isFull ? line : { y: 0, height }) };
  const notesWidth = (proxy.y >= TALL_HEAD ? width : rules.x) - 2 * PADDING;
  const notes = isTall ? { x: PADDING, y: TITLE_END, width: notesWidth, height: 14 } : undefined;
  const head = isTall ? TALL_HEAD : line.y + line.height;
  const top = isFull ? head : 2;
  const left = isFull ? PADDING : PADDING + titleWidth;
  const kubeletHeight = Math.min(48, bottom - top);
  const kubeletTop = Math.floor((top + bottom - kubeletHeight) / 2);
  const kubelet =
    isFull || width >= 400 ? { x: left, y: kubeletTop, width: KUBELET, height: kubeletHeight } : undefined;
  const x = kubelet ? left + KUBELET + 6 : left;
  const runtime = { x, y: top, width: rules.x - PADDING - x, height: bottom - top };
  // A narrow runtime has its name upright, if that fits.
  const labelWidth = runtime.width >= 230 ? RUNTIME_LABEL : runtime.height >= 42 ? 24 : 0;
  const labelHeight = Math.min(runtime.height, labelWidth === RUNTIME_LABEL ? 32 : 46);
  const inset = height >= 64 ? 4 : 2;
  const podsLeft = x + Math.max(inset, labelWidth);
  return {
    size: isFull ? 'full' : 'row',
    title,
    notes,
    kubelet,
    runtime,
    runtimeLabel:
      labelWidth > 0 ? { x, y: (top + bottom - labelHeight) / 2, width: labelWidth, height: labelHeight } : undefined,
    pods: { x: podsLeft, y: top + inset, width: x + runtime.width - 6 - podsLeft, height: lane - stub - inset - top },
    proxy: isFull ? proxy : undefined,
    rules,
    port: rules.y + rulesHeight / 2,
    lane,
    failingLane: lane + (height >= 64 ? 5 : 3),
  };
}
