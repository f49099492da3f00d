import type { ReactNode } from 'react';
import { Internet } from '../../api/visitors.ts';
import { useChoose } from '../apps/choose.ts';
import { Visits } from '../machines/sites.tsx';
import { Pile } from '../pile/pile.tsx';
import { useTrace } from '../session/use-run.ts';
import css from './cards.module.css';

/** Until there are visitors, the requests from outside are the laptop's. */
export function VisitorsCard(): ReactNode {
  const hasVisitors = useTrace(({ model: { world } }) => world.visitors.length + world.visits.size > 0);
  return (
    <div className={css.visitors} data-card="Visitors">
      <button {...useChoose({ kind: 'machine', host: hasVisitors ? Internet.host : 'laptop' })}>
        <b>{hasVisitors ? 'Visitors' : 'Laptop'}</b>
      </button>
      {hasVisitors && <Visits />}
      <div className={css.pile}>
        <Pile />
      </div>
    </div>
  );
}
