import type { ReactNode } from 'react';
import { FAILURE_TEXTS } from '../../drill/failures/texts.ts';
import { reasonText } from '../../drill/report/summary.ts';
import type { DrillResult, Strip } from '../../drill/result.ts';
import { usePage } from '../session/use-run.ts';
import { cellIn, type ShownCell } from './cells.ts';
import { selectCell } from './drill-actions.ts';
import { useDrill } from './drill-store.ts';
import { DrillButton } from './parts.tsx';
import { SourceLink } from './source-link.tsx';
import { NamedMark } from './status-mark.tsx';
import table from './table.module.css';
import { watchRun } from './watch-run.ts';
import { stripInWords } from './words.ts';

interface Props {
  readonly current: ShownCell;
  readonly before: DrillResult | undefined;
}

/** The cells of one workload in full. */
export function ResultTable({ cells, ...shared }: Props & { readonly cells: readonly ShownCell[] }): ReactNode {
  const { workload } = shared.current;
  return (
    <table className={table.rows} aria-label={`Results for ${workload || 'the application'}`}>
      <thead>
        <tr>
          <th colSpan={2} translate="no">
            <b>{workload}</b>
          </th>
          <th>Requests since the failure</th>
          <th>What happened</th>
          {shared.before && <th>Before</th>}
          <th aria-label="Run" />
        </tr>
      </thead>
      <tbody>
        {cells.map((cell) => (
          <Row key={cell.failure} cell={cell} {...shared} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ cell, current, before }: Props & { readonly cell: ShownCell }): ReactNode {
  const page = usePage();
  const { workload, failure, status, outcome, cause, accepted, target, strip, recording, file, line } = cell;
  const { title } = FAILURE_TEXTS[failure];
  const earlier = cellIn(before, cell);
  const showsSource = cell === current || (status !== 'passed' && status !== 'not-applicable');
  const watch = (): void => {
    selectCell(cell);
    useDrill.setState({ hasWatched: true });
    if (recording) void watchRun(page, { title, text: `${workload}: ${reasonText(cell)}`, recording });
  };
  return (
    <tr data-failure={failure} data-status={status} aria-current={cell === current}>
      <td className={table.verdict}>
        <NamedMark status={status} />
      </td>
      <th scope="row">
        <b>{title}</b>
        <small>{target}</small>
      </th>
      <td className={table.strip}>{strip && <VisitStrip strip={strip} />}</td>
      <td className={table.happened}>
        <span>{outcome}</span>
        <small>
          {cause} {showsSource && file !== undefined && <SourceLink file={file} line={line} />}
        </small>
        {accepted !== undefined && <small>Accepted: {accepted}</small>}
      </td>
      {before && <td className={table.before}>{earlier && <NamedMark status={earlier.status} />}</td>}
      <td className={table.watch}>
        {recording && (
          <DrillButton data-watch aria-label={`Watch: ${title}`} onClick={watch}>
            Watch
          </DrillButton>
        )}
      </td>
    </tr>
  );
}

/** A single bad visit among many still gets this share of its bar. */
const LEAST_SHARE = 0.2;

function VisitStrip({ strip }: { readonly strip: Strip }): ReactNode {
  const text = stripInWords(strip);
  return (
    <div role="img" aria-label={text} title={text}>
      {strip.bars.map((bar, index) => (
        <span key={index}>
          {(['failed', 'slow', 'served'] as const).map((kind) => {
            const flexGrow = Math.max(bar[kind], LEAST_SHARE * (bar.failed + bar.slow + bar.served));
            return bar[kind] > 0 && <i key={kind} data-visits={kind} style={{ flexGrow }} />;
          })}
        </span>
      ))}
    </div>
  );
}
