import { useState, type ReactNode } from 'react';
import type { Poll } from '../../class/protocol.ts';
import css from './class.module.css';
import { Manifests } from './counts.tsx';

/** The open question. It takes room from the page, so a button hides it until the next question or the counts come. */
export function PollCard({ poll, children }: { readonly poll: Poll; readonly children: ReactNode }): ReactNode {
  const stage = `${poll.number} ${poll.counts === undefined}`;
  const [hiddenStage, hide] = useState<string>();
  const isHidden = stage === hiddenStage;
  return (
    <>
      <button type="button" className={css.button} onClick={() => hide(isHidden ? undefined : stage)}>
        {isHidden ? 'Show the question' : 'Hide the question'}
      </button>
      {!isHidden && (
        <section className={css.card} aria-label="Question" data-poll>
          {children}
          <Manifests poll={poll} />
        </section>
      )}
    </>
  );
}
