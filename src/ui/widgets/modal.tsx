import type { ReactNode } from 'react';
import { messageOf } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { useRun, useView } from '../session/use-run.ts';
import css from './app.module.css';
import { Dialog } from './dialog.tsx';

export function Modal({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const run = useRun();
  const toast = useView((view) => view.toast);
  return (
    <Dialog title={title} className={css.dialog} close={() => closeDialog(run)}>
      {children}
      {toast?.bad === true && (
        <p className={css.problem} role="alert">
          {toast.text}
        </p>
      )}
    </Dialog>
  );
}

export function closeDialog(run: Run): void {
  run.view.getState().set({ dialog: undefined, toast: undefined });
}

/** Shows an error: in the dialog, if one is open. */
export function complain(run: Run, error: unknown): void {
  run.view.getState().set({ toast: { text: messageOf(error), bad: true } });
}
