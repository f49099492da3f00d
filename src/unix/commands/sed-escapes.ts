// The escapes of GNU sed.
import { bytesToText } from '../../lib/byte-text.ts';
import { checkLength } from '../../lib/limits.ts';
import type { Match } from '../../lib/regexp.ts';

/** An escape, `&` or other text. Several numbers in a row may be the bytes of one character. */
const PART = /(?:\\(?:x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}))+|\\c[^\\]|\\.|&|[^\\&]+/gs;
const CONTROLS: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };
const BASES: Readonly<Record<string, number>> = { d: 10, o: 8, x: 16 };

/** The characters of `\r`, `\x41`, `\o101`, `\d65` and `\cM`. Undefined: the part means something else. */
function charactersOf(part: string): string | undefined {
  if (!part.startsWith('\\')) return undefined;
  if (part.length === 2) return CONTROLS[part.charAt(1)];
  if (part[1] === 'c') return String.fromCharCode(part.toUpperCase().charCodeAt(2) ^ 64);
  const numbers = part.slice(1).split('\\');
  return bytesToText(Uint8Array.from(numbers, (text) => parseInt(text.slice(1), BASES[text.charAt(0)])));
}

const literal = (part: string): string => charactersOf(part) ?? part.replace(/^\\/, '');

/** For `y`, `a`, `i` and `c`. */
export const plainText = (text: string): string => text.replace(PART, literal);

/** sed converts the escapes before it compiles a pattern, so `\x5e` is an anchor. */
export const withCharacters = (pattern: string): string => pattern.replace(PART, (part) => charactersOf(part) ?? part);

/** `\U` and `\L` change the case until `\E`. `\u` and `\l` change one letter. */
export function expandReplacement(replacement: string, found: Match): string {
  let [all, first, length] = ['', '', 0];
  return replacement.replace(PART, (part) => {
    if (/^\\[ULE]/.test(part)) all = part;
    else if (/^\\[ul]/.test(part)) first = part.toUpperCase();
    else {
      const text = inCase(all, /^(?:&|\\\d)/.test(part) ? (found[Number(part.slice(1))] ?? '') : literal(part));
      checkLength((length += text.length));
      const start = inCase(first, text.slice(0, 1));
      if (text !== '') first = '';
      return start + text.slice(1);
    }
    return '';
  });
}

const inCase = (escape: string, text: string): string =>
  escape === '\\U' ? text.toUpperCase() : escape === '\\L' ? text.toLowerCase() : text;
