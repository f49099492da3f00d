import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { classRole } from '../base/class-role.ts';
import { allowRest } from './rest.ts';
import { usePage, useRun, useRunState } from '../session/use-run.ts';
import css from '../widgets/keeping.module.css';
import { useLayout } from '../widgets/panes/frame-store.ts';

/** Lets a quiet cluster rest, and says so. It never rests in front of an audience or during an exam. */
export function RestCard(): ReactNode {
  const run = useRun();
  const page = usePage();
  const isExam = useStore(page.state, ({ screen }) => screen !== undefined);
  const isAllowed = useLayout() !== 'present' && !isExam && page.isGuest !== true && classRole() === undefined;
  useEffect(() => (isAllowed ? allowRest(run) : undefined), [run, isAllowed]);
  if (!useRunState((state) => state.isResting)) return null;
  return (
    <section className={css.card} aria-label="Resting">
      <p role="status">
        <strong>The cluster is resting.</strong> Nothing was happening, so its clock has stopped. Press any key or move
        the pointer to resume.
      </p>
    </section>
  );
}
