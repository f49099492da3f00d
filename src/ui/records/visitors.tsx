import type { ReactNode } from 'react';
import { isAnswered, isClientError, isRedirect, optionsText, resultOf } from '../../api/visitors.ts';
import { useRun } from '../session/use-run.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import type { RegularVisit } from '../../observe/model/world.ts';
import { statusesText } from '../../observe/selectors/visit-figures.ts';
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
        const rejected = recent.filter(isClientError);
        const slow = recent.filter((answer) => resultOf(answer) === 'slow');
        return (
          <li key={url}>
            <span translate="no" className={css.mono}>
              {url}
            </span>{' '}
            every {every < 1_000 ? `${every} ms` : `${every / 1_000} s`}
            {optionsText({ url, ...options })}
            {failed.length + rejected.length === 0 && <b className={css.holds}>{answeredText(recent)}</b>}
            <Trouble visits={failed} className={css.lost} title="Show why the last one failed">
              {failed.length} of {recent.length} failed
            </Trouble>
            <Trouble visits={rejected} className={css.lost} title="Show who rejected the last one">
              {rejected.length} of {recent.length} got {statusesText(rejected)}
            </Trouble>
            <Trouble visits={slow} className={css.slow} title="Show why the last one was slow">
              {slow.length} slow
            </Trouble>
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

function answeredText(visits: readonly VisitRecord[]): string {
  const redirected = visits.filter(isRedirect);
  if (redirected.length === 0) return `${visits.length} served`;
  return `${redirected.length} of ${visits.length} redirected (${statusesText(redirected)})`;
}

interface TroubleProps {
  readonly visits: readonly VisitRecord[];
  readonly className: string | undefined;
  readonly title: string;
  readonly children: ReactNode;
}

/** A count that selects the last of its requests. */
function Trouble({ visits, className, title, children }: TroubleProps): ReactNode {
  const run = useRun();
  const last = visits.at(-1);
  if (last === undefined) return null;
  const select = (): void => run.view.getState().select({ kind: 'request', id: last.cause ?? '' });
  return (
    <button type="button" className={`${css.failures} ${className}`} title={title} onClick={select}>
      {children}
    </button>
  );
}
