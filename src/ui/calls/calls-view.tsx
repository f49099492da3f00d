import '@xyflow/react/dist/base.css';
import { ReactFlow, ViewportPortal } from '@xyflow/react';
import { useMemo, useRef, useState, type ReactNode } from 'react';
import { callGraphOf } from '../../observe/selectors/call-graph.ts';
import { SECOND } from '../../sim/env.ts';
import { useAimKeys } from '../apps/aim-keys.ts';
import { showsNamespace, type Apps } from '../apps/apps.ts';
import { useEdgeScroll } from '../apps/edge-scroll.ts';
import { useApps } from '../apps/use-apps.ts';
import { usePaneSize } from '../machines/camera.ts';
import { Consequence } from '../machines/consequence.tsx';
import { startPodDrag } from '../palette/pod-drag.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import { stepOf } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import type { Size } from '../stores/map-layout.ts';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { edgeOf, EDGE_TYPES } from './arrow.tsx';
import css from './calls.module.css';
import { nodeOf, NODE_TYPES } from './card.tsx';
import { failingUrlsOf } from './failing-urls.ts';
import { FollowedRequest } from './followed-request.tsx';
import { layoutOf, type Layout, type Shape } from './layout.ts';
import { MachineRow } from './machine-row.tsx';
import { orderOf } from './order.ts';
import { pictureOf, shapeOf, type Picture } from './picture.ts';
import { arrowText, stateOf } from './words.ts';

const NO_PROGRAMS = 'Light nodes run no programs, so their Pods make no calls.';

/** Who calls whom, from the visitors on the left to the databases on the right. */
export function CallsView({ tools }: { readonly tools?: ReactNode }): ReactNode {
  const pane = useRef<HTMLElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const run = useRun();
  const apps = useApps();
  const picture = usePicture(apps);
  const size = usePaneSize(scroller);
  const isLight = run.options.topology['nodes'] === 'light';
  const emptyText = isLight ? NO_PROGRAMS : 'No applications are running yet.';
  const isEmpty = isLight || picture.cards.length === 0;
  useAimKeys(pane);
  useEdgeScroll(scroller);
  return (
    <main ref={pane} className={css.calls} aria-label="calls" onPointerDown={(event) => startPodDrag(run, event)}>
      <div ref={scroller} className={css.scroller} tabIndex={-1}>
        {isEmpty && <p className={css.empty}>{emptyText}</p>}
        {size !== undefined && !isEmpty && <Graph picture={picture} size={size} />}
      </div>
      {!isEmpty && <CallList picture={picture} />}
      <MachineRow apps={apps}>{tools}</MachineRow>
      <Consequence pane={pane} />
    </main>
  );
}

/** Ticks between two readings at other speeds than 1×. There are about ten per second. */
const TICKS = 5;

function usePicture(apps: Apps): Picture {
  const { trace } = useRun();
  const step = useTrace(({ ticks, status }) =>
    stepOf(status, SECOND, status.running ? Math.floor(ticks.any / TICKS) : `${ticks.any} ${status.now}`),
  );
  const marks = useFaultMarks();
  const namespaces = useView((view) => view.namespaces);
  return useMemo(() => {
    void step;
    const { world } = trace.getState().model;
    const isShown = (namespace: string): boolean => showsNamespace(namespaces, namespace);
    return pictureOf(callGraphOf(world), apps, marks, isShown, failingUrlsOf(world));
  }, [trace, step, apps, marks, namespaces]);
}

/** The zoom at which a small graph stops growing, for a root font size of 16 px. */
const MAX_ZOOM = { usual: 1.3, present: 1.6 };

/** While the user drags a fault or a Pod, new members wait, so that no target moves away. */
function useSteadyLayout(picture: Picture, size: Size): Layout {
  const isDragging = useView(({ drag, carried }) => drag !== undefined || carried !== undefined);
  const latest = JSON.stringify(shapeOf(picture));
  const [steady, setSteady] = useState(latest);
  if (!isDragging && steady !== latest) setSteady(latest);
  const shape = useMemo(() => JSON.parse(steady) as Shape, [steady]);
  const order = useMemo(() => orderOf(shape.arrows), [shape]);
  const maxZoom = useLayout() === 'present' ? MAX_ZOOM.present : MAX_ZOOM.usual;
  return useMemo(() => {
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    return layoutOf(shape, order, size, maxZoom * rem);
  }, [shape, order, size, maxZoom]);
}

/** The pane scrolls, so React Flow needs no gestures, and its keys would swallow what people type elsewhere. */
const STILL = {
  ...{ panOnDrag: false, zoomOnScroll: false, zoomOnPinch: false, zoomOnDoubleClick: false, preventScrolling: false },
  ...{ nodesDraggable: false, nodesConnectable: false, nodesFocusable: false, edgesFocusable: false },
  ...{ deleteKeyCode: null, multiSelectionKeyCode: null, panActivationKeyCode: null, selectionKeyCode: null },
  ...{ zoomActivationKeyCode: null, elementsSelectable: false, disableKeyboardA11y: true, maxZoom: 4 },
  proOptions: { hideAttribution: true },
};

function Graph({ picture, size }: { readonly picture: Picture; readonly size: Size }): ReactNode {
  const layout = useSteadyLayout(picture, size);
  const { zoom, width, height, boxes, routes, idleTop, form } = layout;
  const belief = useView((view) => view.belief);
  const viewport = useMemo(() => ({ x: 0, y: 0, zoom }), [zoom]);
  // The Tab key follows the calls.
  const nodes = picture.cards
    .flatMap((card) => nodeOf(card, boxes.get(card.id)) ?? [])
    .sort((a, b) => readingPlace(a.position, layout) - readingPlace(b.position, layout));
  const edges = picture.arrows.flatMap((arrow) => edgeOf(arrow, routes.get(arrow.id)) ?? []);
  return (
    <div
      className={css.graph}
      style={{ width: Math.floor(width * zoom), height: Math.floor(height * zoom) }}
      data-form={form}
      data-belief={belief || undefined}
    >
      <ReactFlow
        aria-label="call graph"
        {...{ nodes, edges, viewport, nodeTypes: NODE_TYPES, edgeTypes: EDGE_TYPES }}
        {...STILL}
      >
        <ViewportPortal>
          {idleTop !== undefined && (
            <p className={css.idle} style={{ top: idleTop }}>
              {routes.size > 0 ? 'No calls' : 'No calls yet'}
            </p>
          )}
          <FollowedRequest routes={routes} />
        </ViewportPortal>
      </ReactFlow>
    </div>
  );
}

function readingPlace({ x, y }: { x: number; y: number }, { form, idleTop = Infinity, width, height }: Layout): number {
  const isInRows = form === 'upright' || y > idleTop;
  return isInRows ? width * height + y * width + x : x * height + y;
}

/** The graph for screen readers. It is outside React Flow, whose `application` role turns off their reading keys. */
function CallList({ picture: { cards, arrows } }: { readonly picture: Picture }): ReactNode {
  const hidesCause = useVeil() === 'exercise';
  return (
    <ul className="visually-hidden" aria-label="who calls whom">
      {cards.map((card) => {
        const calls = arrows.filter(({ from }) => from === card.id);
        const facts = card.kind === 'visitors' ? [] : [card.caption, stateOf(card, hidesCause).text];
        return (
          <li key={card.id}>
            {[card.name, ...facts].filter(Boolean).join(', ')}
            {calls.length > 0 && (
              <ul>
                {calls.map((arrow) => (
                  <li key={arrow.id}>{arrowText(arrow, hidesCause)}</li>
                ))}
              </ul>
            )}
          </li>
        );
      })}
    </ul>
  );
}
