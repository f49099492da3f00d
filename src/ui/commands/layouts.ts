// Shortcuts are named after the keys of a US keyboard. These functions find them on other layouts.

export type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;

const US_PUNCTUATION: Readonly<Record<string, readonly [plain: string, shifted: string]>> = {
  Backquote: ['`', '~'],
  BracketLeft: ['[', '{'],
  BracketRight: [']', '}'],
  Comma: [',', '<'],
  Period: ['.', '>'],
  Semicolon: [';', ':'],
};
const OTHER_SCRIPT = /^(?!\p{Script=Latin})[\p{L}\p{M}]$/u;
/** Many layouts need Option or AltGr for these. */
const THIRD_LEVEL = /^[[\]{}\\|`~@#]$/;

/** The event's `key`, or the US character of the same key if that is a letter of another script, such as Cyrillic or Greek. */
export function characterOf({ key, code, shiftKey }: KeyPress): string {
  // No other shortcut is an accent. The key below Escape has a different sign on each layout.
  if (
    key === 'Dead' ||
    (code === 'Backquote' && !shiftKey && /^[^\0-\x7f]$/.test(key) && !/\p{Script=Latin}/u.test(key))
  )
    return '`';
  if (!OTHER_SCRIPT.test(key)) return key;
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter !== undefined) return shiftKey ? letter : letter.toLowerCase();
  return US_PUNCTUATION[code]?.[shiftKey ? 1 : 0] ?? key;
}

/** Option and AltGr make no chord if they type a character. Windows reports AltGr as Ctrl+Alt. */
export function isChord({ key, ctrlKey, metaKey, altKey }: KeyPress): boolean {
  return metaKey || (altKey ? !THIRD_LEVEL.test(key) : ctrlKey);
}

let isAccentPending = false;

/** A dead key has acted as a shortcut, but the system may still combine it with the next key. */
export function noteDeadShortcut(): void {
  isAccentPending = true;
}

/** Typed text without the accent of such a key. */
export function withoutPendingAccent(text: string): string {
  if (!isAccentPending) return text;
  isAccentPending = false;
  return text
    .normalize('NFD')
    .replace(/^[`´^¨]|[\u0300-\u0308]/, '')
    .normalize();
}
