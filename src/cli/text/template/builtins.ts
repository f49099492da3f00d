import { byteLength, sliceBytes, textToBytes } from '../../../lib/byte-text.ts';
import { joined } from '../../../lib/limits.ts';
import { compareStrings } from '../../../lib/order.ts';
import { show, sprint, sprintf } from './format.ts';
import { replaceEach } from './limits.ts';
import { hex, isPrintable } from './quote.ts';
import type { Functions, MaybeValue, TemplateFunction, Value } from './value.ts';
import { fail, fn, Int, integerOf, isNil, isTruthy, kindOf, sizeOf, Struct } from './value.ts';
import { typed, typeOf, variadic, zeroElement } from './value.ts';

const HTML_ESCAPES: Readonly<Record<string, string>> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '\0': '\ufffd' };

/** The engine stops at the argument that decides `and` or `or`, so a call means that the last one does. */
const lastArgument = variadic(['maybe'], 'maybe', (first, rest) => (rest.length > 0 ? rest.at(-1) : first));

export const BUILTINS: Functions = {
  and: lastArgument,
  or: lastArgument,
  not: fn(['any'], (value) => !isTruthy(value)),
  eq: variadic(['any'], 'any', (a, others) =>
    others.length > 0 ? others.some((b) => isEqual(a, b)) : fail('missing argument for comparison'),
  ),
  ne: fn(['any', 'any'], (a, b) => !isEqual(a, b)),
  lt: fn(['any', 'any'], isLess),
  le: fn(['any', 'any'], (a, b) => isLess(a, b) || isEqual(a, b)),
  gt: fn(['any', 'any'], (a, b) => !isLess(a, b) && !isEqual(a, b)),
  ge: fn(['any', 'any'], (a, b) => !isLess(a, b)),
  len: fn(['maybe'], (value) => {
    if (value === undefined) fail('reflect: call of reflect.Value.Type on zero Value');
    return new Int(lengthOf(value) ?? fail(value === null ? 'len of nil pointer' : `len of type ${typeOf(value)}`));
  }),
  index: variadic(['any'], 'any', (value, keys) => keys.reduce(elementAt, value ?? fail('index of untyped nil'))),
  slice: variadic(['any'], 'any', slice),
  call: variadic(['any'], 'any', (value) =>
    fail(value === null ? 'call of nil' : `non-function of type ${typeOf(value)}`),
  ),
  print: variadic([], 'any', sprint),
  printf: variadic(['string'], 'any', sprintf),
  println: variadic(
    [],
    'any',
    (values) =>
      `${joined(
        values.map((value) => show(value)),
        ' ',
      )}\n`,
  ),
  html: escaper(/[<>&"'\0]/g, (char) => HTML_ESCAPES[char] ?? `&#${char.charCodeAt(0)};`),
  js: escaper(/[^ -\x7f]|[\\'"<>&=]/gu, (char) => {
    if ('\\\'"'.includes(char)) return `\\${char}`;
    return char > '~' && isPrintable(char) ? char : `\\u${hex(char.codePointAt(0) ?? 0, 4).toUpperCase()}`;
  }),
  urlquery: escaper(/[^\w.~-]/gu, (char) => (char === ' ' ? '+' : percentEncode(char))),
};

export function percentEncode(text: string): string {
  return Array.from(textToBytes(text), (byte) => `%${hex(byte, 2).toUpperCase()}`).join('');
}

function escaper(pattern: RegExp, escape: (char: string) => string): TemplateFunction {
  return variadic([], 'any', (values) =>
    replaceEach(sprint(values.map((value) => value ?? '<no value>')), pattern, escape),
  );
}

const lengthOf = (value: MaybeValue): number | undefined =>
  typeof value === 'string' ? byteLength(value) : sizeOf(value);

function incompatible(a: Value, b: Value): never {
  fail(`incompatible types for comparison: ${typeOf(a)} and ${typeOf(b)}`);
}

function isEqual(a: Value, b: Value): boolean {
  if (a === null || b === null) return isNil(a) && isNil(b);
  const x = integerOf(a) ?? a;
  const y = integerOf(b) ?? b;
  if (typeof x !== typeof y) incompatible(a, b);
  if (typeof x !== 'object' || kindOf(a) === 'ptr') return x === y;
  if (kindOf(a) !== kindOf(b)) fail(sprintf('non-comparable types %s: %v, %s: %v', [a, typeOf(a), typeOf(b), b]));
  if (a instanceof Struct) return show(a) === show(b);
  if (isNil(a) || isNil(b)) return isNil(a) && isNil(b);
  return fail(sprintf('non-comparable type %s: %v', [b, typeOf(b)]));
}

function isLess(a: Value, b: Value): boolean {
  const x = integerOf(a) ?? a;
  const y = integerOf(b) ?? b;
  if (typeof x === 'object' || typeof y === 'object') fail('invalid type for comparison');
  if (typeof x !== typeof y) incompatible(a, b);
  if (typeof x === 'boolean') fail('invalid type for comparison');
  return typeof x === 'string' ? compareStrings(x, String(y)) < 0 : x < (y as typeof x);
}

function position(key: Value, length: number): number {
  const index = integerOf(key) ?? fail(`cannot index slice/array with ${key === null ? 'nil' : `type ${typeOf(key)}`}`);
  return index < 0 || index > length ? fail(`index out of range: ${index}`) : Number(index);
}

function elementAt(value: Value, key: Value): Value {
  if (value === null) fail('index of nil pointer');
  if (value instanceof Map) {
    if (typeof key === 'string') return value.get(key) ?? zeroElement(value);
    fail(key === null ? 'value is nil; should be of type string' : `value has type ${typeOf(key)}; should be string`);
  }
  const items = typeof value === 'string' ? textToBytes(value) : value;
  if (!Array.isArray(items) && !(items instanceof Uint8Array)) fail(`can't index item of type ${typeOf(value)}`);
  const item = items[position(key, items.length)];
  if (item === undefined) fail(`reflect: ${kindOf(value)} index out of range`);
  return Array.isArray(items) ? item : new Int(Number(item), 'uint8');
}

function slice(value: Value, indexes: readonly Value[]): Value {
  if (value === null) fail('slice of untyped nil');
  if (indexes.length > 3) fail(`too many slice indexes: ${indexes.length}`);
  if (typeof value !== 'string' && !Array.isArray(value)) fail(`can't slice item of type ${typeOf(value)}`);
  if (typeof value === 'string' && indexes.length === 3) fail('cannot 3-index slice a string');
  const length = lengthOf(value) ?? 0;
  const [start = 0, end = length] = indexes.map((index) => position(index, length));
  if (start > end) fail(`invalid slice index: ${start} > ${end}`);
  return typeof value === 'string' ? sliceBytes(value, start, end) : typed(value.slice(start, end), typeOf(value));
}
