import { useEffect, useState, type ReactNode } from 'react';
import { parseInput } from '../../cli/terminal/messages.ts';
import { duration } from '../graph/selectors/time-text.ts';
import { unsavedRuns, useAutosave } from '../session/autosave.ts';
import { optionsOf, optionsOfRecording } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import { parseSavedRun, type SavedRun } from '../session/saved-run.ts';
import { listSavedRuns, MAX_SAVED_RUNS, retireRun } from '../session/saved-runs.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from './app.module.css';
import css from './keeping.module.css';
import { closeDialog, complain, Modal } from './modal.tsx';
import { downloadFiles, ownFiles, writeFiles } from './user-files.ts';

/** Replays a saved run. The editor has its files at once. */
export function continueRun(page: Page, { id, savedAt, isOwn, recording, files, drafts }: SavedRun): void {
  const earlier = { files, drafts, isOwn, saved: { id, savedAt } };
  if (typeof recording !== 'string') return void page.open(optionsOfRecording(recording, page.hasDoor), earlier);
  const note = `The run cannot be replayed. This new cluster has its files. ${recording}`;
  void page.open(optionsOf(1, {}, page.hasDoor), { ...earlier, note });
}

export function summaryOf(saved: SavedRun): string {
  const { savedAt, recording } = saved;
  const time = new Date(savedAt).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
  const { size } = ownFiles(saved);
  const files = `${size} ${size === 1 ? 'file' : 'files'}`;
  if (typeof recording === 'string') return `${time} · ${files} · the run cannot be replayed`;
  const typed = (text: string): string | undefined => {
    const input = parseInput(text);
    return input?.kind === 'line' ? input.text : undefined;
  };
  const last = recording.inputs.findLast((input) => input.kind === 'text' && typed(input.text));
  const command = last?.kind === 'text' ? ` · last command: ${typed(last.text)?.slice(0, 60)}` : '';
  return `${time} · ${duration(recording.until)} long · ${files}${command}`;
}

export function SavedRunsDialog(): ReactNode {
  const run = useRun();
  const [runs, setRuns] = useState<readonly SavedRun[]>();
  useEffect(() => {
    const show = (stored: readonly SavedRun[]): void => {
      const all = [...unsavedRuns().flatMap((one) => parseSavedRun(one) ?? []), ...stored];
      const shownId = useAutosave.getState().id;
      setRuns(all.filter(({ id }, index) => id !== shownId && all.findIndex((one) => one.id === id) === index));
    };
    listSavedRuns().then(show, (error: unknown) => {
      show([]);
      complain(run, error);
    });
  }, [run]);
  const remove = async (saved: SavedRun): Promise<void> => {
    await retireRun(saved, 'delete');
    if (useAutosave.getState().offer?.id === saved.id) useAutosave.setState({ offer: undefined });
    setRuns((all) => all?.filter((one) => one !== saved));
  };
  return (
    <Modal title="Saved runs">
      <p>This browser keeps the last {MAX_SAVED_RUNS} runs in which you did something.</p>
      {runs?.length === 0 && <p>There is no earlier run.</p>}
      <ul className={css.list}>
        {runs?.map((saved) => (
          <SavedRow
            key={saved.id}
            saved={saved}
            remove={() => void remove(saved).catch((error: unknown) => complain(run, error))}
          />
        ))}
      </ul>
      <div className={app.row}>
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function SavedRow({ saved, remove }: { readonly saved: SavedRun; readonly remove: () => void }): ReactNode {
  const page = usePage();
  const run = useRun();
  const files = ownFiles(saved);
  return (
    <li>
      {summaryOf(saved)}
      <div className={css.buttons}>
        <button type="button" className={app.button} onClick={() => continueRun(page, saved)}>
          Continue
        </button>
        {files.size > 0 && (
          <>
            <button
              type="button"
              className={app.button}
              title="Copies the files to the laptop of the present cluster"
              onClick={() => void writeFiles(run, files)}
            >
              Copy files here
            </button>
            <button type="button" className={app.button} onClick={() => downloadFiles(saved)}>
              Download files
            </button>
          </>
        )}
        <button type="button" className={app.button} onClick={remove}>
          Delete
        </button>
      </div>
    </li>
  );
}
