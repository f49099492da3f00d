import type { ReactNode } from 'react';
import { thousands } from '../../observe/selectors/time-text.ts';
import { useWorld } from '../session/use-world.ts';
import css from './map.module.css';

/** The results of all visits, on the card of the internet. */
export function VisitCounts(): ReactNode {
  const totals = [...useWorld('traffic').visits.values()];
  const sum = (result: 'served' | 'slow' | 'failed'): number => totals.reduce((all, total) => all + total[result], 0);
  if (totals.length === 0) return <span>no visitors</span>;
  return (
    <div className={css.visits} role="group" aria-label="requests">
      <p>
        <strong>{thousands(sum('served'))}</strong> served
      </p>
      {sum('slow') > 0 && (
        <p data-slow>
          <strong>{thousands(sum('slow'))}</strong> slow
        </p>
      )}
      <p data-bad={sum('failed') > 0 || undefined}>
        <strong>{thousands(sum('failed'))}</strong> failed
      </p>
    </div>
  );
}
