// The Machines view of a large cluster or a snapshot: zones fill the pane, and the control plane folds to a strip.
import { useDeferredValue, useMemo, useRef, useState, type ReactNode } from 'react';
import { API_MARKS, REAL_MARKS } from '../../../observe/selectors/pod-marks.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';
import { FollowOverlay } from '../../follow/follow.tsx';
import { useShownFaults } from '../../palette/fault-chip.tsx';
import { useRunState, useView } from '../../session/use-run.ts';
import { layoutOf, runsApps, type MachineInfo, type Role, type Size } from '../../stores/map-layout.ts';
import { usePaneSize } from '../camera.ts';
import { useChips } from '../chips.tsx';
import { useChosenPods } from '../chosen-pods.ts';
import map from '../map.module.css';
import { ARROW_KEY_ROLE } from '../map-keys.ts';
import { summaryOf } from '../node-cards.tsx';
import { Scene, useMarksOf, useTargets } from '../scene.tsx';
import { useShownMap, type Shown } from '../shown-map.ts';
import { Legend, Search, useGroups, type Choices } from './legend.tsx';
import { Strip } from './strip.tsx';
import { useNodeZoom } from './node-zoom.ts';
import { Zones } from './zones.tsx';
import css from './zones.module.css';

/** With more Pods, the small ones are drawn as one path for each colour, and are no targets until the user zooms in. */
const CROWD = { pods: 1_500, minTarget: 16 };

export function ZoneMap({ size, tools }: { readonly size: Size; readonly tools: ReactNode }): ReactNode {
  const shown = useShownMap();
  const { view, waiting, stale } = shown;
  const machines = useRunState((state) => state.machines);
  const nodes = useNodes(machines, shown);
  const pods = useMemo(() => [...[...view.values()].flatMap((own) => own.pods), ...waiting], [view, waiting]);
  const [choices, choose] = useState<Choices>({});
  const [wantsUnfolded, setUnfolded] = useState<boolean>();
  // Most steps of a command take place inside the control plane.
  const isFollowing = useView(({ follow }) => follow?.kind === 'command');
  const isUnfolded = wantsUnfolded ?? isFollowing;
  const groups = useGroups(pods, useDeferredValue(choices));
  const chosen = useChosenPods();
  const isCrowded = pods.length > CROWD.pods;
  const look = useMemo(
    () => ({
      ...groups.look,
      words: stale ? API_MARKS : REAL_MARKS,
      chosen,
      stale,
      ...(isCrowded && { minTarget: CROWD.minTarget }),
    }),
    [groups, chosen, stale, isCrowded],
  );
  // The chips and the arrows find their places in the document, so their layout needs no machines.
  const blank = useMemo(() => layoutOf([], size), [size]);
  const outages = useShownFaults().flatMap(({ id, fault }) => (fault === 'zone-outage' ? id : []));
  const chips = useChips(blank, stale !== undefined).filter(({ id }) => !outages.includes(id));
  const marksOf = useMarksOf();
  const area = useRef<HTMLDivElement>(null);
  const areaSize = usePaneSize(area);
  const zoom = useNodeZoom(nodes);
  const summary = useMemo(() => summaryOf(nodes, view), [nodes, view]);
  return (
    <div className={css.picture}>
      <div className={css.top}>
        <Legend {...{ groups, pods, choices, choose }} />
        <Search {...{ groups, pods, machines, choices, choose }} />
        {zoom.button && (
          <button type="button" className={map.reset} onClick={zoom.button.act}>
            {zoom.button.label} <kbd translate="no">{zoom.button.key}</kbd>
          </button>
        )}
        {tools}
      </div>
      <div className={`${map.scene} ${css.scene}`} {...ARROW_KEY_ROLE} {...useTargets(false)}>
        <div className={css.body}>
          {isUnfolded && <ControlPlane machines={machines} shown={shown} pane={size} />}
          <div ref={area} className={css.area} role="group" aria-label={summary} {...zoom.handlers}>
            {areaSize && <Zones size={areaSize} zoomed={zoom.host} {...{ nodes, view, look, chips, marksOf }} />}
          </div>
        </div>
        <Strip {...{ shown, look, chips, marksOf, isUnfolded }} toggle={() => setUnfolded(!isUnfolded)} />
        <FollowOverlay layout={blank} />
      </div>
    </div>
  );
}

/** A control plane machine counts while it runs users' Pods. */
function useNodes(machines: readonly MachineInfo[], { view }: Shown): MachineInfo[] {
  const hosting = machines
    .filter(
      ({ role, name }) => role === 'control-plane' && view.get(name)?.pods.some((pod) => !isSystem(pod.namespace)),
    )
    .map(({ name }) => name)
    .join();
  return useMemo(
    () => [
      ...machines.filter(runsApps),
      ...machines.filter((m) => !runsApps(m) && hosting.split(',').includes(m.name)),
    ],
    [machines, hosting],
  );
}

const CONTROL_ROLES: readonly Role[] = ['control-plane', 'etcd', 'balancer', 'laptop', 'door'];
/** The legend and the strip. */
const AROUND = 76;
const TABLE = { width: 1_000, height: 340 };

/** The left part of a small cluster's map. On a phone it stands above the zones. */
function ControlPlane({ machines, shown, pane }: { machines: readonly MachineInfo[]; shown: Shown; pane: Size }) {
  const hasCloudController = useRunState((state) => state.hasCloud);
  const layout = useMemo(() => {
    const own = machines.flatMap((machine) =>
      CONTROL_ROLES.includes(machine.role) ? { ...machine, isWorkerToo: false } : [],
    );
    return layoutOf(own, { ...TABLE, hasCloudController });
  }, [machines, hasCloudController]);
  const width = layout.nodes.x - 20;
  const isAbove = pane.width < 640;
  const room = { width: pane.width * (isAbove ? 0.96 : 0.5), height: (pane.height - AROUND) * (isAbove ? 0.7 : 1) };
  const scale = Math.min(1.5, room.width / width, room.height / TABLE.height);
  return (
    <div className={css.controlPlane} style={{ width: width * scale, height: TABLE.height * scale }}>
      <Scene {...{ layout, shown, scale }} showsCapacity={false} isControlPlaneOnly />
    </div>
  );
}
