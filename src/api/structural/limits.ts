import { Budget, checkDepth, MEBIBYTE } from '../../lib/limits.ts';

/** An answer names at most so many errors or unknown fields. */
export const MAX_REPORTED = 1_000;
const MAX_PATH_CHARACTERS = 32 * MEBIBYTE;

/**
 * Each patch could make a value without a schema deeper. And a message repeats the whole path of its field, so one long name above many
 * fields could fill the memory. Throws LimitError.
 */
export function checkPaths(root: unknown): void {
  const budget = new Budget(MAX_PATH_CHARACTERS, 'characters in the paths of all fields');
  const walk = (value: unknown, length: number, depth: number): void => {
    budget.spend(length);
    if (typeof value !== 'object' || value === null) return;
    checkDepth(depth);
    if (Array.isArray(value)) for (const item of value) walk(item, length + 3, depth + 1);
    else for (const [name, member] of Object.entries(value)) walk(member, length + name.length + 1, depth + 1);
  };
  walk(root, 0, 1);
}
