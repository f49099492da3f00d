import { refusedInPast } from './messages.ts';
import type { Run } from './run.ts';

/** Types lines into the front terminal, as a person would. They appear on the screen and in the history. */
export function runInTerminal(run: Run, lines: readonly string[]): void {
  if (refusedInPast(run)) return;
  const { left, sessions, set } = run.view.getState();
  if (run.state.getState().session === undefined) {
    set({ toast: { text: 'The cluster is still starting', bad: false } });
    return;
  }
  set({ large: false });
  if (left.kind !== 'terminal') {
    // The lines wait for the terminal that comes to the front.
    run.terminals.setTypist(undefined);
    set({ left: { kind: 'terminal', session: sessions[0] ?? 1 } });
  }
  run.terminals.type(lines);
}

/** Gives the keyboard to the front terminal. */
export function enterTerminal(): boolean {
  const terminals = [...document.querySelectorAll<HTMLElement>('.xterm-helper-textarea')];
  const shown = terminals.find((terminal) => terminal.closest('.xterm')?.checkVisibility());
  shown?.focus();
  return shown !== undefined;
}
