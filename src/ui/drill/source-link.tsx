import type { ReactNode } from 'react';
import { useDrill } from './drill-store.ts';
import css from './drill.module.css';

/** Opens the editor at a line. A lesson drills a generated file, whose lines would mean nothing to the learner. */
export function SourceLink({
  file,
  line = 1,
}: {
  readonly file: string;
  readonly line: number | undefined;
}): ReactNode {
  const canEdit = useDrill(
    ({ work }) => work !== undefined && !work.isFromLesson && Object.hasOwn(work.input.files, file),
  );
  if (!canEdit) return null;
  return (
    <button
      type="button"
      className={css.link}
      translate="no"
      aria-label={`Edit ${file}:${line}`}
      onClick={() => useDrill.setState({ screen: 'edit', editAt: { file, line } })}
    >
      {file}:{line}
    </button>
  );
}
