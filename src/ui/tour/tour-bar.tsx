import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import bar from '../follow/follow.module.css';
import { useStepKeys } from '../follow/step-keys.ts';
import { useRun } from '../session/use-run.ts';
import { presentTemporarily } from '../widgets/panes/frame-store.ts';
import { STOPS } from './stops.ts';
import css from './tour.module.css';
import { tours, type Tour } from './tour.ts';

const TITLE = 'The architecture in ten minutes';

/** A branch of the tour's run has no tour. */
export function TourBar(): ReactNode {
  const tour = tours.get(useRun());
  return tour && <Narration tour={tour} />;
}

function Narration({ tour }: { readonly tour: Tour }): ReactNode {
  const { slides, index, isBusy, problem } = useStore(tour.state);
  const { title = `${TITLE}.`, text = 'The cluster is starting.', command } = slides[index] ?? {};
  const move = (by: number): void => void tour.move(by);
  useStepKeys(move);
  useEffect(() => presentTemporarily(), []);
  return (
    <div
      className={`${bar.follow} ${css.tour} ${problem ? bar.bad : ''}`}
      role="group"
      aria-label={TITLE}
      aria-busy={isBusy}
    >
      <div role="status" className={css.narration}>
        <strong>{title}</strong> {command && <code translate="no">{command}</code>}
        <div>{problem ?? text}</div>
      </div>
      <small>{isBusy ? 'running…' : `${index + 1} of ${STOPS.length}`}</small>
      <button
        type="button"
        aria-keyshortcuts="ArrowLeft"
        aria-disabled={isBusy || index === 0}
        onClick={() => move(-1)}
      >
        Back
      </button>
      <button
        type="button"
        className={bar.next}
        aria-keyshortcuts="ArrowRight"
        aria-disabled={isBusy || index === STOPS.length - 1}
        onClick={() => move(1)}
      >
        Next
      </button>
      <button type="button" onClick={() => tour.close()}>
        Close
      </button>
    </div>
  );
}
