// Functions on texts. Models cel-go's strings extension (version 2) and Kubernetes' regex library. Indexes count code points.
import { UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { deeper } from '../../../lib/limits.ts';
import { memoize } from '../../../lib/memoize.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { goRegexpOf, type Regexp } from '../../../lib/regexp.ts';
import { matchCost, PER_CHARACTER, spend } from '../cost.ts';
import {
  CelError,
  isList,
  isMap,
  isOptional,
  noOverload,
  Opaque,
  typeOf,
  type Functions,
  type List,
  type Value,
} from '../values.ts';
import { decodeBytes, formatDouble } from './standard.ts';

const compiled = memoize(goRegexpOf);

function regexp(pattern: string, text: string, prefix = ''): Regexp {
  spend(matchCost(text.length, pattern.length));
  const found = compiled(pattern);
  if (typeof found === 'string') throw new CelError(prefix + found);
  return found.regexp;
}

const matches = (text: string, pattern: string): boolean => regexp(pattern, text).test(text);

function findAll(text: string, pattern: string, limit = -1n): string[] {
  const found: string[] = [];
  for (const [match] of regexp(pattern, text, 'Illegal regex: ').matchAll(text)) {
    if (found.length === Number(limit)) break;
    spend(1);
    found.push(match);
  }
  return found;
}

/** The offset in UTF-16 of a code point. */
function offsetOf(text: string, index: bigint): number {
  const points = [...text];
  if (index < 0n || index > points.length) throw new CelError(`index out of range: ${index}`);
  return points.slice(0, Number(index)).join('').length;
}

const indexAt = (text: string, offset: number): bigint => BigInt(offset < 0 ? -1 : [...text.slice(0, offset)].length);

function substring(text: string, start: bigint, end?: bigint): string {
  if (end !== undefined && start > end) throw new CelError(`invalid substring range. start: ${start}, end: ${end}`);
  return text.slice(offsetOf(text, start), end === undefined ? undefined : offsetOf(text, end));
}

/** Go's TrimSpace. JavaScript's `trim` keeps U+0085 and removes U+FEFF. */
function trimSpace(text: string): string {
  const start = text.search(/\P{White_Space}/u);
  let end = text.length;
  while (/\p{White_Space}/u.test(text.charAt(end - 1))) end--;
  return start < 0 ? '' : text.slice(start, end);
}

/** Go's SplitN. */
function split(text: string, by: string, limit = -1n): string[] {
  const parts = by === '' ? [...text] : text.split(by);
  const count = Number(limit);
  if (count < 0 || parts.length <= count) return parts;
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(by)];
}

function join(parts: List, separator = ''): string {
  if (!parts.every((part) => typeof part === 'string')) throw noOverload();
  spend(PER_CHARACTER * parts.reduce((sum, part) => sum + part.length + separator.length + 1, 0));
  return parts.join(separator);
}

function replace(text: string, old: string, by: string, limit = -1n): string {
  const parts = old === '' ? ['', ...text, ...(text === '' ? [] : [''])] : text.split(old);
  if (text === '' && old === '') parts.push('');
  const count = limit < 0n ? parts.length : Number(limit) + 1;
  return [join(parts.slice(0, count), by), ...parts.slice(count)].join(old);
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': 'a',
  '\b': 'b',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
  '\v': 'v',
  '\\': '\\',
  '"': '"',
};
const quoted = (text: string): string =>
  `"${text.replace(/[\p{Cc}"\\]/gu, (char) => (ESCAPES[char] === undefined ? char : `\\${ESCAPES[char]}`))}"`;

/** `%s`. Texts in lists and maps have quotes. */
function shown(value: Value, isInner = false): string {
  const inner = (part: Value): string => deeper(() => shown(part, true));
  if (isList(value)) return `[${join(value.map(inner), ', ')}]`;
  if (isMap(value))
    return `{${join(sortedStrings([...value].map(([key, at]) => `${inner(key)}:${inner(at)}`)), ', ')}}`;
  if (isOptional(value)) throw new CelError('error during formatting: string clause cannot be used on optional values');
  const text =
    value instanceof Uint8Array
      ? decodeBytes(value)
      : value instanceof Opaque
        ? value.text
        : typeof value === 'number'
          ? formatDouble(value)
          : String(value);
  spend(PER_CHARACTER * (1 + text.length));
  return isInner && typeof value === 'string' ? quoted(text) : text;
}

const BASES: Readonly<Record<string, number>> = { d: 10, b: 2, o: 8, x: 16, X: 16 };

function clause(verb: string, precision: number, value: Value): string {
  if (verb === 's') return shown(value);
  const base = BASES[verb];
  let text: string | undefined;
  if (base !== undefined && (typeof value === 'bigint' || value instanceof UnsignedInt))
    text = value.valueOf().toString(base);
  else if (verb === 'b' && typeof value === 'boolean') text = value ? '1' : '0';
  else if (base === 16 && (typeof value === 'string' || value instanceof Uint8Array)) {
    spend(value.length);
    const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : value;
    text = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  } else if (verb === 'f' && typeof value === 'number') text = value.toFixed(precision);
  else if (verb === 'e' && typeof value === 'number')
    text = value.toExponential(precision).replace(/(?<=e[+-])\d$/, '0$&');
  if (text === undefined)
    throw new CelError(`error during formatting: the clause %${verb} does not take ${typeOf(value)}`);
  return verb === 'X' ? text.replace(/[a-f]/g, upper) : text;
}

function format(template: string, args: List): string {
  let next = 0;
  return template.replace(/%(?:\.(\d\d?))?(.?)/gs, (_all, precision: string | undefined, verb: string) => {
    if (verb === '%') return verb;
    if (!/[sdfebxXo]/.test(verb))
      throw new CelError(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
    const value = args[next++];
    if (value === undefined) throw new CelError(`index ${next - 1} out of range`);
    return clause(verb, Number(precision ?? 6), value);
  });
}

const upper = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) - 32);
const lower = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) + 32);

export const STRING_FUNCTIONS: Functions = {
  'string.matches(string): bool': matches,
  'matches(string, string): bool': matches,
  'string.find(string): string': (text: string, pattern: string) => findAll(text, pattern, 1n)[0] ?? '',
  'string.findAll(string): list<string>': findAll,
  'string.findAll(string, int): list<string>': findAll,
  'string.charAt(int): string': (text: string, index: bigint) => [...text.slice(offsetOf(text, index))][0] ?? '',
  'string.indexOf(string): int': (text: string, part: string) => indexAt(text, text.indexOf(part)),
  'string.indexOf(string, int): int': (text: string, part: string, from: bigint) =>
    indexAt(text, text.indexOf(part, offsetOf(text, from))),
  'string.lastIndexOf(string): int': (text: string, part: string) => indexAt(text, text.lastIndexOf(part)),
  'string.lastIndexOf(string, int): int': (text: string, part: string, from: bigint) =>
    indexAt(text, text.lastIndexOf(part, offsetOf(text, from))),
  'string.lowerAscii(): string': (text: string) => text.replace(/[A-Z]/g, lower),
  'string.upperAscii(): string': (text: string) => text.replace(/[a-z]/g, upper),
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.split(string): list<string>': split,
  'string.split(string, int): list<string>': split,
  'string.substring(int): string': substring,
  'string.substring(int, int): string': substring,
  'string.trim(): string': trimSpace,
  'string.format(list): string': format,
  'list<string>.join(): string': join,
  'list<string>.join(string): string': join,
  'jsonpatch_escapeKey(string): string': (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
  'strings_quote(string): string': quoted,
};
