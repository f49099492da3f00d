import { useMemo, type ReactNode } from 'react';
import { HomeworkError } from '../../course/homework/fields.ts';
import { ColumnError, fillGradebook, gradedName, LISTS, type FilledGradebook } from '../../course/homework/lms/fill.ts';
import type { Report } from '../../course/homework/report.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import css from './grades.module.css';
import type { GradebookFile } from './grades-store.ts';
import { chooseForGradebook } from './grading.ts';

/** Longer lists start collapsed, so that the results stay in view. */
const MAX_OPEN_LINES = 5;

interface Props {
  readonly file: GradebookFile;
  readonly report: Report;
}

function tryFill({ file, report }: Props): FilledGradebook | HomeworkError {
  try {
    return fillGradebook(file.bytes, report, file);
  } catch (error) {
    if (error instanceof HomeworkError) return error;
    throw error;
  }
}

/** A Moodle or Canvas gradebook with the points filled in. */
export function GradebookPanel({ file, report }: Props): ReactNode {
  const result = useMemo(() => tryFill({ file, report }), [file, report]);
  const filled = result instanceof HomeworkError ? undefined : result;
  const columns = result instanceof ColumnError ? result.columns : (filled?.columns ?? []);
  const name = file.path.replace(/^.*\//, '');
  return (
    <section className={css.gradebook} aria-label={`Gradebook ${name}`}>
      <h3>
        {filled ? `${filled.platform} gradebook` : 'Gradebook'} <small translate="no">{name}</small>
      </h3>
      <p role="status" className={filled ? undefined : css.warning}>
        {result instanceof HomeworkError ? result.message : result.summary}
      </p>
      {filled && LISTS.map(([key, title]) => <StudentList key={key} title={title} lines={filled[key]} />)}
      <div className={css.controls}>
        {columns.length > 0 && (
          <label>
            Column
            <select
              value={filled?.column ?? ''}
              onChange={({ target }) => chooseForGradebook({ ...file, column: target.value })}
            >
              {!filled && <option value="">Choose a column</option>}
              {columns.map((heading, i) => (
                <option key={i} value={heading}>
                  {heading}
                </option>
              ))}
            </select>
          </label>
        )}
        {filled && (
          <>
            <label>
              <input
                type="checkbox"
                checked={file.overwrite === true}
                onChange={({ target }) => chooseForGradebook({ ...file, overwrite: target.checked })}
              />
              Replace existing grades
            </label>
            <button
              type="button"
              className={`${app.button} ${app.main} ${css.last}`}
              onClick={() => download(gradedName(name), filled.bytes, 'text/csv')}
            >
              Download for {filled.platform}
            </button>
          </>
        )}
      </div>
      {filled && <p>{filled.importAdvice}</p>}
    </section>
  );
}

function StudentList({ title, lines }: { readonly title: string; readonly lines: readonly string[] }): ReactNode {
  if (lines.length === 0) return null;
  return (
    <details open={lines.length <= MAX_OPEN_LINES}>
      <summary>
        {title} ({lines.length})
      </summary>
      <ul aria-label={title}>
        {lines.map((line, i) => (
          <li key={i}>{line}</li>
        ))}
      </ul>
    </details>
  );
}
