import type { ReactNode } from 'react';
import type { DrillInput, FixResult } from '../../drill/result.ts';
import { downloadFile } from '../files/user-files.ts';
import { applyFix, closeFix, undoFix } from './drill-actions.ts';
import { saveDrillFiles } from './drill-files.ts';
import css from './drill.module.css';
import { DrillButton, RedactedNote } from './parts.tsx';
import { cellCounts, unfixedLines } from './words.ts';

interface Props {
  readonly fix: FixResult;
  readonly input: DrillInput;
  readonly isApplied: boolean;
  /** The manifests have changed since, so applying or undoing the patch would overwrite edits. */
  readonly isStale: boolean;
}

export function FixPanel({ fix, input, isApplied, isStale }: Props): ReactNode {
  const hasPatch = fix.patch !== '';
  const title = isApplied ? 'The patch is applied to the copy in this browser' : 'A tested patch is ready';
  return (
    <section className={`${css.note} ${css.fix}`} aria-label="Fix all">
      <div className={css.buttons}>
        <h3>{hasPatch ? title : 'No known fix helped'}</h3>
        {hasPatch && (
          <>
            <DrillButton isMain={!isApplied} disabled={isStale} onClick={isApplied ? undoFix : applyFix}>
              {isApplied ? 'Undo the patch' : 'Apply the patch'}
            </DrillButton>
            <DrillButton onClick={() => saveDrillFiles(fix.files, input)}>Save the changed files</DrillButton>
            <DrillButton onClick={() => downloadFile('drill.patch', fix.patch)}>Save the patch</DrillButton>
          </>
        )}
        <DrillButton onClick={closeFix}>{hasPatch && !isApplied ? 'Discard' : 'Close'}</DrillButton>
      </div>
      {hasPatch && (
        <small>
          To apply the saved patch, run <code>git apply drill.patch</code> in the folder that contains{' '}
          <code>{input.folder ?? Object.keys(fix.files)[0]?.replace(/\/.*/, '/')}</code>.
        </small>
      )}
      {hasPatch && <RedactedNote input={input} />}
      <details open={!isApplied}>
        <summary>
          Before: {cellCounts(fix.before)}. <b>After: {cellCounts(fix.after)}.</b>
        </summary>
        <div className={css.columns}>
          <FixAccount fix={fix} />
          {hasPatch && <Patch patch={fix.patch} />}
        </div>
      </details>
    </section>
  );
}

function FixAccount({ fix }: Pick<Props, 'fix'>): ReactNode {
  const { changes, before, after } = fix;
  const titlesOf = (id: string): string[] =>
    changes.filter(({ workload }) => workload === id).map(({ title }) => title);
  const lists = {
    Changes: changes.map(({ workload }) => `${workload}: ${titlesOf(workload).join(', ')}`),
    Cautions: changes.flatMap(({ workload, caution }) => (caution === undefined ? [] : `${workload}: ${caution}`)),
    'New warnings': after.warnings
      .filter(({ id, object }) => !before.warnings.some((old) => old.id === id && old.object === object))
      .map(({ object, text }) => `${object}: ${text}`),
    'Not fixed': unfixedLines(fix),
  };
  return (
    <dl>
      {Object.entries(lists)
        .filter(([, lines]) => lines.length > 0)
        .map(([heading, lines]) => (
          <div key={heading}>
            <dt>{heading}</dt>
            {[...new Set(lines)].map((line) => (
              <dd key={line}>{line}</dd>
            ))}
          </div>
        ))}
    </dl>
  );
}

function Patch({ patch }: { readonly patch: string }): ReactNode {
  return (
    <pre className={css.diff} translate="no" tabIndex={0} role="group" aria-label="The patch">
      {patch
        .trimEnd()
        .split(/\r?\n/)
        .map((line, index) => (
          <span key={index} data-sign={/^(?:\+\+\+ |--- )/.test(line) ? '@' : line[0]}>{`${line}\n`}</span>
        ))}
    </pre>
  );
}
