import { useState, type ComponentProps, type ReactNode } from 'react';
import type { DrillInput } from '../../drill/result.ts';
import { copyText } from '../base/copy-text.ts';
import { download } from '../base/save-file.ts';
import app from '../widgets/app.module.css';
import { useModal } from '../widgets/use-modal.ts';
import type { WatchedRun } from './drill-store.ts';
import css from './drill.module.css';
import { REDACTED_SUFFIX } from './without-secrets.ts';
import { fewNames } from './words.ts';

export function DrillButton({ isMain, ...rest }: ComponentProps<'button'> & { readonly isMain?: boolean }): ReactNode {
  return <button type="button" className={`${app.button} ${isMain ? css.go : ''}`} {...rest} />;
}

interface Titled {
  readonly title: string;
  readonly children?: ReactNode;
}

/** The title of a screen, the line below it, and its buttons. */
export function DrillHead({
  title,
  mark,
  line,
  children,
}: Titled & { readonly mark?: ReactNode; readonly line: ReactNode }): ReactNode {
  return (
    <div className={css.head}>
      <div>
        <h2 tabIndex={-1} aria-live="polite">
          {mark}
          {title}
        </h2>
        <p>{line}</p>
      </div>
      <div className={css.buttons}>{children}</div>
    </div>
  );
}

/** A dialog above the drill. */
export function DrillSheet({ title, close, children }: Titled & { readonly close: () => void }): ReactNode {
  const modal = useModal(close);
  return (
    <dialog {...modal} className={`${app.dialog} ${css.sheet}`} aria-label={title}>
      <header>
        <h2>{title}</h2>
        <DrillButton onClick={() => modal.ref.current?.close()}>Close</DrillButton>
      </header>
      {children}
    </dialog>
  );
}

export function RedactedNote({ input: { redacted } }: { readonly input: DrillInput }): ReactNode {
  if (redacted === undefined) return null;
  return (
    <small>
      Kubarium doesn't keep the values of Secrets, so they are replaced in {fewNames(redacted)}. Saving adds{' '}
      <code>{REDACTED_SUFFIX}</code> to such a file's name.
    </small>
  );
}

/** Without the clipboard, the report becomes a file. */
export function CopyReport({ markdown }: { readonly markdown: () => string }): ReactNode {
  const [said, say] = useState('');
  const copy = (text: string): Promise<void> =>
    copyText(text).then(
      () => say('Copied.'),
      () => {
        download('drill.md', text, 'text/markdown');
        say('Saved as drill.md.');
      },
    );
  return (
    <>
      <small role="status">{said}</small>
      <button type="button" onClick={() => void copy(markdown())} onBlur={() => say('')}>
        Copy as report
      </button>
    </>
  );
}

/** The line above a watched run. */
export function WatchedBar({ title, text, leave, back }: WatchedRun & { readonly back: string }): ReactNode {
  return (
    <section className={css.watching} aria-label="Drill run">
      <DrillButton isMain autoFocus onClick={leave}>
        ‹ {back}
      </DrillButton>
      <p title={text}>
        <b>{title}.</b> {text}
      </p>
    </section>
  );
}
