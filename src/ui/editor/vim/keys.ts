// Keys reach vim as a terminal encodes them, so those typed ahead and those typed into the editor share one queue.
import { PASTED } from '../../../lib/line-editor.ts';
import { CTRL_W, deletesWord } from '../../commands/keyboard.ts';
import { characterOf } from '../../commands/layouts.ts';

const SPECIAL_KEYS: readonly (readonly [browser: string, terminal: string, vim: string])[] = [
  ['Escape', '\x1b', '<Esc>'],
  ['Enter', '\r', '<CR>'],
  ['Tab', '\t', '<C-i>'],
  ['Backspace', '\x7f', '<BS>'],
  ['Delete', '\x1b[3~', '<Del>'],
  ['Insert', '\x1b[2~', '<Ins>'],
  ['ArrowUp', '\x1b[A', '<Up>'],
  ['ArrowDown', '\x1b[B', '<Down>'],
  ['ArrowRight', '\x1b[C', '<Right>'],
  ['ArrowLeft', '\x1b[D', '<Left>'],
  ['Home', '\x1b[H', '<Home>'],
  ['End', '\x1b[F', '<End>'],
  ['PageUp', '\x1b[5~', '<PageUp>'],
  ['PageDown', '\x1b[6~', '<PageDown>'],
  [' ', ' ', '<Space>'],
];

/** Undefined: the key is the browser's, such as F5, Shift+Tab or Ctrl+Shift+V. */
export function encodeKey(event: KeyboardEvent): string | undefined {
  const { key, ctrlKey, altKey, metaKey, shiftKey, isComposing } = event;
  if (metaKey || isComposing || (shiftKey && (key === 'Tab' || key === 'Insert'))) return undefined;
  if (deletesWord(event)) return CTRL_W;
  const special = SPECIAL_KEYS.find(([name]) => name === key);
  if (special !== undefined) return special[1];
  // Windows reports AltGr as Ctrl+Alt.
  if (!ctrlKey || altKey) return [...key].length === 1 ? key : undefined;
  const character = characterOf(event);
  return /^[a-z[]$/i.test(character) && !shiftKey ? String.fromCharCode(character.charCodeAt(0) & 0x1f) : undefined;
}

/** The key in vim's notation. */
export function keyName(key: string): string {
  if (key === '\x03') return '<Esc>';
  const special = SPECIAL_KEYS.find(([, sequence]) => sequence === key);
  return special?.[2] ?? (key < ' ' ? `<C-${String.fromCharCode(key.charCodeAt(0) + 0x60)}>` : key);
}

/** The text that a key or a paste types, if any. */
export const textOf = (key: string): string | undefined =>
  key.startsWith(PASTED) ? key.slice(PASTED.length) : /^[\x00-\x1f\x7f]/.test(key) ? undefined : key;
