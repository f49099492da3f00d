import { useCallback, useEffect, useState, type ReactNode, type RefObject } from 'react';
import type { OpenEdit } from '../../session/terminals.ts';
import { useRun } from '../../session/use-run.ts';
import { useHandover } from '../command-edit.ts';
import css from '../editor.module.css';
import type { Code } from '../monaco.ts';
import { VimConnection, type VimStatus } from './connect.ts';

interface Props {
  readonly code: RefObject<Code | undefined>;
  readonly edit: OpenEdit;
  readonly front: boolean;
  /** For the editor's buttons. */
  readonly vimRef: RefObject<VimConnection | undefined>;
}

/** The editor is vim while this is mounted. */
export function VimStatusLine({ code, edit, front, vimRef }: Props): ReactNode {
  const run = useRun();
  const [opened] = useState(edit);
  const [status, setStatus] = useState<VimStatus>({ mode: 'NORMAL', message: { text: '' }, position: '' });
  useEffect(() => {
    if (code.current === undefined) return undefined;
    const vim = new VimConnection(run, code.current, opened, setStatus);
    vimRef.current = vim;
    return () => {
      vim.dispose();
      vimRef.current = undefined;
    };
  }, [run, code, opened, vimRef]);
  useEffect(() => vimRef.current?.update(edit), [edit, vimRef]);
  const replay = useCallback(() => vimRef.current?.press(), [vimRef]);
  useHandover(edit.session, front, code, replay);

  const { mode, message, position } = status;
  const isNormal = mode === 'NORMAL';
  const switchMode = (): void => {
    code.current?.focus();
    vimRef.current?.press(...(isNormal ? '\x1bi' : '\x1b'));
  };
  return (
    <div className={css.vim} role="group" aria-label="vim" data-mode={mode}>
      <b translate="no" aria-live="polite">
        {mode}
      </b>
      <output translate="no" data-error={message.isError || undefined}>
        {message.text}
      </output>
      <button type="button" onMouseDown={(event) => event.preventDefault()} onClick={switchMode}>
        <kbd translate="no">{isNormal ? 'i' : 'Esc'}</kbd> {isNormal ? 'start typing' : 'normal mode'}
      </button>
      <span className={css.exits} hidden={!isNormal}>
        <kbd translate="no">:wq</kbd> save and quit <kbd translate="no">:q!</kbd> discard
      </span>
      <span translate="no">{position}</span>
    </div>
  );
}
