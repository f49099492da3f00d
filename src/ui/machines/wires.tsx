// The links between machines: their lines, the targets on them, and their cuts.
import { memo, useMemo, type ReactNode } from 'react';
import { BALANCER } from '../../observe/diagnosis/reach.ts';
import type { CutLink } from '../../observe/selectors/links.ts';
import type { Link } from '../selectors/map-links.ts';
import { routeOf } from '../selectors/map-routes.ts';
import type { Lane } from '../stores/flights.ts';
import { arrowhead, pathLength, pointAlong, roundedPath } from '../selectors/paths.ts';
import type { Layout, Path, Point, Role } from '../stores/map-layout.ts';
import { BreakMark, DRAWING_ORDER } from './component-wires.tsx';
import css from './lines.module.css';
import { SITE_NAMES, targetProps, type Marks } from './marks.ts';
import type { UsedLink } from './used-links.ts';

interface Wire extends UsedLink {
  readonly lane: Lane;
  readonly path: Path;
  /** The part that no other link uses. It starts at the machine that the link belongs to. */
  readonly own: Path;
}

function wireOf(layout: Layout, link: UsedLink): Wire | undefined {
  const { a, b } = link;
  const [left, right] = [a, b].map((host) => layout.places.get(host)?.machine.role);
  const isRaft = left === right && left !== 'worker';
  const lane = isRaft ? 'raft' : laneOf(left, right);
  const path = routeOf(layout, a, b, lane);
  if (path === undefined) return undefined;
  const isReversed = right === 'worker' || left === 'etcd';
  const [first = { x: 0, y: 0 }, second = first] = isReversed ? path.toReversed() : path;
  const wire = { ...link, lane, path } as const;
  if (isRaft) return { ...wire, own: path };
  if (left === 'control-plane' && b === BALANCER)
    return { ...wire, own: [first, second, { ...second, x: second.x + 32 }] };
  return { ...wire, own: isReversed || lane === 'control' ? [first, second] : path.slice(0, 7) };
}

function laneOf(left: Role | undefined, right: Role | undefined): Lane {
  return left === 'worker' || right === 'internet' || right === 'registry' ? 'data' : 'control';
}

/** Of the links in use, these always have a line. The others get one while they are selected or cut by themselves. */
function isUsual({ places, options, table }: Layout, { a, b }: Link): boolean {
  const [left, right] = [places.get(a), places.get(b)];
  if (left === undefined || right === undefined) return false;
  if (laneOf(left.machine.role, right.machine.role) === 'data')
    return right.machine.role === (options.hasLoadBalancer ? 'cloud' : 'internet');
  if (right.machine.role === 'worker') return true;
  const members = table.columns.filter(({ machine }) => machine.role === left.machine.role);
  return !members.includes(right) || members.indexOf(right) - members.indexOf(left) <= 2;
}

interface Props extends Marks {
  readonly layout: Layout;
  readonly cuts: readonly CutLink[];
  /** The machine that the user is dragging away. Its links would be cut. */
  readonly pulled: string | undefined;
  readonly links: readonly UsedLink[];
  /** The links that have a fault of their own. */
  readonly disturbed: readonly Link[];
}

const isAmong = (links: readonly Link[], { a, b }: Link): boolean =>
  links.some((link) => (link.a === a && link.b === b) || (link.a === b && link.b === a));

const BOTH_WAYS = 'M-4.5 6.5-1-6.5M1 6.5 4.5-6.5';
/** An arrow that ends at a bar. */
const ONE_WAY = 'M-8 0H-1M-4.5-3.5-1 0-4.5 3.5M3-6.5V6.5';

export const Wires = memo(function Wires({ layout, cuts, pulled, links, disturbed, ...marks }: Props): ReactNode {
  const { selected } = marks;
  const { wires, cutOf } = useMemo(() => {
    const byEnds = new Map(cuts.flatMap((cut) => [`${cut.a}|${cut.b}`, `${cut.b}|${cut.a}`].map((id) => [id, cut])));
    const cutOf = ({ a, b }: Link): CutLink | undefined => byEnds.get(`${a}|${b}`);
    const usual = new Set(links.filter((link) => isUsual(layout, link) && (link.state ?? cutOf(link)) !== undefined));
    const marked = new Set([...usual].filter(cutOf).map(({ a }) => a));
    const isShown = (link: UsedLink): boolean =>
      usual.has(link) ||
      isAmong(disturbed, link) ||
      selected === `link:${link.a}|${link.b}` ||
      (selected === `component:${link.a}/etcd` &&
        link.state !== undefined &&
        layout.table.columns.some(({ machine }) => machine.name === link.b)) ||
      (cutOf(link) !== undefined &&
        !marked.has(link.a) &&
        !marked.has(link.b) &&
        cuts.length <= layout.table.columns.length);
    const unlisted = disturbed.flatMap((link) => (isAmong(links, link) ? [] : { ...link, state: undefined }));
    return { cutOf, wires: [...links, ...unlisted].filter(isShown).flatMap((link) => wireOf(layout, link) ?? []) };
  }, [layout, cuts, selected, links, disturbed]);
  const cutsAt = (host: string): number => cuts.filter(({ a, b }) => a === host || b === host).length;
  const isThreatened = ({ a, b }: Link): boolean => a === pulled || b === pulled;
  const stateOf = (wire: Wire) => (cutOf(wire) ? 'broken' : (wire.state ?? 'idle'));
  const layerOf = (wire: Wire): number => DRAWING_ORDER.indexOf(stateOf(wire));
  const nameOf = (host: string): string =>
    SITE_NAMES[host === 'cloud' && layout.options.hasLoadBalancer ? 'entrance' : host] ?? host;
  return (
    <>
      <svg className={css.lines}>
        {wires
          .toSorted((a, b) => layerOf(a) - layerOf(b))
          .map((wire) => (
            <g key={`${wire.a}|${wire.b}`}>
              <path
                className={css.wire}
                d={roundedPath(wire.path, 5)}
                data-health={stateOf(wire)}
                data-wire={isThreatened(wire) ? 'threatened' : wire.lane}
              />
              {wire.state === 'broken' && !cutOf(wire) && <BreakMark path={wire.own} />}
              {wire.lane === 'control' && stateOf(wire) === 'up' && (
                <path
                  className={css.head}
                  d={arrowhead(wire.a === 'laptop' || wire.a === 'door' ? wire.path : wire.path.toReversed())}
                />
              )}
            </g>
          ))}
        {wires.map(({ a, b, own }) => (
          <path
            key={`${a}|${b}`}
            className={css.hit}
            d={roundedPath(own)}
            tabIndex={0}
            role="button"
            aria-label={`link between ${nameOf(a)} and ${nameOf(b)}${cutOf({ a, b }) ? ', cut' : ''}`}
            {...targetProps(`link:${a}|${b}`, marks)}
          />
        ))}
      </svg>
      <svg className={`${css.lines} ${css.above}`} aria-hidden="true">
        {wires
          .filter((wire) => isAmong(disturbed, wire) && cutOf(wire) === undefined)
          .map(({ a, b, path }) => (
            <path key={`slow ${a}|${b}`} className={css.wire} d={roundedPath(path, 5)} data-wire="disturbed" />
          ))}
        {wires.map((wire) => {
          const cut = cutOf(wire);
          if (cut === undefined && !isThreatened(wire)) return null;
          const { x, y } = cutPoint(wire, cutsAt(wire.b) > cutsAt(wire.a));
          return (
            <path
              key={`${wire.a}|${wire.b}`}
              className={css.cut}
              transform={`translate(${x} ${y}) rotate(${cut?.oneWay ? directionOf(layout, cut) : 0})`}
              d={cut?.oneWay ? ONE_WAY : BOTH_WAYS}
              data-cut={cut && `${cut.a}|${cut.b}`}
            />
          );
        })}
      </svg>
    </>
  );
});

/** A Raft link's mark stands next to the member that has lost more links. */
function cutPoint({ lane, own }: Wire, isNearB: boolean): Point {
  const path = lane === 'raft' && isNearB ? own.toReversed() : own;
  return pointAlong([path], Math.min(lane === 'raft' ? 22 : 9, pathLength(own) / 2)) ?? { x: 0, y: 0 };
}

/** In degrees. */
function directionOf({ places }: Layout, { a, b }: Link): number {
  const [from, to] = [places.get(a), places.get(b)];
  if (from === undefined || to === undefined) return 0;
  if (from.x !== to.x) return from.x < to.x ? 0 : 180;
  return from.y < to.y ? 90 : 270;
}
