import { useEffect } from 'react';
import { FAULTS } from '../graph/faults/fault-kinds.ts';
import { WORKLOADS } from '../graph/apps/workloads.ts';
import { moveCamera } from '../panels/map/camera.ts';
import { showBelief, showNextBelief } from '../panels/map/show-belief.ts';
import { applyFault, armFault, keyboardTarget } from '../panels/palette/fault-drag.ts';
import type { Run } from '../session/run.ts';
import { useRun } from '../session/use-run.ts';
import { enterTerminal, runInTerminal } from '../session/terminal-lines.ts';
import { isPast } from '../stores/trace-store.ts';
import { closeInspector } from './frame/close-inspector.tsx';
import { toggleAlone } from './frame/frame-store.ts';

/** Every drag and every button of the bar has a key. Text fields keep their own keys. */
export function useKeys(): void {
  const run = useRun();
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
      if (act(run, event)) event.preventDefault();
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  }, [run]);
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    target.closest('input, textarea, select, [contenteditable], dialog, .xterm, .monaco-editor') !== null
  );
}

function act(run: Run, event: KeyboardEvent): boolean {
  const { set } = run.view.getState();
  const onButton = event.target instanceof HTMLElement && event.target.closest('button') !== null;
  switch (event.key) {
    case ' ':
      if (onButton) return false;
      run.playhead.toggle();
      return true;
    case '.':
      run.playhead.step();
      return true;
    case ',':
      run.playhead.stepBack();
      return true;
    case 'Escape':
      escape(run);
      return true;
    case 'Enter':
      return enter(run, event);
    case 'h':
      void run.control.fault('heal all');
      return true;
    case '0':
      moveCamera('fit');
      return true;
    case '+':
    case '-':
      moveCamera(event.key === '+' ? 'in' : 'out');
      return true;
    case 'b':
      if (run.view.getState().belief) set({ belief: false });
      else showBelief(run);
      return true;
    case 'g':
      set({ mode: run.view.getState().mode === 'apps' ? 'machines' : 'apps' });
      return true;
    case '`':
      return enterTerminal();
    case 'm':
      toggleAlone();
      return true;
    case 'u':
      set({ dialog: 'door' });
      return true;
    case '[':
    case ']':
      showNextBelief(run, event.key === ']' ? 1 : -1);
      return true;
    default:
      return letter(run, event.key);
  }
}

/** Each press undoes one thing: a pane that fills the page, the past, then the selection. */
function escape(run: Run): void {
  const { large, set } = run.view.getState();
  if (large) set({ large: false });
  else if (isPast(run.trace.getState())) run.playhead.backToNow();
  else closeInspector(run);
}

/** A fault's key arms it. Enter applies it to the focused target. */
function letter(run: Run, key: string): boolean {
  const fault = FAULTS.find((one) => one.key === key.toLowerCase());
  if (fault !== undefined) {
    armFault(run, fault.name);
    return true;
  }
  const workload = WORKLOADS.find((one) => one.key === key);
  if (workload === undefined) return false;
  runInTerminal(run, workload.commands);
  return true;
}

function enter(run: Run, event: KeyboardEvent): boolean {
  const { armed } = run.view.getState();
  // Enter on a button of a panel presses it.
  const inMap = event.target instanceof Element && event.target.closest('button:not([data-target])') === null;
  if (armed === undefined || !inMap) return false;
  const target = keyboardTarget(run);
  if (target === undefined) return false;
  event.stopPropagation();
  applyFault(run, armed, target);
  return true;
}
