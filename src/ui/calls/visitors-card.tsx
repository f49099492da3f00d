import type { ReactNode } from 'react';
import { Internet } from '../../api/visitors.ts';
import { useChoose } from '../apps/choose.ts';
import { Visits } from '../machines/sites.tsx';
import { Pile } from '../pile/pile.tsx';
import css from './cards.module.css';

export function VisitorsCard(): ReactNode {
  return (
    <div className={css.visitors} data-card="Visitors">
      <button {...useChoose({ kind: 'machine', host: Internet.host })}>
        <b>Visitors</b>
      </button>
      <Visits />
      <div className={css.pile}>
        <Pile />
      </div>
    </div>
  );
}
