import { useMemo, type ReactNode } from 'react';
import { callsOfRequest } from '../../observe/selectors/request-calls.ts';
import { useRun, useView } from '../session/use-run.ts';
import css from './arrows.module.css';
import type { Route } from './layers.ts';

/** Milliseconds that the request needs for one arrow, however long it really took. */
const TRAVEL = 700;

/** The arrows that a followed or selected request has passed. A followed one travels an arrow with each step, and a selected one all in turn. */
export function FollowedRequest({ routes }: { readonly routes: ReadonlyMap<string, Route> }): ReactNode {
  const { trace } = useRun();
  const followed = useView(({ follow }) => follow?.step?.calls);
  const request = useView(({ selected }) => (selected?.kind === 'request' ? selected.id : undefined));
  const selected = useMemo(() => {
    const { world, history } = trace.getState().live.model;
    return request === undefined ? [] : callsOfRequest(world, history, request);
  }, [trace, request]);
  const passed = followed ?? selected;
  const lines = new Set(passed.flatMap(({ id }) => routes.get(id)?.line ?? []));
  return (
    <div key={request} aria-hidden="true">
      <svg className={css.trail}>
        {[...lines].map((line) => (
          <path key={line} d={line} />
        ))}
      </svg>
      {passed.map(({ id, began, failed }, i) => {
        const line = routes.get(id)?.line;
        const style = {
          offsetPath: `path('${line}')`,
          animationDuration: `${TRAVEL}ms`,
          animationDelay: `${followed ? 0 : i * TRAVEL}ms`,
        };
        return (
          line && (
            <i
              key={`${i} ${began}`}
              className={css.request}
              style={style}
              data-request={failed ? 'failed' : 'served'}
            />
          )
        );
      })}
    </div>
  );
}
