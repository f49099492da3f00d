// Counts the work of a jq program, and the size of its values.
import type { Json } from '../../../lib/json.ts';
import { Budget, checkDepth, checkItems, checkLength } from '../../../lib/limits.ts';

export const MAX_STEPS = 5_000_000;
/** Filters that run inside each other. */
const MAX_NESTING = 500;
/** A value counts as this many characters, besides its text. */
const VALUE_SIZE = 8;

/** Programs run without a pause from one result to the next, so all share these counts. */
const budget = new Budget(MAX_STEPS, 'steps for one result');
let nesting = 0;

export const spend = (steps: number): void => budget.spend(steps);
/** Starts the count for a new result. Returns the steps of the last one. */
export const renew = (): number => budget.renew();

/** Counts each step of a filter, and checks its results. */
export class Metered<T extends { readonly value: Json }> implements IterableIterator<T, void, undefined> {
  readonly #inner: Iterator<T, void, undefined>;

  constructor(inner: Iterator<T, void, undefined>) {
    this.#inner = inner;
  }

  next(): IteratorResult<T, void> {
    budget.spend(1);
    checkDepth(nesting + 1, MAX_NESTING);
    nesting++;
    try {
      const result = this.#inner.next();
      if (result.done !== true) sizeOf(result.value.value);
      return result;
    } finally {
      nesting--;
    }
  }

  [Symbol.iterator](): this {
    return this;
  }
}

const measured = new WeakMap<object, { readonly size: number; readonly depth: number }>();

/** About the length of a value as text. Shared parts count each time, so `[., .]` doubles it. Throws LimitError. */
export function sizeOf(value: Json, level = 0): number {
  if (typeof value === 'string') checkLength(value.length);
  if (typeof value !== 'object' || value === null) return VALUE_SIZE + (typeof value === 'string' ? value.length : 0);
  const known = measured.get(value);
  checkDepth(level + (known?.depth ?? 0));
  if (known !== undefined) return known.size;
  const keys = Array.isArray(value) ? [] : Object.keys(value);
  const parts: readonly Json[] = Array.isArray(value) ? value : Object.values(value);
  checkItems(parts.length);
  budget.spend(parts.length / 32 + keys.length / 4);
  let [size, depth] = [keys.reduce((sum, key) => sum + key.length, VALUE_SIZE), 1];
  for (const part of parts) {
    size += sizeOf(part, level + 1);
    if (typeof part === 'object' && part !== null) depth = Math.max(depth, 1 + (measured.get(part)?.depth ?? 0));
  }
  checkLength(size);
  measured.set(value, { size, depth });
  return size;
}

/** Counts the work of a function that reads each character or element of a value. */
export function spendOn(value: Json): void {
  if (typeof value === 'string' || Array.isArray(value)) budget.spend(value.length / 32);
  else if (typeof value === 'object' && value !== null) budget.spend(Object.keys(value).length / 16);
}
