import { useMemo, useState, type KeyboardEvent, type ReactNode, type SyntheticEvent } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Target } from '../../observe/model/target.ts';
import { flowsOf } from '../../observe/selectors/flows.ts';
import { cutsOf } from '../../observe/selectors/links.ts';
import { API_MARKS, REAL_MARKS } from '../../observe/selectors/pod-marks.ts';
import { useInvites } from '../examples/opening.ts';
import { FollowOverlay } from '../follow/follow.tsx';
import type { TrailStop } from '../follow/trail.ts';
import { targetAt } from '../palette/fault-drag.ts';
import { Pile } from '../pile/pile.tsx';
import { useIsUntouched, useRun, useView } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { HEADING, type Layout } from '../stores/map-layout.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { targetId } from '../stores/view-store.ts';
import { Boundary, inCard, late } from '../widgets/boundary.tsx';
import { chipsAboveTable, SMALL_CHIP_TEXT } from './chip-places.ts';
import { PlacedChip, useChips } from './chips.tsx';
import { useChosenPods } from './chosen-pods.ts';
import { ComponentWires } from './component-wires.tsx';
import { Column, RowLabels } from './control-plane.tsx';
import { OuterLanes } from './lanes.tsx';
import css from './map.module.css';
import type { MapView } from './map-view.ts';
import { boxStyle, SITE_NAMES, type Marks } from './marks.ts';
import { NodeCards, type Lens } from './node-cards.tsx';
import { Packets } from './packets.tsx';
import { startPull } from './pull.ts';
import { stable, useDerived, type Shown } from './shown-map.ts';
import { Site } from './sites.tsx';
import { trafficOf } from './traffic.ts';
import { TrailContext } from './trail-note.tsx';
import { isOnMap, usedLinks } from './used-links.ts';
import { WaitingPods } from './waiting-pods.tsx';
import { Wires } from './wires.tsx';

/** At least 20 px on the screen, up to the size that a card's title has room for. */
const largeFontAt = (scale: number): number => Math.min(22, Math.max(18, Math.ceil(20 / scale)));

interface Props {
  readonly layout: Layout;
  readonly shown: Shown;
  /** Pixels per map unit, before the user zooms. */
  readonly scale: number;
  readonly lens?: Lens | undefined;
  readonly showsCapacity: boolean;
  /** It is the unfolded part of the picture for many machines, which draws the rest and handles the clicks. */
  readonly isControlPlaneOnly?: boolean;
}

const TrailLines = late(async () => (await import('./trail-lines.tsx')).TrailLines);

const idOf = (target: Target | undefined): string => (target === undefined ? '' : targetId(target));

/** Everything on the map, from the lowest layer to the highest. */
export function Scene({ layout, shown, scale, lens, showsCapacity, isControlPlaneOnly }: Props): ReactNode {
  const { view, waiting, stale } = shown;
  const selected = useView((state) => state.selected);
  const aimed = useView((state) => state.drag?.over);
  const pulled = useView((state) => state.pull?.host);
  const believer = useView((state) => (state.belief ? state.believer?.host : undefined));
  // Other traffic would hide the step that is lit.
  const isFollowing = useView((state) => (state.follow?.step ?? state.lit) !== undefined);
  const veil = useVeil();
  const isVeiled = veil === 'exercise';
  const isBelief = stale !== undefined;
  const chosen = useChosenPods();
  const largeFont = layout.options.isPresented ? largeFontAt(scale) : undefined;
  const look = useMemo(
    () => ({ words: isBelief ? API_MARKS : REAL_MARKS, chosen, stale, largeFont }),
    [isBelief, chosen, stale, largeFont],
  );
  const readCuts = useMemo(() => stable(({ model }: TraceState) => cutsOf(model.world.faults.values())), []);
  const cuts = useDerived(readCuts, ['faults']);
  // A component knows objects. It doesn't see the traffic.
  const readTraffic = useMemo(
    () =>
      stable(({ model }: TraceState) =>
        isBelief ? trafficOf([]) : trafficOf(flowsOf(model), isVeiled ? undefined : model.world),
      ),
    [isBelief, isVeiled],
  );
  const traffic = useDerived(readTraffic, ['faults']);
  const marksOf = useMarksOf();
  const { table, nodes, entrance, options, places, width, height } = layout;
  const readLinks = useMemo(() => stable((own: MapView) => usedLinks(layout.machines, own)), [layout]);
  const links = useMemo(() => readLinks(view), [readLinks, view]);
  const [trail, setTrail] = useState<readonly TrailStop[]>([]);
  const showsTrail = !useIsUntouched() && !isFollowing && !isBelief && veil !== 'prediction' && !isVeiled;
  const handlers = useTargets(useInvites() && options.isUpright === true);
  const cloud = view.get('cloud');
  const chips = useChips(layout, isBelief);
  const tableChips = chipsAboveTable(layout, chips);
  const disturbed = useMemo(() => chips.flatMap(({ link }) => link ?? []), [chips]);
  return (
    <div
      className={css.scene}
      style={{ width, height, scale, ...(largeFont && { '--large-font': `${largeFont}px` }) }}
      data-belief={isBelief || undefined}
      {...(!isControlPlaneOnly && handlers)}
    >
      <h2 className={css.heading} style={{ left: table.x, top: table.y - HEADING }}>
        Control plane
      </h2>
      <TrailContext value={trail}>
        <RowLabels layout={layout} view={view} selected={idOf(selected)} />
      </TrailContext>
      {table.columns.map((place) => {
        const { name } = place.machine;
        const own = view.get(name);
        return (
          own && (
            <Column
              key={name}
              view={own}
              isBeliever={name === believer}
              isUnderChip={tableChips.some(({ x, width }) => x < place.x + place.width - 8 && place.x + 8 < x + width)}
              {...{ layout, place, look, ...marksOf(name) }}
            />
          )
        );
      })}
      {tableChips.map((chip) => (
        <PlacedChip
          key={chip.id}
          chip={chip}
          size={SMALL_CHIP_TEXT}
          style={{ left: chip.x, top: table.y - HEADING + 2 }}
        />
      ))}
      {!isControlPlaneOnly && (
        <h2 className={css.heading} style={{ left: nodes.x, top: nodes.y - HEADING }}>
          {table.columns.some(({ machine }) => layout.cards.has(machine.name)) ? 'Nodes' : 'Workers'}
        </h2>
      )}
      {!isControlPlaneOnly && !options.isUpright && (
        <h2 className={css.heading} style={{ left: entrance.x, top: 0 }}>
          Outside
        </h2>
      )}
      {layout.bands.map((band) => (
        <div key={band.name} translate="no" className={css.band} style={boxStyle(band)} data-zone={band.name}>
          {band.name}
        </div>
      ))}
      <ComponentWires layout={layout} view={view} />
      <Wires {...{ layout, cuts, pulled, links, disturbed }} selected={idOf(selected)} aimed={idOf(aimed)} />
      <OuterLanes layout={layout} lanes={traffic.lanes} />
      {showsTrail && (
        <Boundary part="The command’s trail" frame={inCard}>
          <TrailLines layout={layout} view={view} onChange={setTrail} />
        </Boundary>
      )}
      {!isFollowing && <Packets layout={layout} />}
      <TrailContext value={trail}>
        {!isControlPlaneOnly && (
          <NodeCards {...{ layout, view, look, traffic, chips, lens, showsCapacity, believer, marksOf }} />
        )}
      </TrailContext>
      {layout.machines.map(({ name: host, role }) => {
        const [own, box] = [view.get(host), places.get(host)];
        return (
          role in SITE_NAMES &&
          own &&
          isOnMap(own) &&
          box && (
            <Site
              key={host}
              view={own}
              box={box}
              role={role}
              chips={layout.sitesWithChips.includes(role) ? chips : undefined}
              {...marksOf(host)}
            />
          )
        );
      })}
      {cloud && options.hasLoadBalancer && <Site view={cloud} box={entrance} role="entrance" {...marksOf('cloud')} />}
      {!isBelief && !isControlPlaneOnly && (
        <div className={`nopan ${css.pile}`} style={boxStyle(layout.pile)}>
          <Pile />
        </div>
      )}
      {!isControlPlaneOnly && (
        <WaitingPods scale={scale} pods={waiting} box={layout.pending} look={look} {...marksOf('')} />
      )}
      {!isControlPlaneOnly && <FollowOverlay layout={layout} />}
    </div>
  );
}

export function useMarksOf(): (host: string) => Marks {
  // A drag makes a new target with each move of the pointer.
  const selected = useView(useShallow((state) => state.selected));
  const aimed = useView(useShallow((state) => state.drag?.over));
  return (host) => {
    const own = (target: Target | undefined): string =>
      target && 'host' in target && target.host === host ? idOf(target) : '';
    return { selected: own(selected), aimed: own(aimed) };
  };
}

/** Clicks, keys and drags on all targets of the map. With `prefersMachines`, a tap anywhere on a worker selects the worker first. */
export function useTargets(prefersMachines: boolean) {
  const run = useRun();
  const { view } = run;
  const select = ({ target: element, type }: SyntheticEvent): void => {
    const target = targetAt(element);
    const isRules = element instanceof Element && element.closest('[data-rules]') !== null;
    const card = element instanceof Element ? element.closest('[data-size]:not([data-selected])') : null;
    if (prefersMachines && type === 'click' && card !== null) view.getState().select(targetAt(card));
    else if (target?.kind === 'machine' && isRules)
      view.getState().select({ ...target, kind: 'component', program: 'kube-proxy' });
    else if (target !== undefined && target.kind !== 'zone') view.getState().select(target);
  };
  const isTarget = ({ target }: SyntheticEvent): boolean =>
    target instanceof Element && target.hasAttribute('data-target');
  return {
    onClick: select,
    onPointerDown: (event: React.PointerEvent) => startPull(run, event),
    onFocus: (event: SyntheticEvent) => isTarget(event) && view.getState().set({ focused: targetAt(event.target) }),
    onKeyDown(event: KeyboardEvent) {
      if (event.key === 'Enter' && isTarget(event) && view.getState().armed === undefined) select(event);
    },
  };
}
