// The editor's side of a file that a command has opened.
import { useEffect, useRef, type RefObject } from 'react';
import { useStore } from 'zustand';
import type { VimWrite } from '../../cli/terminal/messages.ts';
import type { Run } from '../session/run.ts';
import { enterTerminal } from '../session/terminal-lines.ts';
import type { OpenEdit } from '../session/terminals.ts';
import { useRun, useView } from '../session/use-run.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';
import type { Code } from './monaco.ts';
import { textOf } from './vim/keys.ts';

/** vim doesn't show the final newline as an empty line. */
export const withoutFinalNewline = (text: string): string => text.replace(/\r?\n$/, '');

/** What the editor shows. The path also names the draft, so it includes the machine. */
export function bufferOf({ path, text, vim }: OpenEdit): { readonly path: string; readonly text: string } {
  if (vim === undefined) return { path, text };
  return { path: vim.host === 'laptop' ? path : `//${vim.host}${path}`, text: withoutFinalNewline(text) };
}

/** Resolves to false if the run rejected the answer. The file then stays open, with its draft. */
export async function answerEdit(run: Run, edit: OpenEdit, text?: string, write?: VimWrite): Promise<boolean> {
  if (write?.quit === false) return run.control.answer(edit.session, text, write);
  const { path } = bufferOf(edit);
  const draft = run.work.state.getState().drafts.get(path);
  // If a write fails, the command sends the text back. That can arrive before the answer is confirmed, and must not find the old draft.
  run.work.setDraft(path, undefined);
  const isAccepted = await run.control.answer(edit.session, text, write);
  if (isAccepted) run.terminals.closeEdit(edit);
  else run.work.setDraft(path, draft);
  return isAccepted;
}

/** The current terminal's file, or else another terminal's. When it closes, its terminal gets the focus back. */
export function useOpenEdit(): OpenEdit | undefined {
  const run = useRun();
  const { terminals, view } = run;
  const current = useView(({ session }) => session);
  const left = useView((state) => state.left);
  const edits = useStore(terminals.edits);
  const edit = edits.find(({ session }) => session === current) ?? edits[0];
  const shown = useRef<number>(undefined);
  useEffect(() => {
    const session = shown.current;
    if (session !== undefined && !edits.some((open) => open.session === session)) {
      // The terminal can only take the focus once it is visible, which runs this effect again.
      if (left.kind !== 'terminal') return view.getState().set({ left: { kind: 'terminal', session } });
      enterTerminal();
      restoreLayout(run);
    }
    shown.current = edit?.session;
  }, [edits, edit, left, run, view]);
  return edit;
}

/** In the Work layout, the editor would otherwise stay beside the terminal and show an unrelated file. */
function restoreLayout({ terminals, view }: Run): void {
  if (!terminals.hasOpenedEditor || terminals.edits.getState().length > 0) return;
  terminals.hasOpenedEditor = false;
  if (useScreen.getState().isWork) view.getState().set({ edited: false });
}

/** The terminal stays in front and queues keys until the editor is ready, so that none of them reach the page's shortcuts. */
export function useHandover(
  session: number,
  front: boolean,
  code: RefObject<Code | undefined>,
  replay: (keys: string[], code: Code) => void,
): void {
  const { terminals, view } = useRun();
  const isCurrent = useView((state) => state.session === session);
  useEffect(() => {
    if (isCurrent) view.getState().set({ left: { kind: 'editor' } });
    terminals.readyEditors.add(session);
    return () => void terminals.readyEditors.delete(session);
  }, [isCurrent, session, terminals, view]);
  useEffect(() => {
    if (!front || !isCurrent || code.current === undefined) return;
    code.current.layout();
    code.current.focus();
    replay(terminals.keyQueue(session), code.current);
  }, [front, isCurrent, session, code, replay, terminals]);
}

/** Replays keys in the plain editor. */
export function typeKeys(keys: string[], code: Code): void {
  const commands: Record<string, string> = {
    '\x7f': 'deleteLeft',
    '\t': 'tab',
    '\x1b[A': 'cursorUp',
    '\x1b[B': 'cursorDown',
    '\x1b[C': 'cursorRight',
    '\x1b[D': 'cursorLeft',
  };
  for (const key of keys.splice(0)) {
    const text = key === '\r' ? '\n' : textOf(key);
    const command = text === undefined ? commands[key] : 'type';
    if (command !== undefined) code.trigger('terminal', command, { text });
  }
}
