import { useState, type ReactNode } from 'react';
import { SINGLE_FILE, withContents, type Contents } from '../../lib/carried-contents.ts';
import { singleFile } from '../base/single-file.ts';
import { useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { complain } from '../widgets/modal.tsx';

/** The whole of Kubarium as one HTML file without contents. */
export async function loadSingleFile(): Promise<string> {
  if (singleFile) return singleFile.source.text();
  try {
    return await (await fetch(SINGLE_FILE)).text();
  } catch (cause) {
    throw new Error(`${SINGLE_FILE} could not be downloaded. Check your connection and try again.`, { cause });
  }
}

export async function saveSingleFile(name: string, contents?: Contents): Promise<void> {
  download(`${name}.html`, withContents(await loadSingleFile(), contents), 'text/html');
}

interface Props {
  readonly label: string;
  readonly isMain?: boolean;
  readonly disabled?: boolean;
  readonly save: () => Promise<void>;
}

/** Shows that it is busy, because the site first has to download the file. */
export function ExportButton({ label, isMain, disabled, save }: Props): ReactNode {
  const run = useRun();
  const [isBusy, setBusy] = useState(false);
  const click = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    run.view.getState().set({ toast: undefined });
    try {
      await save();
    } catch (error) {
      complain(run, error);
    }
    setBusy(false);
  };
  return (
    <button
      type="button"
      className={`${app.button} ${isMain ? app.main : ''}`}
      disabled={disabled}
      aria-live="polite"
      onClick={() => void click()}
    >
      {isBusy ? 'Preparing the file…' : label}
    </button>
  );
}
