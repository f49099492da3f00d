import { useMemo, type ReactNode } from 'react';
import { beliefRows, watchersOf } from '../../observe/selectors/beliefs.ts';
import { printTables } from './iptables-text.ts';
import { isError } from './log-severity.ts';
import type { Subject } from '../../explain/subject.ts';
import { instant, span } from '../../observe/selectors/time-text.ts';
import { nameOfProcess } from '../../observe/model/leaders.ts';
import { useSlowTick, useTick, useWorld } from '../session/use-world.ts';
import { useRun } from '../session/use-run.ts';
import { EventTable, eventsOf } from '../records/event-list.tsx';
import css from '../widgets/details.module.css';

interface Props {
  readonly subject: Subject;
}

export function EventsTab({ subject }: Props): ReactNode {
  const world = useWorld('objects');
  useTick('objects');
  const rows = subject.involved === undefined ? [] : eventsOf(world, subject.involved);
  if (rows.length === 0) return <p className={css.empty}>No events.</p>;
  return <EventTable rows={rows} ofOne />;
}

const LINES = 400;

/** Output of the subject's processes, even if the API server cannot be reached. */
export function LogsTab({ subject }: Props): ReactNode {
  const run = useRun();
  useSlowTick(2);
  const { history, world } = run.trace.getState().model;
  const lines = subject.processes
    .flatMap((process) => (history.outputs.get(process)?.items ?? []).map((line) => ({ ...line, process })))
    .filter((line) => line.at <= world.now);
  if (lines.length === 0) return <p className={css.empty}>No log output.</p>;
  const shown = lines.sort((a, b) => a.at - b.at).slice(-LINES);
  return (
    <pre translate="no" className={css.log}>
      {shown.map((line, i) => (
        <span key={`${line.at} ${i}`} className={isError(line.text) ? css.error : ''}>
          <time>{instant(line.at)}</time> {line.text.endsWith('\n') ? line.text : `${line.text}\n`}
        </span>
      ))}
    </pre>
  );
}

/** The revisions that a component has seen, kind by kind; for an object, its watchers. */
export function BeliefTab({ subject }: Props): ReactNode {
  const world = useWorld('beliefs', 'objects');
  if (subject.target.kind !== 'component') return <SeenBy subject={subject} />;
  const rows = beliefRows(world, subject.target.host, subject.target.program);
  if (rows.length === 0) return <p className={css.empty}>It has no watches.</p>;
  const late = rows.filter((row) => row.behind > 0);
  return (
    <>
      {late.length > 0 && (
        <section className={css.now}>
          <p>
            <b>
              Its watch on {late.map((row) => pluralOf(row.resource)).join(', ')} is{' '}
              {Math.max(...late.map((row) => row.behind))} revisions behind.
            </b>
          </p>
          <p className={css.asideText}>It acts on stale data until the watch catches up.</p>
        </section>
      )}
      <table className={css.seen}>
        <thead>
          <tr>
            <th>kind</th>
            <th>seen at</th>
            <th>now</th>
            <th>last update</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.resource} className={row.behind > 0 ? css.late : ''}>
              <th translate="no" title={row.resource}>
                {pluralOf(row.resource)}
              </th>
              <td>{row.seen}</td>
              <td>{row.now}</td>
              <td>{span(world.now - row.at)} ago</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

/** `deployments` of `deployments.apps`. */
function pluralOf(resource: string): string {
  return resource.split('.')[0] ?? resource;
}

function SeenBy({ subject }: Props): ReactNode {
  const world = useWorld('beliefs', 'objects');
  if (subject.stored === undefined) return <p className={css.empty}>It has no API object.</p>;
  const rows = watchersOf(world, subject.stored);
  if (rows.length === 0) return <p className={css.empty}>No component watches this kind.</p>;
  const late = rows.filter((row) => row.late).length;
  const { revision } = subject.stored;
  return (
    <>
      <p className={css.asideText}>
        The latest version is rv {revision}.{' '}
        {late === 0
          ? 'All components that watch this kind have seen it.'
          : `${late} of ${rows.length} components that watch this kind have not seen it yet.`}
      </p>
      <table className={css.seen}>
        <thead>
          <tr>
            <th>component</th>
            <th>has seen rv</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.component} className={row.late ? css.late : ''}>
              <th translate="no" title={row.component}>
                {nameOfProcess(world, row.component)}
              </th>
              <td>{row.seen}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

/** The packet rules of its machine. */
export function RulesTab({ subject }: Props): ReactNode {
  const world = useWorld('tables');
  const tables = subject.host === undefined ? undefined : world.tables.get(subject.host);
  const text = useMemo(() => (tables === undefined ? '' : printTables(tables)), [tables]);
  if (text === '') return <p className={css.empty}>{subject.host} has no iptables rules.</p>;
  return (
    <pre translate="no" className={css.yaml}>
      {text}
    </pre>
  );
}
