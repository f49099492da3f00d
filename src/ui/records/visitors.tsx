import type { ReactNode } from 'react';
import { isAnswered, optionsText, outcomeOf } from '../../api/visitors.ts';
import { useRun } from '../session/use-run.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { RegularVisit } from '../../observe/model/world.ts';
import css from '../widgets/panes/dock.module.css';

interface Props {
  readonly visitors: readonly RegularVisit[];
  readonly answers: readonly VisitRecord[];
  readonly now: number;
}

/** Regular visits are judged by their results of so much virtual time. */
const WINDOW = 30_000_000;

/** Everybody who visits the cluster regularly, with the results of the last seconds. */
export function Visitors({ visitors, answers, now }: Props): ReactNode {
  const run = useRun();
  if (visitors.length === 0) return null;
  return (
    <ul className={css.visitors} aria-label="recurring requests">
      {visitors.map(({ url, every, ...options }) => {
        const recent = answers.filter((answer) => answer.regular && answer.url === url && answer.at > now - WINDOW);
        const failed = recent.filter((answer) => !isAnswered(answer));
        const slow = recent.filter((answer) => outcomeOf(answer) === 'slow');
        return (
          <li key={url}>
            <span translate="no" className={css.mono}>
              {url}
            </span>{' '}
            every {every < 1_000 ? `${every} ms` : `${every / 1_000} s`}
            {optionsText({ url, ...options })}
            {failed.length === 0 ? (
              <b className={css.holds}>{recent.length} served</b>
            ) : (
              <button
                type="button"
                className={`${css.failures} ${css.lost}`}
                title="Show why the last one failed"
                onClick={() => run.view.getState().select({ kind: 'request', id: failed.at(-1)?.cause ?? '' })}
              >
                {failed.length} of {recent.length} failed
              </button>
            )}
            {slow.length > 0 && (
              <button
                type="button"
                className={`${css.failures} ${css.slow}`}
                title="Show why the last one was slow"
                onClick={() => run.view.getState().select({ kind: 'request', id: slow.at(-1)?.cause ?? '' })}
              >
                {slow.length} slow
              </button>
            )}
            in {WINDOW / 1_000_000} s
            <button type="button" className={css.button} onClick={() => void run.control.stopVisits(url)}>
              Stop
            </button>
          </li>
        );
      })}
    </ul>
  );
}
