import { useRef, type KeyboardEvent, type ReactNode } from 'react';
import { FAILURE_TEXTS } from '../../drill/failures/texts.ts';
import { reasonText } from '../../drill/report/summary.ts';
import type { DrillResult } from '../../drill/result.ts';
import { isSameCell, matrixOf, STATUS_LABELS, worstFirst, type ShownCell } from './cells.ts';
import { selectCell } from './drill-actions.ts';
import { useDrill, type DrillAttempt } from './drill-store.ts';
import css from './matrix.module.css';
import { ResultTable } from './result-table.tsx';
import { StatusMark } from './status-mark.tsx';

/** A taller matrix would push the details off the screen, so they go beside it. */
const MAX_STACKED_ROWS = 5;

interface Props {
  readonly attempt: DrillAttempt;
  readonly before: DrillResult | undefined;
}

/** All workloads by all failures, and the details of the selected workload. */
export function ResultMatrix({ attempt, before }: Props): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const selected = useDrill((state) => state.selected);
  const rows = matrixOf(attempt);
  const cells = worstFirst(rows.flat());
  const current = cells.find((cell) => isSameCell(cell, selected)) ?? cells[0];
  if (current === undefined) return null;
  const reveal = ({ failure }: ShownCell): void =>
    element.current?.querySelector(`[data-failure="${failure}"]`)?.scrollIntoView({ block: 'nearest' });
  return (
    <div
      ref={element}
      className={css.result}
      data-tall={rows.length > MAX_STACKED_ROWS}
      aria-busy={attempt.status === 'running'}
    >
      <div>
        <Grid rows={rows} current={current} reveal={reveal} />
        <p className={css.legend} aria-hidden>
          {[...new Set(cells.map(({ status }) => status))].map((status) => (
            <span key={status}>
              <StatusMark status={status} /> {STATUS_LABELS[status]}
            </span>
          ))}
        </p>
      </div>
      <div>
        <ResultTable
          cells={cells.filter(({ workload }) => workload === current.workload)}
          current={current}
          before={before}
        />
      </div>
    </div>
  );
}

interface GridProps {
  readonly rows: readonly (readonly ShownCell[])[];
  readonly current: ShownCell;
  readonly reveal: (cell: ShownCell) => void;
}

function Grid({ rows, current, reveal }: GridProps): ReactNode {
  return (
    <table className={css.matrix} role="grid" aria-label="Workloads by failures" onKeyDown={moveFocus}>
      <thead>
        <tr>
          <th scope="col">Workload</th>
          {rows[0]?.map(({ failure }) => (
            <th key={failure} scope="col" title={FAILURE_TEXTS[failure].title} translate="no">
              <span>{failure}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            <th scope="row" translate="no">
              {row[0]?.workload || '…'}
            </th>
            {row.map((cell) => (
              <td key={cell.failure} aria-selected={cell === current}>
                <button
                  type="button"
                  tabIndex={cell === current ? 0 : -1}
                  data-status={cell.status}
                  aria-label={`${cell.workload}, ${cell.failure}: ${STATUS_LABELS[cell.status]}`}
                  title={reasonText(cell)}
                  onFocus={() => selectCell(cell)}
                  onClick={() => {
                    // Safari doesn't focus a button when it is clicked.
                    selectCell(cell);
                    requestAnimationFrame(() => reveal(cell));
                  }}
                >
                  <StatusMark status={cell.status} />
                  <span>{STATUS_LABELS[cell.status]}</span>
                </button>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The grid is a single tab stop, as in the ARIA grid pattern. */
function moveFocus(event: KeyboardEvent<HTMLTableElement>): void {
  const cell = document.activeElement?.closest('td');
  const row = cell?.parentElement;
  if (!cell || !row || event.altKey || event.metaKey) return;
  const targets: Record<string, Element | null | undefined> = {
    ArrowLeft: cell.previousElementSibling,
    ArrowRight: cell.nextElementSibling,
    ArrowUp: row.previousElementSibling?.children[cell.cellIndex],
    ArrowDown: row.nextElementSibling?.children[cell.cellIndex],
    Home: row.querySelector('td'),
    End: row.lastElementChild,
  };
  if (!Object.hasOwn(targets, event.key)) return;
  event.preventDefault();
  targets[event.key]?.querySelector('button')?.focus();
}
