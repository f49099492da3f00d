import '@xyflow/react/dist/base.css';
import { ReactFlow, ReactFlowProvider, useStore, ViewportPortal, type Node, type NodeProps } from '@xyflow/react';
import { createContext, memo, Suspense, useContext, useMemo, useRef, type ReactNode } from 'react';
import { late } from '../widgets/boundary.tsx';
import { detailAt } from './crowd.ts';
import { isSmall, opened, type Layout, type Place } from '../stores/map-layout.ts';
import { type MapView } from './map-view.ts';
import { useRunState, useView } from '../session/use-run.ts';
import { targetId } from '../stores/view-store.ts';
import { FollowOverlay } from '../follow/follow.tsx';
import { moveCamera, useCamera } from './camera.ts';
import { useChosenPods } from './chosen-pods.ts';
import { Consequence } from './consequence.tsx';
import { Legend } from './legend.tsx';
import { MachineCard } from './machine-card.tsx';
import css from './map.module.css';
import { NearWorkers } from './near-workers.tsx';
import { PacketCanvas } from './packet-canvas.tsx';
import { usePull } from './pull.ts';
import { Quorum } from './quorum.tsx';
import { useMarksOf, useShownMap } from './shown-map.ts';
import { WaitingPods } from './waiting-pods.tsx';
import { Threatened, Wires } from './wires.tsx';

const CrowdCanvas = late(async () => (await import('./crowd-canvas.tsx')).CrowdCanvas);

interface Shown {
  readonly view: MapView;
  readonly stale?: ReadonlySet<string>;
  readonly tags?: ReadonlyMap<string, readonly [string, string]>;
}

const Shown = createContext<Shown>({ view: new Map() });
const Chosen = createContext<ReadonlySet<string>>(new Set());
type CardNode = Node<{ readonly host: string }, 'machine'>;

/** The cluster: machines in their places, what runs in them, and what passes between them. */
export function ClusterMap({ tools }: { readonly tools: ReactNode }): ReactNode {
  return (
    <ReactFlowProvider>
      <Flow tools={tools} />
    </ReactFlowProvider>
  );
}

function Flow({ tools }: { readonly tools: ReactNode }): ReactNode {
  const layout = useRunState((state) => state.layout);
  const belief = useView((view) => view.belief);
  const pull = useView((view) => view.pull);
  // Other packets would hide the hop of a followed command.
  const following = useView((view) => (view.follow?.step ?? view.lit) !== undefined);
  const selected = useView((view) => (view.selected === undefined ? '' : targetId(view.selected)));
  const aimed = useView((view) => (view.drag?.over === undefined ? '' : targetId(view.drag.over)));
  const { shown, believed, cuts } = useShownMap();
  const chosen = useChosenPods();
  const detail = useStore((state) => (layout.crowd.length === 0 ? 'card' : detailAt(state.transform[2])));
  const nodes = useMemo(
    () =>
      elementPlaces(layout).map((place): CardNode => ({
        id: place.machine.name,
        type: 'machine',
        position: { x: place.x, y: place.y },
        width: place.width,
        height: place.height,
        data: { host: place.machine.name },
        draggable: false,
        selectable: false,
        focusable: false,
        style: { pointerEvents: 'all' },
        zIndex: pull?.host === place.machine.name ? 5 : 1,
      })),
    [layout, pull?.host],
  );
  const pane = useRef<HTMLElement>(null);
  const { moved, onMove } = useCamera(pane);
  return (
    <main
      ref={pane}
      className={`${css.map} ${belief ? css.believes : ''} ${pull === undefined ? '' : css.whole}`}
      aria-label="map of the cluster"
    >
      <Shown value={believed ?? shown}>
        <Chosen value={chosen}>
          {layout.crowd.length > 0 && (
            <Suspense>
              <CrowdCanvas layout={layout} view={(believed ?? shown).view} believed={believed} chosen={chosen} />
            </Suspense>
          )}
          <ReactFlow
            nodes={nodes}
            edges={[]}
            nodeTypes={NODE_TYPES}
            minZoom={0.02}
            maxZoom={3}
            nodesDraggable={false}
            nodesConnectable={false}
            elementsSelectable={false}
            nodesFocusable={false}
            zoomOnDoubleClick={false}
            panOnDrag={[0, 1]}
            disableKeyboardA11y
            // Its keys would swallow the spaces that people type in the editor.
            deleteKeyCode={null}
            multiSelectionKeyCode={null}
            panActivationKeyCode={null}
            selectionKeyCode={null}
            zoomActivationKeyCode={null}
            onMove={onMove}
            proOptions={{ hideAttribution: true }}
          >
            <ViewportPortal>
              {layout.zones.map((zone) => (
                <div key={zone.name} className={css.zone} style={{ left: zone.x, top: zone.y }}>
                  {zone.name} {zone.name === 'control plane' && <Quorum />}
                </div>
              ))}
              {layout.bands.map(({ name, x, y, width, height }) => (
                <div
                  translate="no"
                  key={name}
                  className={css.band}
                  style={{ left: x, top: y, width, height }}
                  data-zone={name}
                >
                  {name}
                </div>
              ))}
              <Wires
                layout={layout}
                cuts={cuts}
                pulled={pull?.host}
                selected={selected}
                aimed={aimed}
                detail={detail}
              />
              <FollowOverlay />
              {layout.crowd.length > 0 && (
                <NearWorkers
                  pane={pane}
                  layout={layout}
                  view={(believed ?? shown).view}
                  selected={selected}
                  aimed={aimed}
                  card={cardOf}
                />
              )}
              {pull !== undefined && <Threatened layout={layout} host={pull.host} dx={pull.dx} dy={pull.dy} />}
              <WaitingPods
                pods={(believed ?? shown).waiting}
                box={layout.waiting}
                stale={believed?.stale}
                chosen={chosen}
              />
            </ViewportPortal>
          </ReactFlow>
        </Chosen>
      </Shown>
      {!following && <PacketLayer />}
      <Consequence pane={pane} />
      {moved && pull === undefined && (
        <button type="button" className={css.reset} onClick={() => moveCamera('fit')}>
          Reset view <kbd translate="no">0</kbd>
        </button>
      )}
      <Legend tools={tools} belief={belief} shown={believed ?? shown} />
    </main>
  );
}

/** A canvas draws the others. */
function elementPlaces({ places, crowd }: Layout): Place[] {
  const drawn = new Set(crowd);
  return [...places.values()].filter((place) => !drawn.has(place));
}

const PacketLayer = memo(PacketCanvas);

const MachineNode = memo(function MachineNode({ data }: NodeProps<CardNode>): ReactNode {
  return <Machine host={data.host} />;
});

const cardOf = (host: string): ReactNode => <Machine host={host} />;

function Machine({ host }: { readonly host: string }): ReactNode {
  const shown = useContext(Shown);
  const chosen = useContext(Chosen);
  const view = shown.view.get(host);
  const pull = useView((state) => (state.pull?.host === host ? state.pull : undefined));
  const { selected, aimed, believer } = useMarksOf(host);
  const onPointerDown = usePull(host);
  const layout = useRunState((state) => state.layout);
  const place = layout.places.get(host);
  if (view === undefined || place === undefined) return null;
  const small = isSmall(place);
  // The selected one of many small cards shows everything.
  const open = small && /^(machine|component):/.test(selected);
  const { x, y, width, height } = open ? opened(layout, place) : { ...place, x: 0, y: 0 };
  const lifted =
    pull === undefined
      ? undefined
      : { transform: `translate(${pull.dx}px, ${pull.dy}px)`, boxShadow: 'var(--shadow-lift)', borderRadius: 8 };
  return (
    <div
      onPointerDown={onPointerDown}
      className={`nopan ${open ? css.open : ''}`}
      style={{ width, height, left: x, top: y, position: 'relative', ...lifted }}
    >
      <MachineCard
        view={view}
        selected={selected}
        aimed={aimed}
        believer={believer}
        small={small && !open}
        width={width}
        height={height}
        unseen={shown.stale !== undefined}
        tag={shown.tags?.get(host)}
        stale={shown.stale}
        chosen={chosen}
      />
    </div>
  );
}

const NODE_TYPES = { machine: MachineNode };
