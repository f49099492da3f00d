import { useLayoutEffect, useMemo, useRef, type ReactNode } from 'react';
import { splitWords } from '../../../faults/index.ts';
import { counted } from '../../../observe/selectors/words.ts';
import { FaultChip, useShownFaults } from '../../palette/fault-chip.tsx';
import { useView } from '../../session/use-run.ts';
import type { MachineInfo, Size } from '../../stores/map-layout.ts';
import { targetId } from '../../stores/view-store.ts';
import type { MapChip } from '../chip-places.ts';
import type { MapView } from '../map-view.ts';
import type { Marks } from '../marks.ts';
import { NodeTile, pitchFor, tileParts, type GroupedLook } from './node-tile.tsx';
import { ZONE_GAP, ZONE_PADDING, zoneLayoutOf, zonesOf, type ZoneLayout } from './zone-layout.ts';
import css from './zones.module.css';

interface Props {
  readonly nodes: readonly MachineInfo[];
  readonly size: Size;
  readonly view: MapView;
  readonly look: GroupedLook;
  readonly chips: readonly MapChip[];
  readonly marksOf: (host: string) => Marks;
  /** The node that fills the pane. */
  readonly zoomed: string | undefined;
}

const HEADING = 32;
/** The Pods' size allows for this many more, so that it rarely changes. */
const POD_STEP = 4;

export function Zones({ nodes, size, view, look, chips, marksOf, zoomed }: Props): ReactNode {
  const zones = useMemo(() => zonesOf(nodes), [nodes]);
  const hasNames = zones.some(({ name }) => name !== undefined);
  const heading = hasNames ? HEADING : ZONE_PADDING;
  const all = useMemo(() => zoneLayoutOf(zones, size, heading), [zones, size, heading]);
  const { bands, node, gap } = zoomed === undefined ? all : zoomedInto(all, zoomed, size, heading);
  const counts = nodes.map(({ name }) => view.get(name)?.pods.length ?? 0).sort((a, b) => a - b);
  // A few crowded nodes shrink only their own Pods.
  const usual = counts[Math.floor(counts.length * 0.9)] ?? 0;
  const { pods: area, font } = tileParts(node);
  const pitch = pitchFor(Math.ceil((usual + 1) / POD_STEP) * POD_STEP, area, Math.max(12, font + 3));
  const outages = useShownFaults().filter(({ fault }) => fault === 'zone-outage' && look.stale === undefined);
  const tile = (machine: MachineInfo | undefined, slot: number): ReactNode => {
    const own = machine && view.get(machine.name);
    if (own === undefined) return <span key={slot} />;
    const { name } = own.machine;
    const ownChips = chips.filter(({ host }) => host === name);
    const shared = { look, pitch, ...node, ...marksOf(name), isZoomed: name === zoomed };
    return <NodeTile key={name} view={own} chips={ownChips.length > 0 ? ownChips : undefined} {...shared} />;
  };
  const root = useFocusAfterZoom(zoomed);
  return (
    <div ref={root} className={css.zones} style={{ gap: ZONE_GAP }}>
      {bands.map((band, i) => (
        <div key={i} style={{ gap: ZONE_GAP }}>
          {band.map(({ name, slots, columns }) => (
            <ZoneBox
              key={name ?? ''}
              name={name}
              hasHeading={hasNames}
              count={zones.find((zone) => zone.name === name)?.slots.filter(Boolean).length ?? 0}
              outage={outages.find(({ command }) => splitWords(command)[1] === name)?.id}
            >
              <div
                style={{ gap, gridTemplateColumns: `repeat(${columns}, ${node.width}px)`, gridAutoRows: node.height }}
              >
                {slots.map(tile)}
              </div>
            </ZoneBox>
          ))}
        </div>
      ))}
    </div>
  );
}

function zoomedInto({ bands }: ZoneLayout, host: string, { width, height }: Size, heading: number): ZoneLayout {
  const band = bands.flat().flatMap((zone) => {
    const slots = zone.slots.filter((machine) => machine?.name === host);
    return slots.length === 0 ? [] : { ...zone, slots, columns: 1 };
  });
  return { bands: [band], gap: 0, node: { width: width - 2 * ZONE_PADDING, height: height - heading - ZONE_PADDING } };
}

/** Zooming replaces elements, so the keyboard continues from the node. */
function useFocusAfterZoom(zoomed: string | undefined) {
  const root = useRef<HTMLDivElement>(null);
  const last = useRef(zoomed);
  useLayoutEffect(() => {
    const host = zoomed ?? last.current;
    last.current = zoomed;
    if (host !== undefined && document.activeElement === document.body)
      root.current?.querySelector<HTMLElement>(`[data-target="machine:${CSS.escape(host)}"]`)?.focus();
  }, [zoomed]);
  return root;
}

interface ZoneProps {
  readonly name: string | undefined;
  readonly hasHeading: boolean;
  readonly count: number;
  /** The id of its fault. */
  readonly outage: string | undefined;
  readonly children: ReactNode;
}

function ZoneBox({ name, hasHeading, count, outage, children }: ZoneProps): ReactNode {
  const id = name === undefined ? undefined : targetId({ kind: 'zone', name });
  const isAimed = useView(({ drag }) => drag?.over !== undefined && targetId(drag.over) === id);
  const label = [name === undefined ? 'no zone' : `zone ${name}`, counted(count, 'node'), outage && 'zone outage'];
  return (
    <div
      className={css.zone}
      style={{ padding: ZONE_PADDING, ...(hasHeading && { paddingTop: 0 }) }}
      {...(hasHeading && { role: 'group', 'aria-label': label.filter(Boolean).join(', ') })}
      {...(id !== undefined && { 'data-target': id, 'data-aimed': isAimed || undefined, tabIndex: 0 })}
    >
      {hasHeading && (
        <header style={{ height: HEADING }}>
          <h2 translate={name === undefined ? undefined : 'no'} title={name}>
            <bdi>{name ?? 'No zone'}</bdi>
          </h2>
          {outage !== undefined && <FaultChip id={outage} text="Zone outage" />}
        </header>
      )}
      {children}
    </div>
  );
}
