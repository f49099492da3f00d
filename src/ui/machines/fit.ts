import { layoutOf, type Box, type Layout, type MachineInfo } from '../stores/map-layout.ts';

export interface Fit {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
  /** See `Layout.stretch`. */
  readonly stretch: number;
}

/** Low cards would fill the width. The traffic gets this much of it, unless the map would have to shrink below its own size. */
const LOW_TRAFFIC_ROOM = 30;

/** Shows the whole map. Spare width goes to the workers, so a narrower pane changes little but them. `layout`: without stretch. */
export function fitOf(layout: Layout, { width, height }: Pick<Box, 'width' | 'height'>): Fit {
  const reserved = layout.isLow && width > layout.width + LOW_TRAFFIC_ROOM ? LOW_TRAFFIC_ROOM : 0;
  const zoom = Math.min(width / (layout.width + reserved), height / layout.height);
  const stretch = stretchFor(layout, width / zoom);
  const x = (width - (layout.width + stretch * layout.columns) * zoom) / 2;
  return { x: Math.floor(Math.max(0, x)), y: (height - layout.height * zoom) / 2, zoom, stretch };
}

/** Low cards must gain this much zoom, because they have less room for pods. */
const MIN_GAIN = 1.1;

export function prefersLow(machines: readonly MachineInfo[], pane: Pick<Box, 'width' | 'height'>): boolean {
  return fitOf(layoutOf(machines, 0, true), pane).zoom > fitOf(layoutOf(machines), pane).zoom * MIN_GAIN;
}

const MAX_STRETCH = 420;

/** `width`: in units of the map. The cards of a crowd keep their size. */
export function stretchFor(layout: Layout, width: number): number {
  if (layout.crowd.length > 0) return 0;
  return Math.floor(Math.max(0, Math.min(MAX_STRETCH, width - layout.width)) / layout.columns);
}
