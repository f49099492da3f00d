// Limits on the work and memory that users' input can cause. They count and never measure time, so a replay ends at the same place.

/** Input has passed one of Kubarium's limits. The message names the limit. */
export class LimitError extends Error {
  override readonly name = 'LimitError';
  /** `limit` follows the words "limit of": `1000 processes`. */
  constructor(limit: string) {
    super(limitText(limit));
  }
}

export const limitText = (limit: string): string => `Kubarium's limit of ${limit} is exceeded`;

export const MEBIBYTE = 1_048_576;
/** Characters of one text in memory: a variable, a file, or the input of a command that reads all of it. */
export const MAX_TEXT_LENGTH = 32 * MEBIBYTE;
/** Entries of one list in memory: words, lines or elements. */
export const MAX_ITEMS = 1_048_576;
/** Levels of brackets and other nested syntax. The stacks of all engines have room for them. */
export const MAX_DEPTH = 200;

export function checkLength(length: number): void {
  if (length > MAX_TEXT_LENGTH) throw new LimitError(`${MAX_TEXT_LENGTH / MEBIBYTE} MiB for one text`);
}

/** Returns the text if it is short enough. */
export function limited(text: string): string {
  checkLength(text.length);
  return text;
}

/** Joins texts if the result is short enough. */
export function joined(parts: readonly string[], separator: string): string {
  checkLength(parts.reduce((sum, part) => sum + part.length + separator.length, -separator.length));
  return parts.join(separator);
}

export function checkItems(count: number): void {
  if (count > MAX_ITEMS) throw new LimitError(`${MAX_ITEMS} items in one list`);
}

export function checkDepth(depth: number, max = MAX_DEPTH): void {
  if (depth > max) throw new LimitError(`${max} levels of nesting`);
}

/** A thread has one stack, so all parsers share this count. */
let depth = 0;

/** Runs one level of a synchronous recursion. */
export function deeper<T>(action: () => T): T {
  checkDepth(depth + 1);
  depth++;
  try {
    return action();
  } finally {
    depth--;
  }
}

/** Steps for work that cannot pause. */
export class Budget {
  readonly #max: number;
  readonly #unit: string;
  #spent = 0;

  /** `unit`: `steps of a template`. */
  constructor(max: number, unit: string) {
    this.#max = max;
    this.#unit = unit;
  }

  get spent(): number {
    return this.#spent;
  }

  spend(steps = 1): void {
    this.#spent += steps;
    if (this.#spent > this.#max) throw new LimitError(`${this.#max} ${this.#unit}`);
  }

  /** Starts again from zero. Returns the spent steps. */
  renew(): number {
    const spent = this.#spent;
    this.#spent = 0;
    return spent;
  }
}

/** A limit on a total that is slow to measure. It measures again after each sixteenth of the limit. */
export class Quota {
  readonly #max: number;
  readonly #measure: () => number;
  #added = 0;

  constructor(max: number, measure: () => number) {
    this.#max = max;
    this.#measure = measure;
  }

  /** Returns false if the total has no room for the amount. */
  admits(amount: number): boolean {
    this.#added += amount;
    if (this.#added < this.#max / 16) return true;
    if (this.#measure() + amount > this.#max) return false;
    this.#added = 0;
    return true;
  }
}
