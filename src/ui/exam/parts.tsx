import { useState, type ComponentProps, type ReactNode } from 'react';
import { copyText } from '../base/copy-text.ts';
import { reportProblem } from '../session/problems.ts';
import app from '../widgets/app.module.css';
import { Dialog } from '../widgets/dialog.tsx';
import { Markdown } from '../widgets/markdown.tsx';
import css from './exam.module.css';

const COPIED_MS = 1_200;

export function Button({ isMain, ...props }: ComponentProps<'button'> & { readonly isMain?: boolean }): ReactNode {
  return <button type="button" className={`${app.button} ${isMain ? app.main : ''}`} {...props} />;
}

interface ConfirmProps {
  readonly label: string;
  readonly onConfirm: () => void;
  /** Describes the consequences. */
  readonly children: ReactNode;
}

export function ConfirmButton({ label, onConfirm, children }: ConfirmProps): ReactNode {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button onClick={() => setIsAsking(true)}>{label}</Button>
      {isAsking && (
        <Dialog title={`${label}?`} className={app.dialog} close={() => setIsAsking(false)}>
          <p>{children}</p>
          <div className={app.row} onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}>
            <Button>Cancel</Button>
            <Button isMain onClick={onConfirm}>
              {label}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

/** Unlike in a lesson, clicking code copies it instead of running it. */
export function TaskText({ text }: { readonly text: string }): ReactNode {
  const codeOf = (code: string, language?: string) => <Code code={code} isBlock={language !== undefined} />;
  return <Markdown text={text} topLevel={3} actionOf={() => undefined} codeOf={codeOf} />;
}

export function Code({ code, isBlock }: { readonly code: string; readonly isBlock: boolean }): ReactNode {
  const [isCopied, setIsCopied] = useState(false);
  const copy = async (): Promise<void> => {
    await copyText(code);
    setIsCopied(true);
    setTimeout(() => setIsCopied(false), COPIED_MS);
  };
  return (
    <button
      type="button"
      className={css.code}
      title="Copy"
      data-block={isBlock || undefined}
      // The terminal keeps the focus, so the student can paste right away.
      onMouseDown={(event) => isBlock || event.preventDefault()}
      onClick={() => void copy().catch((error) => reportProblem("The text couldn't be copied.", error, true))}
    >
      <span translate="no">{code}</span>
      {isCopied && <small role="status">Copied</small>}
    </button>
  );
}
