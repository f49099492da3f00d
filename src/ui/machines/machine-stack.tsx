import { useRef, type ReactNode } from 'react';
import { compareStrings } from '../../lib/order.ts';
import type { CutLink } from '../../observe/selectors/links.ts';
import { useRunState, useView } from '../session/use-run.ts';
import { LOW_CARD, type Role } from '../stores/map-layout.ts';
import { shownNames } from '../../observe/model/shown-names.ts';
import type { BelievedMap } from './believed-map.ts';
import { useChosenPods } from './chosen-pods.ts';
import { Consequence } from './consequence.tsx';
import { MachineCard } from './machine-card.tsx';
import type { MachineView } from './map-view.ts';
import css from './map.module.css';
import { Quorum } from './quorum.tsx';
import { useMarksOf, useShownMap } from './shown-map.ts';
import { FollowOverlay } from '../follow/follow.tsx';
import stack from './stack.module.css';
import { WaitingPods } from './waiting-pods.tsx';

const GROUPS: readonly (readonly [name: string, roles: readonly Role[]])[] = [
  ['', ['internet', 'cloud', 'registry']],
  ['workers', ['worker']],
  ['control plane', ['control-plane', 'etcd']],
  ['you', ['laptop', 'door', 'balancer']],
];
/** Of one group. */
const MAX_CARDS = 60;
const WIDTH = LOW_CARD.control.width + 10;

/** The Machines view of a phone: the map's cards below each other, without links and packets. */
export function MachineStack(): ReactNode {
  const pane = useRef<HTMLElement>(null);
  const machines = useRunState((state) => state.machines);
  const belief = useView((view) => view.belief);
  const { shown, believed, cuts } = useShownMap();
  const { view, waiting } = believed ?? shown;
  const chosen = useChosenPods();
  const byZone = machines.toSorted((a, b) => compareStrings(a.zone ?? '', b.zone ?? ''));
  return (
    <main ref={pane} className={`${css.map} ${belief ? css.believes : ''}`} aria-label="map of the cluster">
      <div className={stack.groups}>
        {GROUPS.map(([name, roles]) => {
          const all = roles.flatMap((role) => byZone.flatMap((one) => (one.role === role && view.get(one.name)) || []));
          return (
            <div key={name} className={stack.group}>
              <p>
                {name} {roles.includes('etcd') && <Quorum />}
              </p>
              {roles.includes('worker') && waiting.length > 0 && (
                <div className={stack.waiting} style={{ width: WIDTH }}>
                  <WaitingPods pods={waiting} box={WAITING} stale={believed?.stale} chosen={chosen} />
                </div>
              )}
              {all.slice(0, MAX_CARDS).map((one) => (
                <Card key={one.machine.name} view={one} believed={believed} chosen={chosen} cuts={cuts} />
              ))}
              {all.length > MAX_CARDS && <p>Use a larger screen to see {all.length - MAX_CARDS} more.</p>}
            </div>
          );
        })}
        <FollowOverlay />
      </div>
      <Consequence pane={pane} />
    </main>
  );
}

const WAITING = { x: 0, y: 0, width: WIDTH, height: 70 };
const MAX_NAMED_CUTS = 2;

interface CardProps {
  readonly view: MachineView;
  readonly believed: BelievedMap | undefined;
  readonly chosen: ReadonlySet<string>;
  readonly cuts: readonly CutLink[];
}

function Card({ view, believed, chosen, cuts }: CardProps): ReactNode {
  const { name, role, zone } = view.machine;
  const hasZones = useRunState((state) => state.layout.bands.length > 0);
  const marks = useMarksOf(name);
  const isWide = role === 'worker' || role === 'control-plane';
  const size = {
    width: isWide ? WIDTH : (WIDTH - 12) / 3,
    height: isWide || role === 'etcd' ? LOW_CARD.worker.height : 62,
  };
  const lost = [...new Set(cuts.flatMap(({ a, b }) => (a === name ? b : b === name ? a : [])))];
  // A machine that is cut from all others says so. The others do not repeat it.
  const isCut = lost.length > MAX_NAMED_CUTS || (lost.length > 0 && cuts.length <= MAX_NAMED_CUTS);
  return (
    <div style={{ width: size.width }}>
      {hasZones && zone !== undefined && (
        <p translate="no" className={stack.zone}>
          {zone}
        </p>
      )}
      <div className={stack.card} style={size}>
        <MachineCard
          view={view}
          {...marks}
          {...size}
          small={false}
          unseen={believed !== undefined}
          tag={believed?.tags.get(name)}
          stale={believed?.stale}
          chosen={chosen}
        />
      </div>
      {isCut && view.state !== 'off' && (
        <p className={stack.cut} data-cut={name}>
          cut off from {lost.length > MAX_NAMED_CUTS ? `${lost.length} machines` : shownNames(lost.join(', '))}
        </p>
      )}
    </div>
  );
}
