import { useEffect, type ReactNode } from 'react';
import { duration } from '../../observe/selectors/time-text.ts';
import { SECOND } from '../../sim/env.ts';
import { useRunState, useView } from '../session/use-run.ts';
import { FittedText } from './fitted-text.tsx';
import css from './headline-bar.module.css';

const MEANWHILE = 'You can read and edit now. Commands and faults wait until it has finished.';

/** Takes the place of the status line while the page shows a saved picture. */
export function RestoringBar(): ReactNode {
  const { now = 0, until = 0 } = useRunState((state) => state.arriving) ?? {};
  const [set, say] = [useView((view) => view.set), useView((view) => view.say)];
  useEffect(() => say(`Restoring your run. ${MEANWHILE}`), [say]);
  return (
    <section className={css.bar} data-story="restoring" aria-label="story">
      <div className={css.headline}>
        <FittedText data-says>
          <strong>{`Restoring your run: ${duration(now - (now % SECOND))} of ${duration(until)}.`}</strong> {MEANWHILE}
        </FittedText>
        <progress className={css.restored} aria-label="progress of the replay" value={now} max={until} />
        <div className={css.buttons} data-buttons>
          <button type="button" onClick={() => set({ dialog: 'reset' })}>
            New cluster
          </button>
        </div>
      </div>
    </section>
  );
}
