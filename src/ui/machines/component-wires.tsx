// The lines inside the control plane's table: from each component to the API, and from each API server to etcd.
import { memo, type ReactNode } from 'react';
import { BALANCER } from '../../observe/diagnosis/reach.ts';
import { cardRoute, uplinkRoute } from '../selectors/map-routes.ts';
import { arrowhead, pointAlong, roundedPath } from '../selectors/paths.ts';
import type { Layout, Path } from '../stores/map-layout.ts';
import css from './lines.module.css';
import type { MapView } from './map-view.ts';
import type { WireState } from './wiring.ts';

/** Wires share stretches, and a stretch works if any wire on it does, so those are drawn last. */
export const DRAWING_ORDER: readonly WireState[] = ['idle', 'broken', 'up'];

export const ComponentWires = memo(function ComponentWires(props: { layout: Layout; view: MapView }): ReactNode {
  const { layout, view } = props;
  const wires = layout.table.columns.flatMap(({ machine: { name: host } }) =>
    layout.table.rows.flatMap(({ program }) => {
      const connection = view.get(host)?.parts[program]?.connection;
      const path = connection && uplinkRoute(layout, host, program, connection.server);
      // A machine without power has no connections, and lines across its dark column would only be noise.
      return connection && path && view.get(host)?.state !== 'off'
        ? { id: `${host}/${program}`, path, ...connection }
        : [];
    }),
  );
  for (const { name, isWorkerToo } of layout.machines) {
    const connection = isWorkerToo ? view.get(name)?.parts['kubelet']?.connection : undefined;
    const path = connection && cardRoute(layout, name, connection.server)?.toReversed();
    if (connection && path) wires.push({ id: `${name}/card`, path, ...connection });
  }
  wires.sort((a, b) => DRAWING_ORDER.indexOf(a.state) - DRAWING_ORDER.indexOf(b.state));
  return (
    <svg className={css.lines} aria-hidden="true">
      {wires.map(({ id, path, server, state }) => (
        <g key={id} data-uplink={`${id}>${server}`} data-health={state}>
          {/* Starting at the server lines up the dashes of wires that share a stretch. */}
          <path className={css.wire} d={roundedPath(path.toReversed(), 5)} data-wire="control" data-health={state} />
          {state === 'up' && server !== BALANCER && <path className={css.head} d={arrowhead(path)} />}
          {state === 'broken' && <BreakMark path={path} />}
        </g>
      ))}
    </svg>
  );
});

/** A cross near the start of a path. */
export function BreakMark({ path }: { readonly path: Path }): ReactNode {
  const { x, y } = pointAlong([path], 7) ?? { x: 0, y: 0 };
  return <path className={css.break} d={`M${x - 3} ${y - 3}l6 6m0-6l-6 6`} />;
}
