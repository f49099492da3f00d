import type { ReactNode } from 'react';
import { askForDiagnosis, useGuide, useVeil } from '../stores/guide.ts';
import css from './details.module.css';

/** Hides an explanation while a learner must predict, or must find a fault. */
export function Unveiled({ children }: { readonly children: ReactNode }): ReactNode {
  const veil = useVeil();
  const hasMystery = useGuide((guide) => guide.hasMystery === true);
  if (hasMystery) return <p className={css.empty}>The explanation appears after you answer the mystery or give up.</p>;
  if (veil === 'prediction') return <p className={css.empty}>The explanation appears after your prediction.</p>;
  if (veil !== 'exercise' && veil !== 'symptoms') return children;
  return (
    <p className={css.empty}>
      The explanation is hidden in this exercise.{' '}
      <button type="button" className={css.link} onClick={askForDiagnosis}>
        Show the diagnosis
      </button>
    </p>
  );
}
