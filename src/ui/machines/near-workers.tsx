import { useReactFlow, useStore } from '@xyflow/react';
import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type ReactNode, type RefObject } from 'react';
import { flushSync } from 'react-dom';
import {
  capacityFor,
  detailAt,
  packPods,
  pixelBox,
  placeInPack,
  workerAt,
  workerBeside,
  type Camera,
} from './crowd.ts';
import type { Layout, Place } from '../stores/map-layout.ts';
import type { MachineView, MapView } from './map-view.ts';
import { countStatuses, statusText } from '../selectors/pod-status.ts';
import { REAL_MARKS } from '../../observe/selectors/pod-marks.ts';
import { wiresOf } from '../selectors/map-routes.ts';
import { useSlowTick } from '../session/use-world.ts';
import { useRun, useView } from '../session/use-run.ts';
import { machineProps } from './machine-card.tsx';
import css from './map.module.css';
import { Hit, isOffered } from './wires.tsx';

interface Props {
  readonly pane: RefObject<HTMLElement | null>;
  readonly layout: Layout;
  readonly view: MapView;
  readonly selected: string;
  readonly aimed: string;
  /** The element of a machine in a small cluster. */
  readonly card: (host: string) => ReactNode;
}

/**
 * A canvas draws the workers of a large cluster. Only the machine under the pointer, the one at the keyboard's place and the selected
 * one are elements, too. So clicks, faults, keys and screen readers work as in a small cluster.
 */
export function NearWorkers({ pane, layout, view, selected, aimed, card }: Props): ReactNode {
  const group = useRef<HTMLDivElement>(null);
  const hovered = useHovered(pane, layout);
  const chosen = useView((state) =>
    state.selected !== undefined && 'host' in state.selected ? state.selected.host : '',
  );
  const [cursor, setCursor] = useState('');
  const flow = useReactFlow();
  const [first] = layout.crowd;
  const detail = useStore((state) => detailAt(state.transform[2]));
  const tick = useSlowTick(10);
  const summary = useMemo(
    () => summaryOf(layout, view),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- it counts all pods, and nobody needs that with each change
    [layout, tick],
  );
  const move = (event: KeyboardEvent): void => {
    const from = layout.places.get(hostAt(event.target));
    const next = from === undefined ? undefined : workerBeside(layout, from, event.key);
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    flushSync(() => setCursor(next.machine.name));
    const element = group.current?.querySelector<HTMLElement>(
      `[data-target="machine:${CSS.escape(next.machine.name)}"]`,
    );
    element?.focus({ preventScroll: true });
    if (element !== null && element !== undefined && !isWithin(element, pane.current))
      void flow.setCenter(next.x + next.width / 2, next.y + next.height / 2, { zoom: flow.getZoom() });
  };
  const near = new Set([layout.places.has(cursor) ? cursor : (first?.machine.name ?? ''), chosen, hovered]);
  const places = layout.crowd.filter(({ machine }) => near.has(machine.name));
  const links = wiresOf(layout).filter(
    (wire) =>
      (near.has(wire.a) || near.has(wire.b)) && isLinkOfCrowd(layout, wire) && isOffered(layout, wire, selected),
  );
  return (
    <div ref={group} role="group" aria-label={summary} onKeyDown={move}>
      <svg className={css.wires} width={layout.width} height={layout.height}>
        {links.map((wire) => (
          <Hit key={wire.id} wire={wire} selected={selected} aimed={aimed} layout={layout} />
        ))}
      </svg>
      {places.map((place) => (
        <div key={place.machine.name} className={css.near} style={boxStyle(place)}>
          {detail === 'card' ? (
            card(place.machine.name)
          ) : (
            <FarWorker place={place} view={view.get(place.machine.name)} layout={layout} map={view} />
          )}
        </div>
      ))}
    </div>
  );
}

function boxStyle({ x, y, width, height }: Place): { left: number; top: number; width: number; height: number } {
  return { left: x, top: y, width, height };
}

function isLinkOfCrowd(layout: Layout, wire: { readonly a: string; readonly b: string }): boolean {
  return [wire.a, wire.b].some((host) => layout.places.get(host)?.machine.role === 'worker');
}

function hostAt(target: EventTarget): string {
  const id = target instanceof HTMLElement ? (target.dataset['target'] ?? '') : '';
  return id.startsWith('machine:') ? id.slice('machine:'.length) : '';
}

function isWithin(element: Element, pane: Element | null): boolean {
  const box = element.getBoundingClientRect();
  const edge = pane?.getBoundingClientRect();
  return (
    edge === undefined ||
    (box.left >= edge.left && box.right <= edge.right && box.top >= edge.top && box.bottom <= edge.bottom)
  );
}

/** The worker under the pointer. Its element exists before other listeners ask what is there. */
function useHovered(pane: RefObject<HTMLElement | null>, layout: Layout): string {
  const [hovered, setHovered] = useState('');
  const { screenToFlowPosition } = useReactFlow();
  useEffect(() => {
    let last = '';
    const look = ({ clientX: x, clientY: y }: PointerEvent): void => {
      const edge = pane.current?.getBoundingClientRect();
      const inside = edge !== undefined && x >= edge.left && x < edge.right && y >= edge.top && y < edge.bottom;
      const host = inside ? (workerAt(layout, screenToFlowPosition({ x, y }))?.machine.name ?? '') : '';
      if (host === last) return;
      last = host;
      flushSync(() => setHovered(host));
    };
    addEventListener('pointermove', look, true);
    addEventListener('pointerdown', look, true);
    return () => {
      removeEventListener('pointermove', look, true);
      removeEventListener('pointerdown', look, true);
    };
  }, [pane, layout, screenToFlowPosition]);
  return hovered;
}

/** Smaller pods cannot be hit: then a click selects their machine. */
const SMALLEST_TARGET = 6;

interface FarProps {
  readonly place: Place;
  readonly view: MachineView | undefined;
  readonly layout: Layout;
  readonly map: MapView;
}

/** A machine too small for a card: what users point at, above its picture, and its name. */
function FarWorker({ place, view, layout, map }: FarProps): ReactNode {
  const run = useRun();
  const [x, y, zoom] = useStore((state) => state.transform);
  if (view === undefined) return null;
  const camera: Camera = { x, y, zoom, ratio: devicePixelRatio };
  const unit = zoom * camera.ratio;
  const most = Math.max(...layout.crowd.map(({ machine }) => map.get(machine.name)?.pods.length ?? 0));
  const pack = packPods(pixelBox(place, camera), detailAt(zoom), camera, capacityFor(most));
  const { name } = view.machine;
  const under = place.row < 3;
  return (
    <div className={css.far} {...machineProps(run, { view })}>
      {pack.size / camera.ratio >= SMALLEST_TARGET &&
        view.pods.map((pod, i) => {
          const at = placeInPack(pack, i);
          const size = pack.size / unit;
          return (
            <div
              key={pod.uid}
              className={css.farPod}
              style={{ left: at.x / unit, top: at.y / unit, width: size, height: size }}
              title={`${pod.name}: ${statusText(pod, REAL_MARKS)}`}
              data-target={`pod:${pod.uid}`}
              data-key={pod.key}
              data-host={name}
              data-shape={pod.shape}
              onClick={(event) => {
                event.stopPropagation();
                run.view.getState().select({ kind: 'pod', uid: pod.uid, key: pod.key, host: name });
              }}
            />
          );
        })}
      <span className={`${css.farName} ${under ? css.under : ''}`} style={{ scale: 1 / zoom }}>
        <b translate="no">{name}</b> {view.headline}, {countOf(view.pods.length, 'Pod')}
      </span>
    </div>
  );
}

function countOf(count: number, word: string): string {
  return `${count.toLocaleString('en')} ${word}${count === 1 ? '' : 's'}`;
}

/** The picture in words. */
function summaryOf({ crowd }: Layout, view: MapView): string {
  const workers = crowd.flatMap(({ machine }) => view.get(machine.name) ?? []);
  const off = workers.filter(({ state }) => state === 'off').length;
  const pods = workers.flatMap((worker) => worker.pods);
  const states = countStatuses(pods, REAL_MARKS).map(([status, count]) => `${count.toLocaleString('en')} ${status}`);
  const power = off === 0 ? '' : `, ${off} powered off`;
  return `${countOf(crowd.length, 'worker')}${power}; ${countOf(pods.length, 'Pod')}${pods.length === 0 ? '' : `: ${states.join(', ')}`}. Use the arrow keys to move between workers.`;
}
