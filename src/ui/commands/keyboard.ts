// The page's only listeners for keys. Elements still handle the keys that move within them, such as the arrows of a list.
import { characterOf, isChord, type KeyPress } from './layouts.ts';

/** Returns true if it has used the key. */
export type KeyHandler = (event: KeyboardEvent) => boolean;

/**
 * A key passes these stages in order, until a handler uses it:
 * - `typing` tells words from shortcuts, so it must see every key.
 * - `mode` serves a state that takes keys from the focused element, such as a drag.
 * - The focused element and the elements around it come next. See `onEscape`.
 * - `command` gets the rest.
 */
type Stage = 'typing' | 'mode' | 'command';

/** In these elements, keys are text or belong to the element. */
export const TEXT_FIELDS =
  'input:not([type="checkbox"]), textarea, [contenteditable], dialog, [role="menu"], .xterm, .monaco-editor';

/** Alt-Backspace and Ctrl-Alt-W stand in for Ctrl-W, which browsers reserve. AltGr-W has another `key` if it types a character. */
export const deletesWord = (event: KeyboardEvent): boolean =>
  event.altKey && (event.key === 'Backspace' || (event.ctrlKey && characterOf(event).toLowerCase() === 'w'));
export const CTRL_W = '\x17';

const stages: Record<Stage, readonly KeyHandler[]> = { typing: [], mode: [], command: [] };
const escapes = new WeakMap<EventTarget, () => unknown>();

/** The newest handler of a stage comes first. Returns the function that removes it. */
export function takeKeys(stage: Stage, handler: KeyHandler): () => void {
  listen();
  stages[stage] = [handler, ...stages[stage]];
  return () => void (stages[stage] = stages[stage].filter((one) => one !== handler));
}

/** Escape ends a mode, wherever the focus is. Returns the function that gives the key back. */
export function takeEscape(end: () => void): () => void {
  return takeKeys('mode', ({ key }) => {
    if (key === 'Escape') end();
    return key === 'Escape';
  });
}

/** Escape leaves the innermost element around the focus. If `leave` returns false, the next one gets the key too. */
export function onEscape(element: HTMLElement | null, leave: (element: HTMLElement) => unknown): void {
  listen();
  if (element !== null) escapes.set(element, () => leave(element));
}

export const isIn = ({ target }: Event, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** The key in the form of `aria-keyshortcuts`, such as `G`, `Space` or `Control+Z`. Meta counts as Control. Undefined: another chord. */
export function keyOf(event: KeyPress): string | undefined {
  const key = characterOf(event);
  const name = /^[a-z]$/i.test(key) ? key.toUpperCase() : key;
  if (!isChord(event)) return key === ' ' ? 'Space' : name;
  return event.altKey || event.shiftKey ? undefined : `Control+${name}`;
}

function listen(): void {
  addEventListener('keydown', beforeElements, true);
  addEventListener('keydown', afterElements);
}

function beforeElements(event: KeyboardEvent): void {
  if (![...stages.typing, ...stages.mode].some((handler) => handler(event))) return;
  event.preventDefault();
  event.stopPropagation();
}

function afterElements(event: KeyboardEvent): void {
  const isEscape = event.key === 'Escape';
  // A menu, or a list of the editor, has closed.
  if (isEscape && event.defaultPrevented) return;
  // A button that disables itself drops the focus to the body. The keys still belong to its dialog.
  if (event.target === document.body && document.querySelector('dialog:modal') !== null) return;
  const leaves = (target: EventTarget): boolean => escapes.has(target) && escapes.get(target)?.() !== false;
  if ((isEscape && event.composedPath().some(leaves)) || stages.command.some((handler) => handler(event)))
    event.preventDefault();
}
