// Everything on the map that moves: single packets and etcd's election timers.
import { useEffect, useRef, type ReactNode } from 'react';
import { timerShare } from '../../observe/model/leaders.ts';
import { tileOf, routeAlong } from '../selectors/map-routes.ts';
import { pathLength, pointAlong } from '../selectors/paths.ts';
import { useRun } from '../session/use-run.ts';
import { passTime, settle, type Flight, type Lane } from '../stores/flights.ts';
import type { Layout, Path, Point } from '../stores/map-layout.ts';
import type { Picture } from '../stores/trace-store.ts';
import css from './lines.module.css';

/** The outlines to draw, by the name of their style. */
type Shapes = Map<string, string>;

/**
 * One path for each style, in a layer of its own, so that a moving dot repaints only a small area. While nothing moves, no frame is
 * requested. Background traffic moves with each batch of records, and what a person caused moves in every frame.
 */
export function Packets({ layout }: { readonly layout: Layout }): ReactNode {
  const run = useRun();
  const svg = useRef<SVGSVGElement>(null);
  useEffect(() => {
    const element = svg.current;
    if (element === null) return undefined;
    const routes = new Map<string, readonly Path[]>();
    const paths = new Map<string, SVGPathElement>();
    const reduced = matchMedia('(prefers-reduced-motion: reduce)');
    let frame: number | undefined;
    const draw = (): void => {
      const { model, status } = run.trace.getState();
      const { flights } = model;
      passTime(flights, performance.now(), status.running);
      settle(flights);
      const all = run.view.getState().allTraffic === true;
      const shapes = shapesOf(layout, model, { all, isStill: reduced.matches, routes });
      for (const style of new Set([...paths.keys(), ...shapes.keys()])) {
        const path = paths.get(style) ?? addPath(element, style);
        paths.set(style, path);
        const d = shapes.get(style) ?? '';
        if (path.getAttribute('d') !== d) path.setAttribute('d', d);
      }
      if (frame !== undefined || !status.running || status.behind || reduced.matches || flights.shown >= flights.vivid)
        return;
      frame = requestAnimationFrame(() => {
        frame = undefined;
        draw();
      });
    };
    const stops = [run.trace, run.view].map((store) => store.subscribe(() => frame ?? draw()));
    draw();
    return () => {
      for (const stop of stops) stop();
      if (frame !== undefined) cancelAnimationFrame(frame);
      element.replaceChildren();
    };
  }, [run, layout]);
  return <svg ref={svg} className={`${css.lines} ${css.packets}`} data-packets aria-hidden="true" />;
}

function addPath(svg: SVGSVGElement, style: string): SVGPathElement {
  const path = svg.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'path'));
  const [shape = '', hue = 'raft'] = style.split(' ');
  path.dataset['draws'] = shape;
  path.style.setProperty('--fill', `var(--${hue})`);
  path.style.setProperty('--edge', `var(--${hue}-edge)`);
  return path;
}

interface Options {
  /** With routine packets. */
  readonly all: boolean;
  /** The user prefers reduced motion. */
  readonly isStill: boolean;
  readonly routes: Map<string, readonly Path[]>;
}

/** Between two heartbeats, a follower waits for a tenth of its election timeout at most. */
const USUAL_WAIT = 0.15;

const circle = ({ x, y }: Point, r: number): string =>
  `M${(x - r).toFixed(1)} ${y.toFixed(1)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

function shapesOf(layout: Layout, { flights, world }: Picture, { all, isStill, routes }: Options): Shapes {
  const shapes: Shapes = new Map();
  const add = (style: string, d: string): unknown => shapes.set(style, (shapes.get(style) ?? '') + d);
  const routeOf = ({ line, path, lane, isBack }: Flight): readonly Path[] => {
    const route = routes.get(line) ?? directed(layout, path, lane, isBack);
    routes.set(line, route);
    return route;
  };
  for (const flight of flights.live) {
    const share = (flights.shown - flight.start) / flight.takes;
    if ((flight.routine && !all) || share < 0) continue;
    const route = routeOf(flight);
    const [length, end] = [lengthOf(route), endOf(flight, route)];
    const travelled = (isStill ? 0.5 : share) * length;
    const point = pointAlong(route, Math.min(travelled, end));
    if (point === undefined) continue;
    if (travelled < end) add(`${flight.shape} ${flight.hue}`, circle(point, flight.routine ? 2.5 : 4));
    else if (flight.where !== undefined) add('lost', `M${point.x - 4} ${point.y - 4}l8 8m0-8l-8 8`);
  }
  for (const { host, role, heardAt, electionTimeout } of world.members.values()) {
    const share = Math.min(0.99, timerShare(world.now, heardAt, electionTimeout));
    const column = layout.places.get(host);
    const isHidden = role === 'leader' || world.machines.get(host)?.state === 'off' || (!all && share < USUAL_WAIT);
    if (column !== undefined && !isHidden)
      add('timer', arc(tileOf(layout, column, 'etcd'), layout.table.radius * 1.35, share));
  }
  return shapes;
}

/** etcd's route always leads from the API server to the member, so a response takes it backwards. */
function directed(layout: Layout, hosts: readonly string[], lane: Lane, isBack: boolean): Path[] {
  if (!isBack) return routeAlong(layout, hosts, lane);
  return routeAlong(layout, hosts.toReversed(), lane).map((path) => path.toReversed());
}

const lengthOf = (route: readonly Path[]): number => route.reduce((sum, path) => sum + pathLength(path), 0);

/** How far a packet gets: to the end, or to the cut, which is drawn at the machine's end of a link. */
function endOf({ where, path, lane }: Flight, route: readonly Path[]): number {
  if (where === undefined) return lengthOf(route);
  const hop = Math.max(0, Math.min(route.length - 1, path.indexOf(where[0])));
  const length = pathLength(route[hop] ?? []);
  return lengthOf(route.slice(0, hop)) + (lane === 'raft' ? length / 2 : where[1] === 'balancer' ? 9 : length - 12);
}

function arc({ x, y }: Point, r: number, share: number): string {
  const angle = share * 2 * Math.PI;
  const end = `${(x + r * Math.sin(angle)).toFixed(1)} ${(y - r * Math.cos(angle)).toFixed(1)}`;
  return `M${x} ${y - r}A${r} ${r} 0 ${share > 0.5 ? 1 : 0} 1 ${end}`;
}
