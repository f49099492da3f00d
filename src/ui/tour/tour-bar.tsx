import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import bar from '../follow/follow.module.css';
import { Stepper } from '../follow/stepper.tsx';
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
  const { stop = 0, text = 'The cluster is starting.', command } = slides[index] ?? {};
  const step = index - slides.findIndex((slide) => slide.stop === stop) + 1;
  useEffect(() => presentTemporarily(), []);
  return (
    <div
      className={`${bar.follow} ${css.tour} ${problem ? bar.bad : ''}`}
      role="group"
      aria-label={TITLE}
      aria-busy={isBusy}
    >
      <div role="status" className={css.narration}>
        <strong>{slides.length > 0 ? STOPS[stop]?.title : `${TITLE}.`}</strong>{' '}
        {command && <code translate="no">{command}</code>}
        <div>{problem ?? text}</div>
      </div>
      <small>
        {`${stop + 1} of ${STOPS.length}`}
        <br />
        {isBusy ? 'running…' : `step ${step}`}
      </small>
      <Stepper
        canGoBack={!isBusy && index > 0}
        canGoOn={!isBusy && (index < slides.length - 1 || tour.hasMore())}
        move={(by) => void tour.move(by)}
      />
      <button type="button" onClick={() => tour.close()}>
        Close
      </button>
    </div>
  );
}
