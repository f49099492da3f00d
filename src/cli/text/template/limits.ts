import { type Budget, checkLength, deeper } from '../../../lib/limits.ts';

/** For all templates of one set together. A step is a command, an iteration, an element or 64 characters. */
export const MAX_STEPS = 5_000_000;
/** Templates that call each other. Go allows far more, but a worker's stack is small. */
export const MAX_CALL_DEPTH = 100;
/** Open blocks and pipelines in all of these templates together. */
export const MAX_NESTING = 400;
/** A pipeline needs about three times as much stack as a block. */
export const PIPELINE_LEVELS = 3;

/** Templates run synchronously, so functions can share the budget of the running one without passing it around. */
let budget: Budget | undefined;

export function withBudget<T>(next: Budget, action: () => T): T {
  const previous = budget;
  budget = next;
  try {
    return action();
  } finally {
    budget = previous;
  }
}

export function spend(steps: number): void {
  budget?.spend(steps);
}

/** Accounts for a text. Call it before building one that could be huge. */
export function spendText(length: number): void {
  checkLength(length);
  spend(length >> 6);
}

/** Descends into a value with `size` elements. A template can build a map that contains itself. */
export function nested<T>(action: () => T, size = 0): T {
  spend(4 + size);
  return deeper(action);
}

/** Replaces each match of a global pattern, at one step each. */
export function replaceEach(text: string, pattern: RegExp, replacement: (match: string) => string): string {
  return text.replace(pattern, (match) => {
    spend(1);
    return replacement(match);
  });
}
