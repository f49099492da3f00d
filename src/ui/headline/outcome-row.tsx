import { useMemo, type ReactNode } from 'react';
import { outcomeOfFaults } from '../../explain/faults/outcome.ts';
import { sentences, type Moment } from '../../explain/headline/headline.ts';
import css from './headline-bar.module.css';
import { PathButtons } from './invitation.tsx';
import { useSpoken } from './use-spoken.ts';

/** For screen readers, which know the status line's pane as "story". */
const DIRECTIONS = {
  question: '',
  interim: 'To hear what becomes of them, choose Skip the wait in the story pane, which F6 reaches.',
  answer: 'The button for your next step is in the story pane, which F6 reaches.',
};

/** Keeps the opening's question in view after the first fault, and then answers it. */
export function OutcomeRow({ moment }: { readonly moment: Moment }): ReactNode {
  const outcome = useMemo(() => outcomeOfFaults(moment), [moment]);
  const stage = outcome === undefined ? 'question' : outcome.awaitsEviction ? 'interim' : 'answer';
  const spoken = useSpoken(outcome?.id ?? '', sentences(outcome?.answer, outcome?.explanation, DIRECTIONS[stage]));
  return (
    <>
      <section className={`${css.headline} ${css.outcome}`} aria-label="outcome" data-outcome={stage}>
        <p>
          <strong>{outcome?.answer ?? 'Will the visitors notice?'}</strong>{' '}
          <span>{outcome?.explanation ?? 'Watch their requests on the map.'}</span>
        </p>
        <PathButtons isDue={stage === 'answer'} />
      </section>
      <div className="visually-hidden" aria-live="polite" aria-atomic="true" data-outcome-spoken>
        {spoken}
      </div>
    </>
  );
}
