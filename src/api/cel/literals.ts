// Corrects the literals that the library reads in another way than cel-go's parser/unescape.go.
import { parseTree } from './library.ts';
import type { Value } from './values.ts';

/** A comment, a raw string, a string, or the point at the start of a number. */
const TOKEN =
  /\/\/[^\n]*|\bb?r("""|'''|["']).*?(?:\1|$)|("""|'''|["'])(?:\\.?|[^\\])*?(?:\2|$)|(?<![\w)\]])\.(?=\d)/gis;
const QUOTED = /^(b?)(r?)("""|'''|["'])(.*)\3$/is;

/** The library cannot read `.5`, so it gets `0.5`. */
export const addLeadingZeros = (text: string): string => text.replace(TOKEN, (token) => (token === '.' ? '0.' : token));

/** The library cannot read `br'a'` and `r'\'`. It gets harmless literals of the same length, so all places stay. */
export function maskRawStrings(text: string): string {
  return text.replace(TOKEN, (token: string, quote: string | undefined) =>
    quote === undefined ? token : token.replaceAll('\\', ' ').replace(/^br(?:"""|'''|.)/i, `b${quote} `),
  );
}

/** Hides the contents of strings and comments, and keeps all offsets. */
export const blankLiterals = (text: string): string =>
  text.replace(TOKEN, (token) => (token.startsWith('//') ? ' ' : '"').repeat(token.length));

/** The value of a valid literal with quotes. Undefined: the token is another literal. */
export function quotedValue(token: string): Value | undefined {
  const [, bytes, raw, quote, body] = QUOTED.exec(token.replace(/\r\n?/g, '\n')) ?? [];
  if (body === undefined) return undefined;
  const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
  if (raw !== '') return bytes === '' ? body : utf8(body);
  // The library takes each character of a bytes literal as one byte.
  const content = bytes === '' ? body : Array.from(utf8(body), (byte) => String.fromCharCode(byte)).join('');
  const node = parseTree(`${bytes}${quote}${content}${quote}`);
  return node.op === 'value' ? node.args : undefined;
}
