// The browser keeps a student's work under the teacher's address, which ends with the class. So this code loads with the page, and not later.
import { useEffect, useState, type ReactNode } from 'react';
import { isObject } from '../../lib/json.ts';
import { download, saveRun, timeOf } from '../base/save-file.ts';
import { earlierDrafts, readDraft } from '../lessons/draft.ts';
import { progressText, useProgress } from '../saved-work/progress.ts';
import { readStoredRuns } from '../session/run-database.ts';
import css from './class.module.css';
import { useStudent } from './student-link.ts';

/** Milliseconds without a connection. A shorter loss is no end of the class. */
const END_DELAY = 5_000;

/** The end has no message, because a laptop that closes sends none. */
export function useHasEnded(): boolean {
  const isLost = useStudent(({ link, refusal }) => link === 'lost' && refusal === undefined);
  const [hasEnded, setEnded] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setEnded(isLost), isLost ? END_DELAY : 0);
    return () => clearTimeout(timer);
  }, [isLost]);
  return hasEnded;
}

/** For class.html, which has no code for recordings. While the class goes on, the page belongs to the questions. */
export function WorkSection(): ReactNode {
  const hasEnded = useHasEnded();
  const isOutside = useStudent(({ link }) => link === 'outside');
  const [stored, setStored] = useState<readonly unknown[]>([]);
  // A blocked storage has no runs.
  useEffect(() => void readStoredRuns().then(setStored, () => undefined), [hasEnded]);
  if (!hasEnded && !isOutside) return null;
  const rows = stored.filter(isObject).flatMap(({ id, savedAt, recording }) =>
    typeof savedAt === 'number' && isObject(recording) ? (
      <li key={String(id)}>
        <span>{timeOf(savedAt)}</span>
        <Download label="Download the run" save={() => saveRun(savedAt, recording)} />
      </li>
    ) : (
      []
    ),
  );
  return <WorkList runs={rows} hasEnded={hasEnded} />;
}

interface WorkListProps {
  /** An item of the list for each run. */
  readonly runs: readonly ReactNode[];
  readonly hasEnded: boolean;
  /** It stands in the place of an empty list. */
  readonly otherwise?: ReactNode;
}

export function WorkList({ runs, hasEnded, otherwise }: WorkListProps): ReactNode {
  const lessons = useProgress((progress) => progress.lessons);
  const drafts = [...new Set([readDraft(), ...earlierDrafts()])].filter((draft) => draft !== undefined);
  if (runs.length + lessons.length + drafts.length === 0) return otherwise;
  return (
    <section className={css.work} aria-label="Your work">
      <h2 aria-live="polite">{hasEnded ? 'Has the class ended? Download your work' : 'Download your work'}</h2>
      <p className={css.quiet}>
        You can't reopen this page without your teacher's computer. To continue elsewhere, drop a downloaded file on any
        Kubarium page.
      </p>
      <ul>
        {lessons.length > 0 && (
          <li>
            <Download
              label="Download my progress"
              save={() => download('kubarium-progress.json', progressText(lessons), 'application/json')}
            />
          </li>
        )}
        {drafts.map((draft, i) => (
          <li key={draft}>
            <Download
              label={i === 0 ? 'Download my lesson' : `Download earlier draft ${i}`}
              save={() => download('lesson.md', draft, 'text/markdown')}
            />
          </li>
        ))}
        {runs}
      </ul>
    </section>
  );
}

function Download({ label, save }: { readonly label: string; readonly save: () => void }): ReactNode {
  return (
    <button type="button" className={css.button} onClick={save}>
      {label}
    </button>
  );
}
