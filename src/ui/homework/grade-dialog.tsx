import { useEffect, useMemo, type ReactNode } from 'react';
import { csvOf } from '../../course/homework/csv.ts';
import { ENABLE_WORKSHEET } from '../../course/homework/lms/roster.ts';
import { acceptProvisional, hasProvisional, WHY_PROVISIONAL, type Report } from '../../course/homework/report.ts';
import type { Picked } from '../files/user-files.ts';
import { useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { GradeTable } from './grade-table.tsx';
import { GradebookPanel } from './gradebook-panel.tsx';
import css from './grades.module.css';
import { useGrades } from './grades-store.ts';
import { acceptProvisionalScores, cancelGrading, clearGrades, gradeFiles, reopenGrades } from './grading.ts';

/** The teacher's view of the hand-ins. */
export function GradeDialog(): ReactNode {
  const run = useRun();
  const { report: replayed, acceptsProvisional = false, isBusy, isUnsaved, gradebooks } = useGrades();
  useEffect(() => void reopenGrades().catch((error: unknown) => complain(run, error)), [run]);
  const report = useMemo(
    () => (replayed && acceptsProvisional ? acceptProvisional(replayed) : replayed),
    [replayed, acceptsProvisional],
  );
  const grade = (files: readonly Picked[]): void =>
    void gradeFiles(run, files).catch((error: unknown) => complain(run, error));
  return (
    <Modal title="Grade homework">
      <p>
        {report === undefined
          ? 'Drop your assignment file and the submissions (or a ZIP of them) here. Kubarium grades each run by replaying it. The files stay on this computer.'
          : "Click a result to open the student's run. Hints, Show me and answers are self-reported. This browser keeps the files and results until you choose Clear."}
        {gradebooks === undefined &&
          ` Add Moodle's grading worksheet or Canvas's gradebook export to get it back with the points filled in. ${ENABLE_WORKSHEET}`}
      </p>
      {report !== undefined && <Progress report={report} isBusy={isBusy} resume={() => grade([])} />}
      <div className={css.results}>
        {report !== undefined && isUnsaved === true && (
          <p className={css.warning} role="alert">
            This browser can't store these results, so download them before you leave the page.
          </p>
        )}
        {replayed && hasProvisional(replayed) && (
          <section className={css.gradebook} aria-label="Provisional scores">
            <p>{WHY_PROVISIONAL}</p>
            <div className={css.controls}>
              <label>
                <input
                  type="checkbox"
                  checked={acceptsProvisional}
                  onChange={({ target }) => acceptProvisionalScores(target.checked)}
                />
                Accept provisional scores
              </label>
            </div>
          </section>
        )}
        {report !== undefined &&
          !isBusy &&
          [...(gradebooks ?? [])].map(([path, file]) => <GradebookPanel key={path} file={file} report={report} />)}
        {report !== undefined && <Results report={report} />}
      </div>
      <div className={`${app.row} ${css.tools}`}>
        <label className={`${app.button} ${css.file}`}>
          Add files
          <input
            type="file"
            multiple
            className="visually-hidden"
            onChange={({ target }) => {
              grade([...(target.files ?? [])].map((file) => [file.name, file]));
              target.value = '';
            }}
          />
        </label>
        {report !== undefined && (
          <>
            <button
              type="button"
              className={app.button}
              disabled={isBusy}
              onClick={() => download('grades.csv', csvOf(report), 'text/csv')}
            >
              Download CSV
            </button>
            <button
              type="button"
              className={app.button}
              disabled={isBusy}
              title="For Excel in regions that use a decimal comma"
              onClick={() => download('grades.csv', csvOf(report, ';'), 'text/csv')}
            >
              CSV with semicolons
            </button>
            <button type="button" className={app.button} onClick={clearGrades}>
              Clear
            </button>
          </>
        )}
        <button type="button" className={`${app.button} ${css.last}`} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

interface ProgressProps {
  readonly report: Report;
  readonly isBusy: boolean;
  readonly resume: () => void;
}

function Progress({ report: { graded, total }, isBusy, resume }: ProgressProps): ReactNode {
  const isLeft = graded < total;
  const idle =
    total === 0 ? 'There are no submissions to grade.' : isLeft ? 'Grading was cancelled.' : 'Grading is complete.';
  return (
    <div className={css.progress}>
      <span role="status">{!isBusy ? idle : isLeft ? 'Replaying the runs.' : 'Reading the files.'}</span>
      {isLeft && (
        <>
          <progress aria-label="graded tasks" value={graded} max={total} />
          <span>
            {graded} of {total}
          </span>
          <button type="button" className={app.button} onClick={isBusy ? cancelGrading : resume}>
            {isBusy ? 'Cancel' : 'Continue'}
          </button>
        </>
      )}
    </div>
  );
}

function Results({ report: { tables, problems } }: { readonly report: Report }): ReactNode {
  return (
    <>
      {tables.length > 1 && (
        <p className={css.warning}>The files contain {tables.length} different assignments. Each has its own table.</p>
      )}
      {problems.length > 0 && (
        <section className={css.warning}>
          <h3>Files that were not graded</h3>
          <ul aria-label="Files that were not graded">
            {problems.map(({ file, message }, i) => (
              <li key={i}>
                <b translate="no">{file}</b>: {message}
              </li>
            ))}
          </ul>
        </section>
      )}
      {tables.map((table) => (
        <GradeTable key={table.id} table={table} />
      ))}
    </>
  );
}
