// The cost of the running evaluation. An evaluation never pauses, so one count serves a whole thread.

/** Kubernetes' limit for one expression. */
export const MAX_COST = 1_000_000;
/** Kubernetes' limit for all expressions about one object. */
export const MAX_TOTAL_COST = 10_000_000;
/** The cost of reading one character. */
export const PER_CHARACTER = 0.1;
export const OUT_OF_BUDGET =
  'validation failed due to running out of cost budget, no further validation rules will be run';

/** It ends the evaluation: `||` and `exists` do not absorb it. */
export class CostError extends Error {
  override readonly name = 'CostError';
  constructor() {
    super('operation cancelled: actual cost limit exceeded');
  }
}

let spent = 0;

/** A function that builds a large value calls this before it does the work. */
export function spend(cost: number): void {
  spent += cost;
  if (spent > MAX_COST) throw new CostError();
}

/** Counts from zero, and then goes back to the count of the evaluation around it. */
export function metered<T extends object>(action: () => T): T & { readonly cost: number } {
  const outer = spent;
  spent = 0;
  try {
    return { ...action(), cost: Math.ceil(spent) };
  } finally {
    spent = outer;
  }
}

export const matchCost = (text: number, pattern: number): number =>
  Math.ceil((text + 1) * PER_CHARACTER) * Math.ceil(pattern / 4);
