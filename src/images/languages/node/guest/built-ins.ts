// Replaces the built-in functions for which QuickJS silently gives another value than V8.
import { engine } from './host.ts';
import { defineLacking } from './missing.ts';
import { defineHidden } from './values.ts';

type Compare = (a: unknown, b: unknown) => number;

/** V8 sorts longer arrays by merging. */
const MAX_INSERTION_SORT = 63;
const LEGACY_MATCHES = '$1 $2 $3 $4 $5 $6 $7 $8 $9 $& $_ input lastMatch lastParen leftContext rightContext';

/** Each method calls an export of locale/methods.ts, which loads at its first use. */
const LOCALE_METHODS: readonly (readonly [owner: object, method: string, exported: string])[] = [
  [Array.prototype, 'toLocaleString', 'listText'],
  [Object.getPrototypeOf(Uint8Array.prototype), 'toLocaleString', 'listText'],
  [BigInt.prototype, 'toLocaleString', 'numberText'],
  [Number.prototype, 'toLocaleString', 'numberText'],
  [Date.prototype, 'toLocaleString', 'dateAndTimeText'],
  [Date.prototype, 'toLocaleDateString', 'dateText'],
  [Date.prototype, 'toLocaleTimeString', 'timeText'],
  [String.prototype, 'localeCompare', 'compareTexts'],
  [String.prototype, 'toLocaleLowerCase', 'lowerCase'],
  [String.prototype, 'toLocaleUpperCase', 'upperCase'],
];

export function installBuiltIns(): void {
  for (const [owner, method, exported] of LOCALE_METHODS) {
    let run: unknown;
    defineHidden(owner, method, function (this: unknown, a: unknown, b: unknown, c: unknown): unknown {
      run ??= engine.require('locale/methods')[exported];
      return typeof run === 'function' && run(this, a, b, c);
    });
  }
  for (const method of ['toString', 'toTimeString'] as const) {
    const native = Date.prototype[method];
    defineHidden(Date.prototype, method, function (this: Date) {
      return native.call(this).replace('+0000', '+0000 (Coordinated Universal Time)');
    });
  }
  for (const method of ['sort', 'toSorted'] as const) {
    const native = Array.prototype[method];
    defineHidden(Array.prototype, method, function (this: unknown[], compare?: Compare) {
      const isShort = Array.isArray(this) && this.length <= MAX_INSERTION_SORT && !this.includes(undefined);
      if (!isShort || typeof compare !== 'function') return native.call(this, compare);
      return Object.assign(method === 'sort' ? this : [], sortedByInsertion([...this], compare));
    });
  }
  for (const name of LEGACY_MATCHES.split(' ')) defineLacking(RegExp, name, `JavaScript has no RegExp.${name}`);
}

/** The order of the comparisons decides the result of a careless function, such as `(a, b) => a > b` or one that never returns 0. */
function sortedByInsertion(items: unknown[], compare: Compare): unknown[] {
  const fallsAt = (at: number): boolean => compare(items[at], items[at - 1]) < 0;
  const falls = items.length > 1 && fallsAt(1);
  let run = 2;
  while (run < items.length && fallsAt(run) === falls) run++;
  const sorted = falls ? items.slice(0, run).reverse() : items.slice(0, run);
  for (const item of items.slice(run)) {
    let low = 0;
    for (let high = sorted.length; low < high;) {
      const middle = (low + high) >> 1;
      if (compare(item, sorted[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    sorted.splice(low, 0, item);
  }
  return sorted;
}
