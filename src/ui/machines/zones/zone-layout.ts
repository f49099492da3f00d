// Fits the zones and their nodes into the pane. Every node gets the same size, so that its Pods can be compared at a glance.
import { slotsOf, zonesIn, type MachineInfo, type Size } from '../../stores/map-layout.ts';

export interface Zone {
  /** Undefined for the nodes that have no zone. */
  readonly name: string | undefined;
  /** A machine that has gone leaves a hole, so the others keep their places. */
  readonly slots: readonly (MachineInfo | undefined)[];
}

export interface ZoneLayout {
  /** Rows of zones. */
  readonly bands: readonly (readonly (Zone & { readonly columns: number })[])[];
  readonly node: Size;
  readonly gap: number;
}

export const ZONE_GAP = 10;
/** Includes the border. */
export const ZONE_PADDING = 8;
/** Nodes look best when they are this many times as wide as high. */
const ASPECT = 4.5;
/** Zones stay side by side when a panel opens, unless stacking them makes the nodes this much larger. */
const STACKING_GAIN = 1.5;
/** The smallest node that shows its name, which is worth this factor in size. */
export const NAMED_NODE = { width: 70, height: 30 };
const NAME_GAIN = 2;
/** In a narrower pane, fingers need nodes with names. */
const PHONE_WIDTH = 480;
const MAX_HEIGHT = 150;
/** If nodes would get smaller, the picture scrolls instead, with nodes that can be read. */
const MIN_NODE = { width: 44, height: 20 };
const SCROLLED_NODE = { width: 160, height: 60 };
/** Room for a zone's name. */
const MIN_ZONE = 100;

export function zonesOf(nodes: readonly MachineInfo[]): Zone[] {
  return [...zonesIn(nodes), undefined].flatMap((name) => {
    const slots: MachineInfo[] = [];
    for (const [machine, slot] of slotsOf(nodes.filter(({ zone }) => zone === name)))
      slots[slot in slots ? slots.length : slot] = machine;
    return slots.length === 0 ? [] : { name, slots: [...slots] };
  });
}

/** `heading`: the height of a zone's name. */
export function zoneLayoutOf(zones: readonly Zone[], pane: Size, heading: number): ZoneLayout {
  const most = Math.max(...zones.map(({ slots }) => slots.length));
  const least = pane.width < PHONE_WIDTH ? NAMED_NODE : MIN_NODE;
  let best: ZoneLayout | undefined;
  for (let abreast = Math.min(zones.length, Math.floor(pane.width / MIN_ZONE)); abreast > 0; abreast--)
    for (let rows = 1; rows <= Math.min(most, pane.height / MIN_NODE.height); rows++) {
      const layout = arranged(zones, pane, heading, abreast, rows);
      if (holds(layout.node, least) && (best === undefined || scoreOf(layout) > scoreOf(best))) best = layout;
    }
  return best ?? scrolled(zones, pane.width);
}

const holds = (node: Size, least: Size): boolean => node.width >= least.width && node.height >= least.height;

function scoreOf({ node, bands }: ZoneLayout): number {
  const size = Math.min(node.width / ASPECT, node.height);
  return (size * (holds(node, NAMED_NODE) ? NAME_GAIN : 1)) / (bands.length > 1 ? STACKING_GAIN : 1);
}

function arranged(zones: readonly Zone[], pane: Size, heading: number, abreast: number, maxRows: number): ZoneLayout {
  const sized = zones.map((zone) => ({ ...zone, columns: Math.ceil(zone.slots.length / maxRows) }));
  const rows = Math.max(...sized.map(({ slots, columns }) => Math.ceil(slots.length / columns)));
  const bands = Array.from({ length: Math.ceil(zones.length / abreast) }, (_, i) =>
    sized.slice(i * abreast, (i + 1) * abreast),
  );
  const room = (pane.height + ZONE_GAP) / bands.length - ZONE_GAP - heading - ZONE_PADDING;
  const gap = Math.min(7, Math.max(2, Math.floor(room / rows / 11)));
  const widths = bands.map((band) => {
    const columns = band.reduce((sum, zone) => sum + zone.columns, 0);
    return (pane.width + ZONE_GAP - band.length * (ZONE_GAP + 2 * ZONE_PADDING - gap)) / columns - gap;
  });
  const height = Math.min(MAX_HEIGHT, Math.floor((room + gap) / rows - gap));
  return { bands, gap, node: { width: Math.floor(Math.min(...widths)), height } };
}

function scrolled(zones: readonly Zone[], width: number): ZoneLayout {
  const [gap, scrollbar] = [5, 14];
  const room = width - scrollbar - 2 * ZONE_PADDING + gap;
  const columns = Math.max(1, Math.floor(room / (SCROLLED_NODE.width + gap)));
  const node = { ...SCROLLED_NODE, width: Math.floor(room / columns - gap) };
  return { bands: zones.map((zone) => [{ ...zone, columns }]), gap, node };
}
