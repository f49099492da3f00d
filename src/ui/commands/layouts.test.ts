import { expect, test } from 'vitest';
import { keyOf } from './keyboard.ts';
import { noteDeadShortcut, withoutPendingAccent } from './layouts.ts';

const NO_MODIFIERS = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

test.each([
  ['the German backtick', { key: 'Dead', code: 'Equal', shiftKey: true }, '`'],
  ['the Nordic key below Escape', { key: '§', code: 'Backquote' }, '`'],
  ['Option+5 on a German Mac', { key: '[', code: 'Digit5', altKey: true }, '['],
  ['AltGr+9 on German Windows', { key: ']', code: 'Digit9', altKey: true, ctrlKey: true }, ']'],
  ['a Russian letter', { key: 'р', code: 'KeyH' }, 'H'],
  ['a Russian letter on a sign', { key: 'х', code: 'BracketLeft' }, '['],
  ['Ctrl and a Greek letter', { key: 'κ', code: 'KeyK', ctrlKey: true }, 'Control+K'],
  ['the German Z', { key: 'z', code: 'KeyY', ctrlKey: true }, 'Control+Z'],
  ['a German letter on a sign', { key: 'ü', code: 'BracketLeft' }, 'ü'],
  ['the browser’s Alt+1', { key: '1', code: 'Digit1', altKey: true }, undefined],
])('%s is the shortcut key', (_, press, key) => expect(keyOf({ ...NO_MODIFIERS, ...press })).toBe(key));

test.each([
  ['è', 'e'],
  ['`k', 'k'],
  ['`', ''],
  ['k', 'k'],
])('after a dead key has entered the terminal, %s types %j, once', (text, typed) => {
  noteDeadShortcut();
  expect(withoutPendingAccent(text)).toBe(typed);
  expect(withoutPendingAccent(text)).toBe(text);
});
