import { useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { SCORES } from '../../course/experiment/experiment.ts';
import { SCORE_RULES, scoreOf } from '../../course/experiment/score.ts';
import { firstNoticed, measure, type Span } from '../../observe/selectors/measures.ts';
import { spanOf } from '../../observe/selectors/shared-inputs.ts';
import { duration, instant, thousands } from '../../observe/selectors/time-text.ts';
import app from '../widgets/app.module.css';
import { Dialog } from '../widgets/dialog.tsx';
import css from './all-measures.module.css';
import type { Column } from './comparison.ts';
import { useComparisonState } from './use-comparison.ts';

export function AllMeasuresButton(): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const isKnown = useComparisonState(({ phase }) => phase !== 'preparing');
  return (
    <>
      <button type="button" disabled={!isKnown} onClick={() => setOpen(true)}>
        All measures
      </button>
      {isOpen && createPortal(<AllMeasures close={() => setOpen(false)} />, document.body)}
    </>
  );
}

const modelOf = ({ run }: Column) => run.trace.getState().live.model;

/** It measures up to the moment that the screen showed when it opened. */
function AllMeasures({ close }: { readonly close: () => void }): ReactNode {
  const from = useComparisonState((state) => state.from);
  const columns = useComparisonState((state) => state.columns).filter(({ failure }) => failure === undefined);
  const [until] = useState(() => Math.max(from, ...columns.map(({ run }) => run.trace.getState().status.now)));
  const results = columns.map((column) => measure(modelOf(column), { from, until }));
  return (
    <Dialog title="All measures" className={`${app.dialog} ${css.measures}`} close={close}>
      <table>
        <thead>
          <tr>
            <th scope="col">
              {duration(from)} to {duration(until)}
            </th>
            {columns.map(({ id, variant }) => (
              <th key={id} scope="col">
                {id} · {variant.name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">Requests</th>
            {results.map(({ visits }, i) => (
              <td key={i}>{thousands(visits)}</td>
            ))}
          </tr>
          {SCORES.map((score) => {
            const figures = results.map((measures) => scoreOf(score, measures));
            const least = Math.min(...figures.map(({ value = Infinity }) => value));
            return (
              <tr key={score}>
                <th scope="row">{SCORE_RULES[score].name}</th>
                {figures.map(({ value = least, figure }, i) => (
                  <td key={i} data-worse={value > least}>
                    {figure}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      {results.some(({ visits }) => visits > 0) && <p>{differenceText(columns, { from, until })}</p>}
      <div className={app.row}>
        <button type="button" className={app.button} onClick={close}>
          Close
        </button>
      </div>
    </Dialog>
  );
}

function differenceText([first, ...others]: readonly Column[], span: Span): string {
  if (first === undefined || others.length === 0) return '';
  const [a, b] = [first.variant.recording, others[0]?.variant.recording];
  const same = a && b && spanOf(a, b).from === span.from ? `Same until ${instant(span.from)}. ` : '';
  const times = others.flatMap((other) => firstNoticed(modelOf(first), modelOf(other), span) ?? []);
  if (times.length === 0) return `${same}No request was fine in one cluster but slow or failed in another.`;
  return `${same}First difference that a visitor could notice: ${instant(Math.min(...times))}.`;
}
