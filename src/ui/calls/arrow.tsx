import { EdgeLabelRenderer, type Edge, type EdgeProps } from '@xyflow/react';
import type { ReactNode } from 'react';
import { useChoose, useDropTarget } from '../apps/choose.ts';
import { FaultChip } from '../palette/fault-chip.tsx';
import { useVeil } from '../stores/guide.ts';
import css from './arrows.module.css';
import type { Route } from './layers.ts';
import type { Arrow } from './picture.ts';
import { arrowText, labelOf, lookOf } from './words.ts';

type ArrowEdge = Edge<{ arrow: Arrow; route: Route }> & { data: object };

export const EDGE_TYPES = { default: ArrowLine };

export function edgeOf(arrow: Arrow, route: Route | undefined): ArrowEdge | undefined {
  const { id, from: source, to: target } = arrow;
  return route && { id, source, target, data: { arrow, route }, domAttributes: { 'aria-hidden': true } };
}

/** Few steps, so that the width doesn't flicker. */
const widthOf = (rate: number): number => Math.min(8, 2 + Math.round(Math.log2(1 + rate)));

function ArrowLine({ data: { arrow, route } }: EdgeProps<ArrowEdge>): ReactNode {
  const { trouble, target, faults } = arrow;
  const { x, y, width } = route.label;
  const hidesCause = useVeil() === 'exercise';
  const drop = useDropTarget(target);
  const choose = useChoose(trouble?.request === undefined ? target : { kind: 'request', id: trouble.request });
  const { above, below } = labelOf(arrow, hidesCause);
  const look = lookOf(arrow);
  const name = `${arrow.caller} → ${arrow.callee}`;
  return (
    <g className={css.arrow} data-arrow={name} data-look={look}>
      <path className={css.hit} d={route.line} {...drop} />
      <path className={css.line} d={route.line} strokeWidth={widthOf(arrow.rate)} />
      <path className={css.head} d={route.head} />
      <EdgeLabelRenderer>
        <div className={css.label} style={{ left: x, top: y, width }} data-look={look} data-call={name}>
          <button {...choose} {...drop} aria-label={arrowText(arrow, hidesCause)}>
            <span>{above}</span>
          </button>
          <div className={css.below}>
            {faults.map((id) => (
              <FaultChip key={id} id={id} />
            ))}
            <span aria-hidden="true">{below}</span>
          </div>
        </div>
      </EdgeLabelRenderer>
    </g>
  );
}
