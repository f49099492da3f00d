import { useState, type ReactNode } from 'react';
import type { LabRoster, LabRow } from '../../../class/lab.ts';
import { commonestError, ranked, reasonsOf, STATUSES, statusOf, stepCounts } from '../../../class/triage.ts';
import { counted } from '../../../observe/selectors/words.ts';
import css from '../class.module.css';
import { Dialog } from '../../widgets/dialog.tsx';
import { download } from '../../base/save-file.ts';
import { toggleNames, useTeacher, type TeacherLink } from '../teacher-link.ts';
import { ClassPredictions } from './class-predictions.tsx';
import { COPY_ADDRESS } from './copy-bar.tsx';
import styles from './lab.module.css';
import { STATUS_LABELS, stepLabel } from './labels.ts';
import { rosterCsv } from './roster-csv.ts';

const COLUMNS = ['Student', 'Status', 'Step', 'Time', 'Unmet goal', 'Last error', 'Hints', 'Run'];

interface Props {
  readonly lab: LabRoster;
  readonly link: TeacherLink;
  readonly close: () => void;
}

export function RosterDialog({ lab, link, close }: Props): ReactNode {
  const { title, rows, predictions } = lab;
  const invitation = useTeacher((teacher) => teacher.invitation);
  const hidesNames = useTeacher((teacher) => teacher.hidesNames);
  const [isEnding, setEnding] = useState(false);
  const end = (): void => (isEnding ? link.send({ t: 'lab', lab: undefined }) : setEnding(true));
  return (
    <Dialog title={`Lab: ${title}`} className={styles.roster} close={close}>
      <div
        className={styles.tools}
        onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setEnding(false)}
      >
        <button type="button" className={css.button} onClick={toggleNames}>
          {hidesNames ? 'Show names' : 'Hide names'}
        </button>
        {rows.some(({ isHandUp }) => isHandUp) && (
          <button type="button" className={css.button} onClick={() => link.send({ t: 'lower-hands' })}>
            Lower all hands
          </button>
        )}
        <button
          type="button"
          className={isEnding ? css.main : css.button}
          onClick={() => download('kubarium-lab.csv', rosterCsv(lab), 'text/csv')}
        >
          Download CSV
        </button>
        <button type="button" className={css.button} onClick={end}>
          {isEnding ? 'End it and discard the roster' : 'End the lab'}
        </button>
        <button type="button" className={css.button} onClick={close}>
          Close
        </button>
      </div>
      <p className={styles.join}>
        Join at <b translate="no">{invitation?.address}</b> with the code <code translate="no">{invitation?.code}</code>
      </p>
      <Summary rows={rows} />
      <ClassPredictions predictions={predictions} />
      <div className={styles.students} role="region" aria-label="Students" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {COLUMNS.map((column) => (
                <th key={column}>{column}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {ranked(rows).map((row) => (
              <StudentRow
                key={row.seat}
                row={row}
                name={hidesNames || row.name === '' ? `Student ${row.seat}` : row.name}
              />
            ))}
          </tbody>
        </table>
        {rows.length === 0 && <p>No students are here yet.</p>}
      </div>
    </Dialog>
  );
}

function Summary({ rows }: Pick<LabRoster, 'rows'>): ReactNode {
  const error = commonestError(rows);
  const steps = stepCounts(rows);
  return (
    <section className={styles.summary} aria-label="Summary" tabIndex={0}>
      <div>
        <h3>{counted(rows.length, 'student')}</h3>
        <ul className={styles.statuses}>
          {STATUSES.map((status) => {
            const count = rows.filter((row) => statusOf(row) === status).length;
            return (
              count > 0 && (
                <li
                  key={status}
                  className={styles.status}
                  data-status={status}
                >{`${STATUS_LABELS[status]}: ${count}`}</li>
              )
            );
          })}
        </ul>
      </div>
      <div>
        <h3>Where the class is</h3>
        {steps.length === 0 && <p className={css.quiet}>Nobody is working on a step.</p>}
        <ul className={`${css.counts} ${styles.steps}`}>
          {steps.map(({ progress, count }) => (
            <li key={stepLabel(progress) + progress.item} title={progress.title}>
              <i style={{ width: `${(count / rows.length) * 100}%` }} />
              <span>{stepLabel(progress)}</span> <b>{count}</b>
            </li>
          ))}
        </ul>
      </div>
      <div>
        <h3>Most common error</h3>
        <p className={css.quiet}>
          {error ? `${counted(error.count, 'student')} got an error like this:` : 'None right now.'}
        </p>
        <code translate="no">{error?.progress.error}</code>
      </div>
    </section>
  );
}

function StudentRow({ row, name }: { readonly row: LabRow; readonly name: string }): ReactNode {
  const { seat, activity, progress, elapsed, isOnline } = row;
  const status = statusOf(row);
  const current = activity === 'done' ? undefined : progress;
  const seconds = Math.floor(elapsed / 1_000);
  return (
    <tr data-status={status}>
      <th scope="row">
        <bdi translate="no">{name}</bdi>
      </th>
      <td>
        <span className={styles.status} data-status={status}>
          {STATUS_LABELS[status]}
        </span>
        {reasonsOf(row).map((reason) => (
          <small key={reason}>{reason}</small>
        ))}
      </td>
      <td>
        <span>{current && stepLabel(current)}</span>
        <small>{current?.title}</small>
      </td>
      <td>{current && `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`}</td>
      <td>{current?.goal}</td>
      <td translate="no">
        <code className={css.quiet}>{current?.command && `$ ${current.command}`}</code>
        <code>{current?.error}</code>
      </td>
      <td>
        <span>{progress?.hints}</span>
        {progress !== undefined && progress.solutions > 0 && <small>{`Show me: ${progress.solutions}`}</small>}
      </td>
      <td>
        {isOnline && (activity === 'working' || activity === 'done') && (
          <a
            href={`${COPY_ADDRESS}${seat}`}
            target="_blank"
            rel="noopener"
            title="Opens in a new tab, without the name"
          >
            Open a copy
          </a>
        )}
      </td>
    </tr>
  );
}
