import { useMemo, useState, type ReactNode } from 'react';
import { REAL_MARKS } from '../../observe/selectors/pod-marks.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { countStatuses } from '../selectors/pod-status.ts';
import { counted } from '../../observe/selectors/words.ts';
import { useView } from '../session/use-run.ts';
import { cardLayoutOf, OPEN_HEIGHT } from '../stores/card-layout.ts';
import { overlaps, type Box, type Layout, type MachineInfo, type Place } from '../stores/map-layout.ts';
import type { MapChip } from './chip-places.ts';
import type { MapView } from './map-view.ts';
import type { Marks } from './marks.ts';
import { NodeCard } from './node-card.tsx';
import type { PodLook } from './pod-squares.tsx';
import type { Traffic } from './traffic.ts';

/** The part of the map that the user has zoomed into, and how many times as large it appears. */
export interface Lens extends Box {
  readonly magnified: number;
}

interface Props {
  readonly layout: Layout;
  readonly view: MapView;
  readonly look: PodLook;
  readonly traffic: Traffic;
  readonly chips: readonly MapChip[];
  readonly lens: Lens | undefined;
  readonly showsCapacity: boolean;
  readonly believer: string | undefined;
  readonly marksOf: (host: string) => Marks;
}

/** The cards of all nodes. A folded card opens when it is selected, and when the user zooms in. */
export function NodeCards(props: Props): ReactNode {
  const { layout, view, look, traffic, chips, lens, showsCapacity, believer, marksOf } = props;
  const cards = [...layout.cards.values()];
  const opened = useOpened();
  const summary = useMemo(
    () =>
      summaryOf(
        [...layout.cards.values()].map(({ machine }) => machine),
        view,
      ),
    [layout, view],
  );
  return (
    <div role="group" aria-label={summary}>
      {cards.map((place) => {
        const host = place.machine.name;
        const own = view.get(host);
        const magnified = lens !== undefined && overlaps(lens, place) ? lens.magnified : 1;
        const size = cardLayoutOf({ width: place.width * magnified, height: place.height * magnified }).size;
        const ownChips = chips.filter((chip) => chip.host === host && chip.isOnCard);
        const isOpen = host === opened && size !== 'full';
        return (
          own && (
            <NodeCard
              key={host}
              view={own}
              box={isOpen ? openBox(layout, place, magnified) : place}
              traffic={traffic.nodes[host]}
              chips={ownChips.length > 0 ? ownChips : undefined}
              isBeliever={host === believer}
              {...{ magnified, look, showsCapacity, isOpen }}
              {...marksOf(host)}
            />
          )
        );
      })}
    </div>
  );
}

/** The picture in words. */
export function summaryOf(machines: readonly MachineInfo[], view: MapView): string {
  const nodes = machines.flatMap(({ name }) => view.get(name) ?? []);
  const off = nodes.filter(({ state }) => state === 'off').length;
  const statuses = countStatuses(
    nodes.flatMap(({ pods }) => pods),
    REAL_MARKS,
  ).map(([status, count]) => `${thousands(count)} ${status}`);
  const word = nodes.some(({ machine }) => machine.isWorkerToo) ? 'node' : 'worker';
  return `${counted(nodes.length, word)}${off === 0 ? '' : `, ${off} powered off`}; Pods: ${statuses.join(', ') || 'none'}`;
}

/** A card opens with the selection of its machine, and stays open while the user selects parts of it. */
function useOpened(): string | undefined {
  const selected = useView((view) => view.selected);
  const [last, setLast] = useState<string>();
  const host = selected !== undefined && 'host' in selected ? selected.host : undefined;
  const opened = selected?.kind === 'machine' || host === last ? host : undefined;
  if (opened !== last) setLast(opened);
  return opened;
}

/** Around the folded card, but inside the area of the cards. */
function openBox({ nodes }: Layout, place: Place, magnified: number): Box {
  const height = OPEN_HEIGHT / magnified;
  return { ...place, y: Math.min(place.y, nodes.y + nodes.height - height), height };
}
