import '@xyflow/react/dist/base.css';
import { ReactFlow, ReactFlowProvider, ViewportPortal } from '@xyflow/react';
import { Suspense, useMemo, useRef, type ComponentProps, type ReactNode } from 'react';
import { conditionOf } from '../../api/conditions.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { readAs } from '../../observe/store/stored.ts';
import { useIsFirstScreen } from '../examples/opening.ts';
import { loadBalancersOf } from '../selectors/load-balancers.ts';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { HEADING, isLarge, layoutOf, scaleFor, type Layout, type Size } from '../stores/map-layout.ts';
import { late } from '../widgets/boundary.tsx';
import { useLayout as usePageLayout } from '../widgets/panes/frame-store.ts';
import { isPhoneNow } from '../widgets/panes/phone.ts';
import { moveCamera, useLens, usePaneSize } from './camera.ts';
import { Consequence } from './consequence.tsx';
import { ARROW_KEY_ROLE, useMapKeys } from './map-keys.ts';
import css from './map.module.css';
import { Scene } from './scene.tsx';
import { useShownMap, type Shown } from './shown-map.ts';

/** In a narrower window, the map stands upright and scrolls. */
const MIN_WIDE = 640;
/** So it does in a narrower pane of the phone layout, beside a lesson or the inspector. */
const MIN_WIDE_PANE = 480;

const ZoneMap = late(async () => (await import('./zones/zone-map.tsx')).ZoneMap);

/** The Machines view. */
export function ClusterMap({ tools }: { readonly tools: ReactNode }): ReactNode {
  const pane = useRef<HTMLElement>(null);
  const size = usePaneSize(pane);
  const showsZones = useRunState(({ machines, isSnapshot }) => isSnapshot || isLarge(machines));
  useMapKeys(pane);
  return (
    <main ref={pane} className={css.map} aria-label="map of the cluster">
      {size && showsZones && (
        <Suspense>
          <ZoneMap size={size} tools={tools} />
        </Suspense>
      )}
      {size && !showsZones && (
        <FittedMap
          size={size}
          isUpright={innerWidth < MIN_WIDE || (isPhoneNow() && size.width < MIN_WIDE_PANE)}
          tools={tools}
        />
      )}
      <Consequence pane={pane} />
    </main>
  );
}

function FittedMap({ size, isUpright, tools }: { size: Size; isUpright: boolean; tools: ReactNode }): ReactNode {
  const shown = useShownMap();
  const machines = useRunState((state) => state.machines);
  const scale = scaleFor(machines, size, isUpright);
  const layout = useLayout(shown, size.width / scale, size.height / scale, isUpright);
  const hasDetails = useView((view) => view.details === true);
  const isShortOfRoom = useTrace(({ model: { world } }) =>
    shown.waiting.slice(0, 1).some(({ key }) => {
      const { conditions } = readAs('pods', world.pods.get(key)).status ?? {};
      return conditionOf(conditions, 'PodScheduled')?.status === 'False';
    }),
  );
  const scene = { layout, shown, scale, showsCapacity: hasDetails || isShortOfRoom };
  const { nodes } = layout;
  const place = {
    left: (nodes.x + nodes.width) * scale,
    top: (nodes.y - HEADING / 2) * scale,
    scale: scale < 0.72 ? scale : 1,
  };
  const toolbar = (reset?: ReactNode): ReactNode => (
    <div className={css.tools} style={place}>
      {reset || <AllTraffic />}
      {tools}
    </div>
  );
  return isUpright ? (
    <div className={css.scroller}>
      <div style={{ height: layout.height * scale }} {...ARROW_KEY_ROLE}>
        <Scene {...scene} />
      </div>
      {toolbar()}
    </div>
  ) : (
    <ReactFlowProvider>
      <ZoomedScene {...scene} size={size} toolbar={toolbar} />
    </ReactFlowProvider>
  );
}

function useLayout({ view, waiting }: Shown, width: number, height: number, isUpright: boolean): Layout {
  const machines = useRunState((state) => state.machines);
  const controls = machines.flatMap(({ name, role }) => (role === 'control-plane' && view.get(name)) || []);
  const runsCloudController = controls.some(
    ({ parts }) => !['absent', 'missing'].includes(parts['cloud-controller-manager']?.state ?? 'absent'),
  );
  const hasCloudController = useRunState((state) => state.hasCloud) || runsCloudController;
  const hasLoadBalancer = useTrace(({ model }) => loadBalancersOf(model.world).length > 0);
  const isPresented = usePageLayout() === 'present' && !isUpright;
  const hasPendingPods = isUpright && waiting.length > 0;
  const hosts = controls
    .flatMap(({ machine, pods }) => (pods.every((pod) => isSystem(pod.namespace)) ? [] : machine.name))
    .join();
  return useMemo(() => {
    const parts = {
      hasCloudController,
      hasLoadBalancer,
      hasPendingPods,
      isPresented,
      hosting: hosts === '' ? [] : hosts.split(','),
    };
    return layoutOf(machines, { width: Math.floor(width), height: Math.floor(height), isUpright, ...parts });
  }, [machines, width, height, isUpright, hasCloudController, hasLoadBalancer, hasPendingPods, isPresented, hosts]);
}

type ZoomedProps = ComponentProps<typeof Scene> & { size: Size; toolbar: (reset: ReactNode) => ReactNode };

/** The whole map always fits the pane, so the user can only zoom in, and pan while zoomed in. */
function ZoomedScene({ size, toolbar, ...scene }: ZoomedProps): ReactNode {
  const lens = useLens(size, scene.scale);
  const [card] = scene.layout.cards.values();
  const extent = useMemo(
    (): [[number, number], [number, number]] => [
      [0, 0],
      [size.width, size.height],
    ],
    [size],
  );
  return (
    <>
      <ReactFlow
        aria-label="zoomable map"
        minZoom={1}
        maxZoom={Math.max(3, 500 / (card?.width ?? 500))}
        translateExtent={extent}
        zoomOnDoubleClick={false}
        panOnDrag={PAN_BUTTONS}
        disableKeyboardA11y
        // Its keys would swallow the spaces that people type in the editor.
        deleteKeyCode={null}
        multiSelectionKeyCode={null}
        panActivationKeyCode={null}
        selectionKeyCode={null}
        zoomActivationKeyCode={null}
        proOptions={{ hideAttribution: true }}
      >
        <ViewportPortal>
          <div {...ARROW_KEY_ROLE}>
            <Scene {...scene} lens={lens} />
          </div>
        </ViewportPortal>
      </ReactFlow>
      {toolbar(
        lens && (
          <button type="button" className={css.reset} onClick={() => moveCamera('fit')}>
            Reset view <kbd translate="no">0</kbd>
          </button>
        ),
      )}
    </>
  );
}

const PAN_BUTTONS = [0, 1];

function AllTraffic(): ReactNode {
  const isOn = useView((view) => view.allTraffic === true);
  const set = useView((view) => view.set);
  if (useIsFirstScreen() && !isOn) return null;
  return (
    <label title="Also show heartbeats, Lease renewals and health checks">
      <input type="checkbox" checked={isOn} onChange={({ target }) => set({ allTraffic: target.checked })} />
      All traffic
    </label>
  );
}
