// Applications' traffic: from the visitors through the load balancer and a node's rules to a Pod. Nothing here is animated.
import { memo, type ReactNode } from 'react';
import { routeOf } from '../selectors/map-routes.ts';
import { pathLength, pointAlong, roundedPath } from '../selectors/paths.ts';
import type { CardLayout } from '../stores/card-layout.ts';
import type { Layout, Point, Size } from '../stores/map-layout.ts';
import css from './lines.module.css';
import type { PodGrid } from './pod-grid.ts';
import type { InnerLane, NodeTraffic, OuterLane } from './traffic.ts';

const ARROW_UP = 'm-3.5 5l3.5-4l3.5 4';
const cross = ({ x, y }: Point): string => `M${x - 4} ${y - 4}l8 8m0-8l-8 8`;

export const OuterLanes = memo(function OuterLanes({ layout, lanes }: { layout: Layout; lanes: readonly OuterLane[] }) {
  return (
    <svg className={css.lines} aria-hidden="true">
      {lanes.map(({ from, to, width, isFailing, isPodNetwork }) => {
        const path = routeOf(layout, from, to, isFailing ? 'failing' : 'data');
        if (path === undefined) return null;
        const middle = isFailing && !isPodNetwork && pointAlong([path], pathLength(path) - 24);
        return (
          <g key={`${from} ${to} ${isFailing}`} data-lane={`${from}>${to}`} data-failing={isFailing || undefined}>
            <path
              d={roundedPath(path)}
              strokeWidth={isFailing || (layout.cards.size > 6 && layout.cards.has(to)) ? 2 : width}
            />
            {middle && <path className={css.cross} d={cross(middle)} />}
          </g>
        );
      })}
    </svg>
  );
});

interface CardProps {
  readonly card: CardLayout;
  /** The card's layout without magnification, at whose heights the outer lanes end. */
  readonly outer: CardLayout;
  readonly size: Size;
  readonly magnified: number;
  readonly grid: PodGrid;
  readonly traffic: NodeTraffic;
}

export function CardLanes({ card, outer, size, magnified, grid, traffic }: CardProps): ReactNode {
  const { rules } = card;
  // A Pod in an upper row is reached through the gap beside it.
  const aside = grid.hasNames ? 2.5 : 1;
  const rulesRight = rules.x + rules.width;
  const toEdge = (y: number, outerY: number): string => `M${rulesRight} ${y}L${size.width} ${outerY * magnified}`;
  const laneOf = (
    { isFromRules, isCrossing, pods, receivers }: InnerLane,
    height: 'lane' | 'failingLane',
    shift: number,
  ) => {
    const y = card[height];
    const ends = grid.places.filter(({ pod }) => pods.includes(pod.uid));
    const source = rules.x + rules.width / 2 + shift;
    const stubs = ends.map(({ pod, x, y: top, width, height: own, isOnLane }) =>
      isOnLane
        ? {
            x: x + width / 2 + (grid.hasNames ? shift : 0),
            up: `V${top + own}${y - top - own > 6 && grid.hasNames && receivers.includes(pod.uid) ? ARROW_UP : ''}`,
          }
        : { x: x + width + aside, up: `V${top + own / 2}h${-aside}` },
    );
    const left = Math.min(source, ...stubs.map(({ x }) => x));
    return [
      `M${left} ${y}H${isCrossing ? rulesRight : source}`,
      isCrossing ? toEdge(y, outer[height]) : '',
      isFromRules ? `M${source} ${y}V${rules.y + rules.height}` : '',
      ...stubs.map(({ x, up }) => `M${x} ${y}${up}`),
    ].join('');
  };
  const { entry, served, failing } = traffic;
  return (
    <svg className={css.lines} aria-hidden="true">
      {entry && (
        <g data-lane="entry" data-failing={entry.isFailing || undefined}>
          <path
            d={toEdge(card.port, outer.port)}
            strokeWidth={entry.isFailing || card.size === 'row' ? 2 : entry.width}
          />
        </g>
      )}
      <g data-lane="served">
        <path d={laneOf(served, 'lane', -4)} strokeWidth={2} />
      </g>
      <g data-lane="failing" data-failing>
        <path d={laneOf(failing, 'failingLane', 8)} strokeWidth={2} />
      </g>
    </svg>
  );
}
