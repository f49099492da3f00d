import type { Judge } from './judge.ts';

export interface Progress {
  readonly done: number;
  readonly total: number;
  readonly unit: 'step' | 'goal';
}

/** How far a student got. Each goal of a ladder counts, and the best moment stands even if they break something later. */
export function progressOf({ lesson: { steps }, results }: Pick<Judge, 'lesson' | 'results'>): Progress {
  let done = 0;
  let total = 0;
  for (const [index, { goal }] of steps.entries()) {
    const size = goal?.isLadder ? goal.requires.length : 1;
    const { doneAt, mostGoalsMet = 0 } = results[index] ?? {};
    total += size;
    done += doneAt === undefined ? mostGoalsMet : size;
  }
  return { done, total, unit: steps.some(({ goal }) => goal?.isLadder) ? 'goal' : 'step' };
}
