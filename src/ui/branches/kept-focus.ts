import { useEffect } from 'react';
import { enterPane, shownPanes } from '../commands/pane-keys.ts';
import { enterTerminal } from '../session/terminal-lines.ts';
import { usePage, useRun } from '../session/use-run.ts';

/** Describes an element well enough to find its counterpart in another branch. */
interface Focused {
  readonly selector: string;
  /** Set if the selector is only the kind of element. */
  readonly text?: string;
  readonly pane?: string | undefined;
}

/** The element that had the keyboard when the page left the last branch. */
let focused: Focused | undefined;

/** The page draws each branch anew. The keyboard stays where it was, or in the same pane if its element is gone. */
export function useKeptFocus(): void {
  const page = usePage();
  const { state } = useRun();
  useEffect(() => {
    const stopRestoring = focused && restoreUntilUserActs(focused, () => state.getState().arriving !== undefined);
    focused = undefined;
    const stop = page.state.subscribe((now, before) => {
      if (now.switched !== before.switched) focused = describe(document.activeElement);
    });
    return () => {
      stopRestoring?.();
      stop();
    };
  }, [page, state]);
}

/** Parts of the page appear, and are replaced, while the branch's replay is on its way. */
function restoreUntilUserActs(wanted: Focused, isArriving: () => boolean): () => void {
  // A lesson's text takes the focus when nothing has it.
  let substitute = focusCounterpart(wanted) ? null : document.activeElement;
  const restore = (): void => {
    const isLost = document.activeElement === document.body;
    const isWaiting = document.activeElement === substitute && isArriving();
    if ((!isLost && !isWaiting) || focusCounterpart(wanted) || !isLost) return;
    const pane = shownPanes().find((other) => nameOf(other) === wanted.pane) ?? document.querySelector('main');
    if (pane !== null) enterPane(pane);
    substitute = document.activeElement;
  };
  const changes = new MutationObserver(restore);
  changes.observe(document.body, { childList: true, subtree: true });
  const ending = new AbortController();
  ending.signal.onabort = () => changes.disconnect();
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, () => ending.abort(), { capture: true, signal: ending.signal });
  restore();
  return () => ending.abort();
}

function focusCounterpart({ selector, text, pane }: Focused): boolean {
  if (selector === '.xterm') return enterTerminal();
  const isSame = (element: HTMLElement): boolean =>
    text === undefined || (element.textContent === text && paneNameOf(element) === pane);
  const counterpart = [...document.querySelectorAll<HTMLElement>(selector)].find(isSame);
  counterpart?.focus();
  return counterpart === document.activeElement;
}

function describe(element: Element | null): Focused | undefined {
  if (element === null || element === document.body) return undefined;
  const pane = paneNameOf(element);
  if (element.closest('.xterm')) return { selector: '.xterm', pane };
  if (element.closest('dialog')) return { selector: '[data-focus="branches"]' };
  const name = ['data-focus', 'data-target', 'data-fault', 'aria-label'].find((one) => element.hasAttribute(one));
  if (name === undefined) return { selector: element.localName, text: element.textContent, pane };
  return { selector: `[${name}="${CSS.escape(element.getAttribute(name) ?? '')}"]`, pane };
}

const nameOf = (pane: HTMLElement): string => pane.ariaLabel ?? pane.localName;

function paneNameOf(element: Element): string | undefined {
  const pane = shownPanes().find((other) => other.contains(element));
  return pane && nameOf(pane);
}
