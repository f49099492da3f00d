import type { ReactNode } from 'react';
import type { Layout } from '../stores/map-layout.ts';
import { pathOf } from '../../explain/request-path.ts';
import { roundedPath, routeAlong } from '../selectors/map-routes.ts';
import { useSlowTick } from '../session/use-world.ts';
import { useRun } from '../session/use-run.ts';
import css from './map.module.css';

/** The way of the selected request, above the links. */
export function RequestLine({ layout, id }: { readonly layout: Layout; readonly id: string }): ReactNode {
  const run = useRun();
  useSlowTick(5);
  const { world, history } = run.trace.getState().model;
  const lines = pathOf(world, history, id)?.lines ?? [];
  return (
    <svg className={css.wires} width={layout.width} height={layout.height}>
      {lines.map(({ hosts, bad }, i) => {
        const points = routeAlong(layout, hosts, false);
        if (points === undefined) return null;
        return <path key={i} className={`${css.request} ${bad ? css.failed : ''}`} d={roundedPath(points)} />;
      })}
    </svg>
  );
}
