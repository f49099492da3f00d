// The links between machines: their lines, the targets on them, and their cuts.
import { memo, useMemo, type ReactNode } from 'react';
import { shownNames } from '../../observe/model/shown-names.ts';
import type { CutLink } from '../../observe/selectors/links.ts';
import { linksOf, type Link } from '../selectors/map-links.ts';
import { routeOf } from '../selectors/map-routes.ts';
import type { Lane } from '../stores/flights.ts';
import { pathLength, pointAlong, roundedPath } from '../selectors/paths.ts';
import type { Layout, Path, Point } from '../stores/map-layout.ts';
import css from './lines.module.css';
import { targetProps, type Marks } from './marks.ts';

interface Wire extends Link {
  readonly lane: Lane;
  readonly path: Path;
  /** The part that no other link uses. It starts at the machine that the link belongs to. */
  readonly own: Path;
}

function wireOf(layout: Layout, { a, b }: Link): Wire | undefined {
  const [left, right] = [a, b].map((host) => layout.places.get(host)?.machine.role);
  const isRaft = left === right && left !== 'worker';
  const lane = isRaft ? 'raft' : left === 'worker' ? 'data' : 'control';
  const path = routeOf(layout, a, b, lane);
  if (path === undefined) return undefined;
  const [first = { x: 0, y: 0 }, second = first] = right === 'worker' ? path.toReversed() : path;
  const own = right === 'worker' || left === 'etcd' ? [first, second] : path.slice(0, 7);
  if (isRaft) return { a, b, lane, path, own: path };
  if (left === 'control-plane') return { a, b, lane, path, own: [first, second, { ...second, x: second.x + 32 }] };
  return { a, b, lane, path, own };
}

/** The links that always have a line. The others get one while they are selected or cut by themselves. */
function isUsual({ places, options, table, columns, nodes }: Layout, { a, b }: Link): boolean {
  const [left, right] = [places.get(a), places.get(b)];
  if (left === undefined || right === undefined) return false;
  if (left.machine.role === 'worker') {
    const isFirst = columns === 1 || left.x < nodes.x + left.width;
    return isFirst && right.machine.role === (options.hasLoadBalancer ? 'cloud' : 'internet');
  }
  if (right.machine.role === 'worker') return right.x + right.width * 1.5 > nodes.x + nodes.width;
  const members = table.columns.filter(({ machine }) => machine.role === left.machine.role);
  return !members.includes(right) || members.indexOf(right) - members.indexOf(left) <= 2;
}

interface Props extends Marks {
  readonly layout: Layout;
  readonly cuts: readonly CutLink[];
  /** The machine that the user is dragging away. Its links would be cut. */
  readonly pulled: string | undefined;
  /** The machines whose etcd member has stopped, joined by commas. */
  readonly stopped: string;
  /** The machines that aren't in the cluster, in the same form. Their links have no line until they are cut. */
  readonly unused: string;
}

const BOTH_WAYS = 'M-4.5 6.5-1-6.5M1 6.5 4.5-6.5';
/** An arrow that ends at a bar. */
const ONE_WAY = 'M-8 0H-1M-4.5-3.5-1 0-4.5 3.5M3-6.5V6.5';

export const Wires = memo(function Wires({ layout, cuts, pulled, stopped, unused, ...marks }: Props): ReactNode {
  const { selected } = marks;
  const { wires, cutOf } = useMemo(() => {
    const links = linksOf(layout.machines);
    const byEnds = new Map(cuts.flatMap((cut) => [`${cut.a}|${cut.b}`, `${cut.b}|${cut.a}`].map((id) => [id, cut])));
    const cutOf = ({ a, b }: Link): CutLink | undefined => byEnds.get(`${a}|${b}`);
    const bare = new Set(unused.split(','));
    const isUsed = (link: Link): boolean => !(bare.has(link.a) || bare.has(link.b)) || cutOf(link) !== undefined;
    const usual = new Set(links.filter((link) => isUsual(layout, link) && isUsed(link)));
    const marked = new Set([...usual].filter(cutOf).map(({ a }) => a));
    const isShown = (link: Link): boolean =>
      usual.has(link) ||
      selected === `link:${link.a}|${link.b}` ||
      (link.a === 'balancer' && selected === `machine:${link.b}`) ||
      (selected === `component:${link.a}/etcd` && link.b !== 'balancer') ||
      (cutOf(link) !== undefined &&
        !marked.has(link.a) &&
        !marked.has(link.b) &&
        cuts.length <= layout.table.columns.length);
    return { cutOf, wires: links.filter(isShown).flatMap((link) => wireOf(layout, link) ?? []) };
  }, [layout, cuts, selected, unused]);
  const cutsAt = (host: string): number => cuts.filter(({ a, b }) => a === host || b === host).length;
  const isThreatened = ({ a, b }: Link): boolean => a === pulled || b === pulled;
  return (
    <>
      <svg className={css.lines}>
        {wires.map((wire) => (
          <path
            key={`${wire.a}|${wire.b}`}
            className={css.wire}
            d={roundedPath(wire.path)}
            data-idle={
              (wire.lane === 'raft' && stopped.split(',').some((host) => host === wire.a || host === wire.b)) ||
              undefined
            }
            data-wire={isThreatened(wire) ? 'threatened' : wire.lane}
          />
        ))}
        {wires.map(({ a, b, own }) => (
          <path
            key={`${a}|${b}`}
            className={css.hit}
            d={roundedPath(own)}
            tabIndex={layout.columns === 1 ? 0 : -1}
            role="button"
            aria-label={shownNames(`link between ${a} and ${b}`)}
            {...targetProps(`link:${a}|${b}`, marks)}
          />
        ))}
      </svg>
      <svg className={`${css.lines} ${css.above}`} aria-hidden="true">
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
