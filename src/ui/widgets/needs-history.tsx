import type { ReactNode } from 'react';
import { AFTER_REPLAY } from '../session/messages.ts';
import { useRunState } from '../session/use-run.ts';
import css from './panes/dock.module.css';

/** A saved picture has little history, so a view that reads it would claim that nothing has happened. */
export function NeedsHistory({ children }: { readonly children: ReactNode }): ReactNode {
  return useRunState((state) => state.isRestoring) ? <p className={css.loading}>{AFTER_REPLAY}</p> : children;
}
