import type { ReactNode } from 'react';
import type { Vote, Poll } from '../../class/protocol.ts';
import { VARIANT_IDS } from '../../course/experiment/experiment.ts';
import { guessText } from '../lessons/question.ts';
import { Markdown } from '../widgets/markdown.tsx';
import css from './class.module.css';
import { rowsOf } from './count-rows.ts';

const noAction = (): undefined => undefined;

export function QuestionText({ poll }: { readonly poll: Poll }): ReactNode {
  return (
    <div className={css.question}>
      <Markdown text={poll.question.text} topLevel={3} actionOf={noAction} />
    </div>
  );
}

export function Manifests({ poll }: { readonly poll: Poll }): ReactNode {
  return poll.question.manifests?.map(({ path, text }, index) => (
    <figure key={index} className={css.manifest} translate="no">
      {path !== '' && <figcaption>{path}</figcaption>}
      <pre tabIndex={0}>{text}</pre>
    </figure>
  ));
}

export const answerText = ({ question }: Poll, answer: Vote): string => guessText(question, answer).replaceAll('`', '');

/** The counts of an experiment's poll, in the class bar. A card would take the room that its columns need. */
export function VariantCounts({ poll }: { readonly poll: Poll }): ReactNode {
  const rows = rowsOf(poll);
  const most = Math.max(1, ...rows.map(({ count }) => count));
  return (
    <ul className={`${css.counts} ${css.inline}`} aria-label="predictions">
      {rows.map(({ label, count, isFact }, index) => (
        <li key={index} data-fact={isFact || undefined} title={label}>
          <i style={{ width: `${(count / most) * 100}%` }} />
          <span>{index < rows.length - 1 ? VARIANT_IDS[index] : label}</span> <b>{count}</b>
          {isFact && <span className="visually-hidden"> (right)</span>}
        </li>
      ))}
    </ul>
  );
}

/** The revealed counts as bars, and the run's answer if it is known. */
export function Counts({ poll }: { readonly poll: Poll }): ReactNode {
  const rows = rowsOf(poll);
  const most = Math.max(1, ...rows.map(({ count }) => count));
  return (
    <>
      {rows.length === 0 && <p>There are no answers.</p>}
      <ul className={css.counts} aria-label="counts">
        {rows.map(({ label, count, isFact }, index) => (
          <li key={index} data-fact={isFact || undefined}>
            <i style={{ width: `${(count / most) * 100}%` }} />
            <span>{label.replaceAll('`', '')}</span> <b>{count}</b>
          </li>
        ))}
      </ul>
      {poll.fact !== undefined && (
        <p>
          The run's answer: <b className={css.fact}>{answerText(poll, poll.fact)}</b>
        </p>
      )}
    </>
  );
}
