import { Budget } from '../../lib/limits.ts';
import { goRegexpOf, type GoRegexp } from '../../lib/regexp.ts';
import type { Schema } from './schema.ts';

const MAX_INSTRUCTIONS = 1_000_000;

/** The compiled patterns of one schema. Generated schemas repeat a few patterns many times. */
export class Patterns {
  readonly #compiled = new Map<string, GoRegexp | string>();
  readonly #budget = new Budget(MAX_INSTRUCTIONS, 'instructions in the patterns of a schema');

  /** A text is Go's error. Throws LimitError. */
  get(pattern: string): GoRegexp | string {
    let found = this.#compiled.get(pattern);
    if (found === undefined) {
      this.#budget.spend(0);
      found = goRegexpOf(pattern);
      this.#budget.spend(typeof found === 'string' ? pattern.length : found.size);
      this.#compiled.set(pattern, found);
    }
    return found;
  }
}

const bySchema = new WeakMap<Schema, Patterns>();

/** The patterns in a root schema. They stay compiled while the schema is in use. */
export function patternsOf(root: Schema): Patterns {
  const patterns = bySchema.get(root) ?? new Patterns();
  bySchema.set(root, patterns);
  return patterns;
}
