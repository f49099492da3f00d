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
  const files = useDrill(({ work }) => (work?.isFromLesson ? undefined : work?.input.files));
  if (files === undefined) return null;
  // A template inside an archive can't be edited.
  if (!Object.hasOwn(files, file)) return <span translate="no">{`${file}:${line}`}</span>;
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
