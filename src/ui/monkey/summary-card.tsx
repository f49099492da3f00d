import { useMemo, type ReactNode } from 'react';
import { summarizeMonkey, type MonkeyRound } from '../../explain/faults/monkey-summary.ts';
import { shownNames } from '../../observe/model/shown-names.ts';
import type { FaultSpan } from '../../observe/model/spans.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { MAX_TIMEOUT } from '../../api/visitors.ts';
import { MILLISECOND, SECOND } from '../../sim/env.ts';
import { useRun, useTrace } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import keeping from '../widgets/keeping.module.css';
import { Notices } from '../widgets/notice-area.tsx';
import css from './monkey.module.css';

const VERDICTS: Readonly<Record<MonkeyRound['verdict'], string>> = {
  noticed: 'Noticed',
  unclear: 'Unclear',
  unnoticed: 'Not noticed',
  unvisited: 'No visitors',
  forgotten: 'Unknown',
};
const ORDER = Object.keys(VERDICTS);

export function SummaryCard({ monkey, close }: { readonly monkey: FaultSpan; readonly close: () => void }): ReactNode {
  const { trace, options } = useRun();
  const epoch = options.recording?.epoch ?? options.epoch;
  // Requests that were in flight when the monkey stopped may still time out.
  const settledAt = (monkey.until ?? 0) + MAX_TIMEOUT * MILLISECOND;
  const second = useTrace(({ live }) => Math.floor(Math.min(live.status.now, settledAt) / SECOND));
  const summary = useMemo(
    () => summarizeMonkey({ ...trace.getState().live.model, epoch }, monkey),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `second` tells that the history has grown
    [trace, epoch, monkey, second],
  );
  const rounds = summary.rounds.toSorted((a, b) => ORDER.indexOf(a.verdict) - ORDER.indexOf(b.verdict));
  return (
    <Notices>
      <section className={keeping.card} aria-label="Chaos monkey summary">
        <h2 className={css.title}>
          <span role="status">The chaos monkey has stopped. {summary.headline}</span>
        </h2>
        <button type="button" className={app.button} aria-label="Close the summary" onClick={close}>
          Close
        </button>
        {rounds.length > 0 && (
          <ul className={css.rounds} tabIndex={0} aria-label="Its faults">
            {rounds.map(({ fault, verdict, evidence }) => (
              <li key={fault.id} data-verdict={verdict}>
                <b>{VERDICTS[verdict]}</b>
                <span>
                  {duration(fault.at)} {sentence(shownNames(fault.text))}. <small>{evidence}</small>
                </span>
              </li>
            ))}
          </ul>
        )}
      </section>
    </Notices>
  );
}
