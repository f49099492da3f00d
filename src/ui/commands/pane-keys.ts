import { useEffect } from 'react';
import { takeKeys } from './keyboard.ts';
import type { Command } from './registry.ts';

const LANDMARKS = 'header, nav, main, aside, section[aria-label]';
/** A pane that contains one of these gives it the focus, unless the pane is a Tab stop itself. */
const ENTRIES = '[data-pane-entry], .xterm-helper-textarea, .monaco-editor [role="textbox"]';

const visible = (root: ParentNode, selector: string): HTMLElement[] =>
  [...root.querySelectorAll<HTMLElement>(selector)].filter((element) =>
    element.checkVisibility({ visibilityProperty: true }),
  );

/** The outermost landmarks are the panes, unless one divides itself with `data-pane`. */
const isPane = (element: HTMLElement): boolean =>
  element.matches('[data-pane]') ||
  !(element.parentElement?.closest(LANDMARKS) ?? element.querySelector('[data-pane]'));

export const shownPanes = (): HTMLElement[] =>
  visible(document, `${LANDMARKS}, [data-pane]:not(:empty)`).filter(isPane);

function focusPane(by: 1 | -1): void {
  const panes = shownPanes();
  if (by < 0) panes.reverse();
  const from = document.activeElement ?? document.body;
  const side = by > 0 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
  const pane = panes.find((other) => !other.contains(from) && from.compareDocumentPosition(other) & side) ?? panes[0];
  if (pane !== undefined) enterPane(pane);
}

export function enterPane(pane: HTMLElement): void {
  const [entry = pane] = pane.tabIndex === 0 ? [] : visible(pane, ENTRIES);
  if (entry === pane && !pane.hasAttribute('tabindex')) {
    // If the pane stayed focusable, it would take the focus at each click on its background.
    pane.tabIndex = -1;
    pane.style.outlineOffset = '-2px';
    pane.addEventListener('blur', () => pane.removeAttribute('tabindex'), { once: true });
  }
  entry.focus();
}

/** Lists the key in the command search, which has to close before the focus can move. */
export const NEXT_PANE: Command = {
  name: 'Go to the next pane',
  key: 'F6',
  act: () => void requestAnimationFrame(() => focusPane(1)),
};

/** F6 and Shift+F6 move between panes, even from the terminal and the editor. */
export function usePaneKeys(): void {
  useEffect(
    () =>
      takeKeys('mode', ({ key, shiftKey, altKey }) => {
        if (key !== 'F6' || altKey || document.querySelector('dialog:modal, [role="menu"]')) return false;
        focusPane(shiftKey ? -1 : 1);
        return true;
      }),
    [],
  );
}
