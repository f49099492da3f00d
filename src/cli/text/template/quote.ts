// Go's string and number literals.
import { bytesToText, byteText, standsForBytes, textToBytes } from '../../../lib/byte-text.ts';
import { replaceEach } from './limits.ts';

const ESCAPED = '\x07\b\f\n\r\t\v\\';
const ESCAPE_LETTERS = 'abfnrtv\\';

export const isPrintable = (char: string): boolean => /[\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(char);
export const hex = (code: number, digits: number): string => code.toString(16).padStart(digits, '0');

/** strconv.Quote. */
export function quote(text: string, mark = '"', asciiOnly = false): string {
  const escaped = replaceEach(text, /[^ -~]|["'\\]/gu, (char) => {
    if (char === mark) return `\\${char}`;
    if (ESCAPED.includes(char)) return `\\${ESCAPE_LETTERS.charAt(ESCAPED.indexOf(char))}`;
    const code = char.codePointAt(0) ?? 0;
    if (isPrintable(char) && (code < 0x80 || !asciiOnly)) return char;
    if (code > 0xffff) return `\\U${hex(code, 8)}`;
    return code < 0x80 || standsForBytes(char) ? `\\x${hex(code & 0xff, 2)}` : `\\u${hex(code, 4)}`;
  });
  return mark + escaped + mark;
}

/** strconv.Unquote. Undefined means that an escape is invalid. */
export function unquote(literal: string): string | undefined {
  const body = literal.slice(1, -1);
  if (literal.startsWith('`')) return body.replaceAll('\r', '');
  if (!body.includes('\\')) return body;
  let isValid = true;
  const text = body.replace(/\\(x\p{AHex}{2}|u\p{AHex}{4}|U\p{AHex}{8}|[0-3][0-7]{2}|.)/gsu, (_, escape: string) => {
    if (escape === literal[0]) return escape;
    if (ESCAPE_LETTERS.includes(escape)) return ESCAPED.charAt(ESCAPE_LETTERS.indexOf(escape));
    const code = /^\d{3}/.test(escape) ? parseInt(escape, 8) : parseInt(escape.slice(1), 16);
    if (escape.length === 3) return byteText(code);
    if (code < 0xd800 || (code > 0xdfff && code <= 0x10ffff)) return String.fromCodePoint(code);
    isValid = false;
    return '';
  });
  return isValid ? bytesToText(textToBytes(text)) : undefined;
}

/** An integer in any of Go's bases, of any size. */
export function parseInteger(text: string): bigint | undefined {
  const match = /^[-+]?(0x(?:_?[\da-f]){1,99}|0b(?:_?[01]){1,99}|0o?(?:_?[0-7]){1,99}|0|[1-9](?:_?\d){0,99})$/i.exec(
    text,
  );
  if (match === null) return undefined;
  const magnitude = BigInt((match[1] ?? '').replaceAll('_', '').replace(/^0(?=\d)/, '0o'));
  return text.startsWith('-') ? -magnitude : magnitude;
}

/** A finite float64, in decimal or hexadecimal. */
export function parseFloat64(text: string): number | undefined {
  const value = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text) ? Number(text) : parseHexFloat(text);
  return Number.isFinite(value) ? value : undefined;
}

/** Charts write powers of two like this: `0x1p20` is one mebibyte. Any other text gives NaN. */
function parseHexFloat(text: string): number {
  const [, sign, whole = '', fraction = '', power] =
    /^([-+]?)0x([\da-f]{0,99})(?:\.([\da-f]{0,99}))?p([-+]?\d{1,4})$/i.exec(text) ?? [];
  const exponent = Number(power) - 4 * fraction.length;
  let value = parseInt(whole + fraction, 16);
  for (let i = 0; i < Math.abs(exponent); i++) value *= exponent < 0 ? 0.5 : 2;
  return sign === '-' ? -value : value;
}

export const fitsInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value;
