import { byteLength, bytesToText, byteText, sliceBytes, textToBytes } from '../../../lib/byte-text.ts';
import { checkItems, checkLength, joined, MAX_ITEMS } from '../../../lib/limits.ts';
import { replaceEach, spend } from '../../text/template/limits.ts';
import { quote } from '../../text/template/quote.ts';
import { fail, fn, type Functions, stringList, typed, type Value, variadic } from '../../text/template/value.ts';
import { toText, toTexts } from './convert.ts';

const trimAll = fn(['string', 'string'], (cutset, text) => {
  spend(cutset.length >> 2);
  const chars = new Set(cutset.split(''));
  return trim(text, (char) => chars.has(char));
});

export const STRING_FUNCTIONS: Functions = {
  hello: fn([], () => 'Hello!'),
  toString: fn(['any'], toText),
  toStrings: fn(['any'], (value) => stringList(toTexts(value))),
  quote: variadic([], 'any', (values) =>
    joined(
      toTexts(values).map((text) => quote(text)),
      ' ',
    ),
  ),
  squote: variadic([], 'any', (values) =>
    joined(
      toTexts(values).map((text) => `'${text}'`),
      ' ',
    ),
  ),
  cat: variadic([], 'any', (values) => joined(toTexts(values), ' ')),
  join: fn(['string', 'any'], (separator, list) => joined(toTexts(list), separator)),
  splitList: fn(['string', 'string'], (separator, text) => stringList(split(text, separator))),
  split: fn(['string', 'string'], (separator, text) => numbered(split(text, separator))),
  splitn: fn(['string', 'int', 'string'], (separator, count, text) => {
    const parts = count === 0 ? [] : split(text, separator);
    if (count > 0 && parts.length > count) parts.push(parts.splice(count - 1).join(separator));
    return numbered(parts);
  }),

  contains: fn(['string', 'string'], (part, text) => text.includes(part)),
  hasPrefix: fn(['string', 'string'], (prefix, text) => text.startsWith(prefix)),
  hasSuffix: fn(['string', 'string'], (suffix, text) => text.endsWith(suffix)),
  plural: fn(['string', 'string', 'int'], (one, many, count) => (count === 1 ? one : many)),

  trim: fn(['string'], (text) => trim(text, (char) => /\p{White_Space}/u.test(char))),
  trimAll,
  trimall: trimAll,
  trimPrefix: fn(['string', 'string'], (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: fn(['string', 'string'], (suffix, text) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  nospace: fn(['string'], (text) => text.replace(/\p{White_Space}/gu, '')),
  trunc: fn(['int', 'string'], (count, text) => (count < 0 ? sliceBytes(text, count) : sliceBytes(text, 0, count))),
  substr: fn(['int', 'int', 'string'], substring),
  abbrev: fn(['int', 'string'], (width, text) =>
    width < 4 || byteLength(text) <= width ? text : `${sliceBytes(text, 0, width - 3)}...`,
  ),
  initials: fn(['string'], (text) => text.replace(/(\S)\S*|\s+/g, '$1')),

  repeat: fn(['int', 'string'], repeat),
  indent: fn(['int', 'string'], indent),
  nindent: fn(['int', 'string'], (width, text) => `\n${indent(width, text)}`),
  replace: fn(['string', 'string', 'string'], (old, replacement, text) =>
    joined(old === '' ? ['', ...split(text, ''), ''] : split(text, old), replacement),
  ),
  wrap: fn(['int', 'string'], (width, text) => wrap(text, Math.max(1, width), false).join('\n')),
  wrapWith: fn(['int', 'string', 'string'], (width, separator, text) =>
    joined(wrap(text, Math.max(1, width), true), separator || '\n'),
  ),

  upper: fn(['string'], upper),
  lower: fn(['string'], lower),
  title: fn(['string'], (text) => replaceEach(text, /(?:^|[^\w\x80-\u{10ffff}]|\s)\p{Ll}/gu, upper)),
  untitle: fn(['string'], (text) => replaceEach(text, /(?:^|\s)\S/gu, lower)),
  swapcase: fn(['string'], (text) =>
    replaceEach(text, /\p{L}/gu, (char) => (char === upper(char) ? lower(char) : upper(char))),
  ),
  snakecase: fn(['string'], (text) => delimitWords(text, '_')),
  kebabcase: fn(['string'], (text) => delimitWords(text, '-')),
  camelcase: fn(['string'], pascalCase),
};

/** Go maps one character to one character, so `ß` does not become `SS`. */
function upper(text: string): string {
  return replaceEach(text, /[a-z]+|[^\0-\x7f]/gu, (part) =>
    part.toUpperCase().length === part.length ? part.toUpperCase() : part,
  );
}

function lower(text: string): string {
  return replaceEach(text, /[A-Z]+|[^\0-\x7f]/gu, (part) => part.toLowerCase().slice(0, part.length));
}

function split(text: string, separator: string): string[] {
  if (separator === '') checkItems(text.length);
  const parts = separator === '' ? [...text] : text.split(separator, MAX_ITEMS + 1);
  checkItems(parts.length);
  spend(parts.length >> 2);
  return parts;
}

function numbered(parts: readonly string[]): Value {
  spend(parts.length);
  return typed(new Map(parts.map((part, index) => [`_${index}`, part])), 'map[string]string');
}

function trim(text: string, isCut: (char: string) => boolean): string {
  let [start, end] = [0, text.length];
  while (start < end && isCut(text.charAt(start))) start++;
  while (start < end && isCut(text.charAt(end - 1))) end--;
  spend((start + text.length - end) >> 3);
  return text.slice(start, end);
}

function substring(start: number, end: number, text: string): string {
  const length = byteLength(text);
  const isOpen = end < 0 || end > length;
  if (start < 0 && isOpen)
    fail(`runtime error: slice bounds out of range [:${end}]${end < 0 ? '' : ` with length ${length}`}`);
  const stop = isOpen ? length : end;
  if (start > stop) fail(`runtime error: slice bounds out of range [${start}:${stop}]`);
  return sliceBytes(text, Math.max(0, start), stop);
}

function repeat(count: number, text: string): string {
  if (count < 0) fail('strings: negative Repeat count');
  checkLength(count * text.length);
  return text === '' ? '' : text.repeat(count);
}

function indent(width: number, text: string): string {
  const margin = repeat(width, ' ');
  return margin + joined(split(text, '\n'), `\n${margin}`);
}

/** The width is in bytes. */
function wrap(original: string, width: number, breaksWords: boolean): string[] {
  spend(original.length);
  const text = Array.from(textToBytes(original), byteText).join('');
  const lines: string[] = [];
  let start = 0;
  while (text.length - start > width) {
    if (text[start] === ' ') {
      start++;
      continue;
    }
    let end = start + text.slice(start, start + width + 1).lastIndexOf(' ');
    if (end < start) end = breaksWords ? start + width : text.indexOf(' ', start + width);
    if (end < 0) break;
    lines.push(text.slice(start, end));
    start = text[end] === ' ' ? end + 1 : end;
  }
  return [...lines, text.slice(start)].map((line) => bytesToText(textToBytes(line)));
}

const WORDS = /[-_\s]+|\p{P}+|\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{N}+|[^\s\p{P}\p{Lu}\p{Ll}\p{N}]+/gu;

/** Digits join the word before them (`http2_server`), unless lowercase letters follow (`http_2xx`). */
function delimitWords(text: string, delimiter: string): string {
  spend(text.length);
  const words = text.match(WORDS) ?? [];
  const isSeparator = (word = ' ') => /^[\s\p{P}]/u.test(word);
  const isLowercase = (word = '') => /^\p{Ll}/u.test(word);
  let followsDigits = false;
  const parts = words.map((word, index) => {
    const isNumber = /^\p{N}/u.test(word);
    const continues = followsDigits ? isNumber || isLowercase(word) : isNumber && !isLowercase(words[index + 1]);
    followsDigits = isNumber || (followsDigits && continues);
    if (/^[-_\s]/.test(word)) return delimiter.repeat(word.length);
    return (continues || isSeparator(word) || isSeparator(words[index - 1]) ? '' : delimiter) + lower(word);
  });
  return parts.join('');
}

function pascalCase(text: string): string {
  const start = Math.max(0, text.search(/[^-_\s]/));
  const words = replaceEach(
    ` ${text.slice(start)}`,
    /[-_\s](?:\p{Lu}+|[^-_\s])/gu,
    (word) => upper(word.charAt(1)) + lower(word.slice(2)),
  );
  return text === '' ? '' : text.slice(0, start) + words;
}
