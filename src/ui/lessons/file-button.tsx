import type { ReactNode } from 'react';
import { decodeText } from '../../lib/decode-text.ts';
import app from '../widgets/app.module.css';
import { complain } from '../widgets/modal.tsx';
import { useRun } from '../session/use-run.ts';
import { MAX_LESSON_BYTES } from './address.ts';
import css from './dialogs.module.css';

async function textOf(file: File, maxBytes: number): Promise<string> {
  if (file.size > maxBytes) throw new Error(`${file.name} is larger than ${maxBytes / 1e6} MB.`);
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

interface Props {
  readonly label: string;
  readonly take: (text: string) => void;
  readonly accept?: string;
  readonly maxBytes?: number;
}

const LESSON_TYPES = '.md,.markdown,.txt,text/markdown';

/** Lets the user choose a text file: by default, a lesson. */
export function FileButton({ label, take, accept = LESSON_TYPES, maxBytes = MAX_LESSON_BYTES }: Props): ReactNode {
  const run = useRun();
  return (
    <label className={`${app.button} ${css.file}`}>
      {label}
      <input
        type="file"
        accept={accept}
        className="visually-hidden"
        onChange={({ target }) => {
          const file = target.files?.[0];
          run.view.getState().set({ toast: undefined });
          if (file !== undefined) textOf(file, maxBytes).then(take, (error: unknown) => complain(run, error));
          // Allows the user to choose the same file again after a correction.
          target.value = '';
        }}
      />
    </label>
  );
}
