// The order of lines in `sort`.
import { compareStrings } from '../../lib/order.ts';
import type { Options } from './options.ts';

type Order = (a: string, b: string) => number;

const UNITS = 'KMGTP';
const numberOf = (text: string): number => Number(/^\s*-?(?:\d+\.?\d*|\.\d+)/.exec(text)?.[0] ?? 0);
const unitOf = (text: string): number => UNITS.indexOf(/^\s*[\d.]+([a-z])/i.exec(text)?.[1]?.toUpperCase() ?? '-');
const padded = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

function orderOf(letters: string): Order {
  if (letters.includes('h')) return (a, b) => unitOf(a) - unitOf(b) || numberOf(a) - numberOf(b);
  if (letters.includes('n')) return (a, b) => numberOf(a) - numberOf(b);
  if (letters.includes('V')) return (a, b) => compareStrings(padded(a), padded(b));
  return letters.includes('f') ? (a, b) => compareStrings(a.toUpperCase(), b.toUpperCase()) : compareStrings;
}

/** Compares the keys of two lines. Undefined: a key has another form than `2`, `2,3` or `2,2nr`. */
export function keyOrder({ flags, values, repeated }: Options): Order | undefined {
  const separator = values.get('t');
  const orders: Order[] = [];
  for (const key of repeated.get('k') ?? ['1']) {
    const [, first, before = '', last, after = ''] = /^([1-9]\d*)([bfhnrV]*)(?:,(\d+)([bfhnrV]*))?$/.exec(key) ?? [];
    if (first === undefined) return undefined;
    const letters = before + after || [...flags].join('');
    const [order, sign] = [orderOf(letters), letters.includes('r') ? -1 : 1];
    const keyOf = (line: string): string => {
      // Without a separator, a field starts with the blanks before it.
      const fields = key === '1' ? [line] : line.split(separator ?? /(?<=\S)(?=\s)/);
      const text = fields.slice(Number(first) - 1, Number(last ?? Infinity)).join(separator ?? '');
      return letters.includes('b') ? text.trimStart() : text;
    };
    orders.push((a, b) => sign * order(keyOf(a), keyOf(b)));
  }
  return (a, b) => orders.reduce((result, order) => result || order(a, b), 0);
}
