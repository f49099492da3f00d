import { useEffect, useRef, type ReactNode } from 'react';
import { messageOf } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { useRun, useView } from '../session/use-run.ts';
import css from './app.module.css';

export function Modal({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const run = useRun();
  const element = useRef<HTMLDialogElement>(null);
  const toast = useView((view) => view.toast);
  useEffect(() => element.current?.showModal(), []);
  return (
    <dialog ref={element} className={css.dialog} aria-label={title} onClose={() => closeDialog(run)}>
      <h2>{title}</h2>
      {children}
      {toast?.bad === true && (
        <p className={css.problem} role="alert">
          {toast.text}
        </p>
      )}
    </dialog>
  );
}

export function closeDialog(run: Run): void {
  run.view.getState().set({ dialog: undefined, toast: undefined });
}

/** Shows an error: in the dialog, if one is open. */
export function complain(run: Run, error: unknown): void {
  run.view.getState().set({ toast: { text: messageOf(error), bad: true } });
}
