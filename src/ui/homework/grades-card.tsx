import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { useGrades } from './grades-store.ts';

/** Leads from a student's run back to the table. */
export function GradesCard(): ReactNode {
  const { view } = useRun();
  const shown = useStore(usePage().state, (state) => state.opened);
  const { opened, student } = useGrades();
  if (opened !== shown) return null;
  return (
    <section className={`${css.card} ${css.replay}`} aria-label="A student's run">
      <div className={css.buttons}>
        <b>{student}</b>
        <button type="button" className={app.button} onClick={() => view.getState().set({ dialog: 'grades' })}>
          Back to the grades
        </button>
        <button type="button" className={app.button} onClick={() => useGrades.setState({ opened: undefined })}>
          Hide
        </button>
      </div>
    </section>
  );
}
