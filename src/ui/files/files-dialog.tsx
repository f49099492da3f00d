import { useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import css from '../widgets/keeping.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { useOffline, type OfflineState } from '../saved-work/offline.ts';
import { downloadFile, downloadFiles, FILE_LIMITS, ownFiles, takeFiles, type Picked } from './user-files.ts';

const OFFLINE: Readonly<Record<OfflineState, string>> = {
  none: "Offline use: Kubarium isn't saved in this browser yet.",
  loaded: 'Offline use: the parts that you have used are ready. The rest is loading.',
  whole: 'Offline use: all of Kubarium is ready.',
  failed: 'Offline use: some parts are missing. They will download when the network and storage space allow.',
};

export function FilesDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const take = (picked: Picked[]): Promise<void> => takeFiles(page, run, picked);
  const work = useStore(run.work.state);
  const offline = useOffline();
  const files = [...ownFiles(work)].sort(([a], [b]) => a.localeCompare(b));
  return (
    <Modal title="Your files">
      <p>
        {files.length === 0 ? "You haven't created any files in" : 'You created or changed these files in'} the laptop's
        home directory. You can drop files and folders anywhere on the page: {FILE_LIMITS}.
      </p>
      <ul className={css.list}>
        {files.map(([path, text]) => (
          <li key={path} className={css.file}>
            <span translate="no">{path}</span>
            <button
              type="button"
              className={app.button}
              aria-label={`Download ${path}`}
              onClick={() => downloadFile(path, text)}
            >
              Download
            </button>
          </li>
        ))}
      </ul>
      <div className={css.buttons}>
        <FilePicker label="Add files" take={take} />
        <FilePicker label="Add a folder" take={take} folder />
        {files.length > 0 && (
          <button type="button" className={app.button} onClick={() => downloadFiles(work)}>
            Download all
          </button>
        )}
      </div>
      <p className={css.offline}>{OFFLINE[offline]}</p>
      <div className={app.row}>
        <button type="button" className={app.button} onClick={() => run.view.getState().set({ dialog: 'saved' })}>
          Saved runs
        </button>
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

interface PickerProps {
  readonly label: string;
  readonly folder?: boolean;
  readonly take: (picked: Picked[]) => Promise<void>;
}

export function FilePicker({ label, folder = false, take }: PickerProps): ReactNode {
  const run = useRun();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className={app.button} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        {...(folder ? { webkitdirectory: '' } : {})}
        onChange={({ target }) => {
          const picked = [...(target.files ?? [])].map((file): Picked => [file.webkitRelativePath || file.name, file]);
          take(picked).catch((error: unknown) => complain(run, error));
          // Allows the user to choose the same files again.
          target.value = '';
        }}
      />
    </>
  );
}
