import type { ReactNode } from 'react';
import { useAutosave } from '../session/autosave.ts';
import { continueRun } from '../session/continue-run.ts';
import { RECENT_RUNS } from '../session/disposable-runs.ts';
import type { SavedRun } from '../session/saved-run.ts';
import { retireRun, unsaved } from '../session/saved-runs.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { OfflineChoice } from '../saved-work/offline-choice.tsx';
import { DELETION, usePersistence } from '../saved-work/persistence.tsx';
import { ownFiles, RunDownloads, RunSummary, useSavedRuns } from '../saved-work/saved-work.tsx';
import { writeFiles } from './user-files.ts';

export function SavedRunsDialog(): ReactNode {
  const run = useRun();
  const { runs, problem } = useSavedRuns();
  const shownId = useAutosave((state) => state.id);
  const isAtRisk = usePersistence((state) => state.isAtRisk);
  return (
    <Modal title="Saved runs">
      <p>
        This browser keeps your last {RECENT_RUNS} runs, and all older ones that hold your files, edits, branches or a
        title. {isAtRisk && <span> It may still delete them. {DELETION} Download any runs you need.</span>}
      </p>
      {runs?.length === 0 && <p>There are no saved runs.</p>}
      <ul className={css.list}>
        {runs?.map((saved) => (
          <SavedRow key={saved.id} saved={saved} isShown={saved.id === shownId} />
        ))}
      </ul>
      {problem !== undefined && (
        <p className={app.problem} role="alert">
          {problem}
        </p>
      )}
      <OfflineChoice />
      <div className={app.row}>
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function SavedRow({ saved, isShown }: { readonly saved: SavedRun; readonly isShown: boolean }): ReactNode {
  const page = usePage();
  const run = useRun();
  const files = ownFiles(saved);
  const remove = async (): Promise<void> => {
    await retireRun(saved, 'delete');
    unsaved.delete(saved.id);
    if (useAutosave.getState().offer?.id === saved.id) useAutosave.setState({ offer: undefined });
  };
  return (
    <li>
      {isShown && <b>This run</b>}
      <RunSummary saved={saved} />
      <div className={css.buttons}>
        {!isShown && (
          <button type="button" className={app.button} onClick={() => void continueRun(page, saved)}>
            Continue
          </button>
        )}
        <RunDownloads saved={saved} look={app.button} />
        {!isShown && files.size > 0 && (
          <button
            type="button"
            className={app.button}
            title="Copies the files to the current cluster's laptop"
            onClick={() => void writeFiles(run, files)}
          >
            Copy files here
          </button>
        )}
        {!isShown && (
          <button
            type="button"
            className={app.button}
            onClick={() => void remove().catch((error: unknown) => complain(run, error))}
          >
            Delete
          </button>
        )}
      </div>
    </li>
  );
}
