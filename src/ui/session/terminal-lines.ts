import { runCommands, type ButtonOptions } from './button-commands.ts';
import { inputs } from './inputs.ts';
import type { Run } from './run.ts';

/** Runs a button's commands on the laptop. They appear on a terminal's screen and in its history. */
export function runInTerminal(run: Run, lines: readonly string[], options?: ButtonOptions): void {
  // The user wants to see the effect on the map.
  run.view.getState().set({ largeLeft: false });
  void runCommands(run, lines, options);
}

/** Types lines into the front terminal unchanged, as a person would. A lesson's text relies on the shell that its earlier lines left. */
export function typeIntoTerminal(shown: Run, lines: readonly string[]): void {
  const run = shown.acting(inputs.line(0, lines[0] ?? ''));
  if (run === undefined) return;
  const { session, arriving } = run.state.getState();
  if (session === undefined && arriving === undefined) {
    run.view.getState().set({ toast: { text: 'The cluster is still starting', bad: false } });
    return;
  }
  run.view.getState().set({ largeLeft: false });
  showTerminal(run);
  run.terminals.type(lines);
}

/** Brings a terminal to the front. Lines and keys wait for it. */
export function showTerminal(run: Run): void {
  const { session, set } = run.view.getState();
  set({ large: false, left: { kind: 'terminal', session } });
}

/** Gives the keyboard to the front terminal. */
export function enterTerminal(): boolean {
  const terminals = [...document.querySelectorAll<HTMLElement>('.xterm-helper-textarea')];
  const shown = terminals.find((terminal) => terminal.closest('.xterm')?.checkVisibility());
  shown?.focus();
  return shown !== undefined;
}
