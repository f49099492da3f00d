import { create } from 'zustand';
import type { Guess, Question } from './question.ts';

/** The newest question of the open lesson. A class shows it to its students. */
export interface PresentQuestion {
  readonly question?: Question | undefined;
  /** The answer of the run. */
  readonly fact?: Guess | undefined;
  /** The answers of the run to all questions so far, by their ids. */
  readonly facts: Readonly<Record<string, Guess>>;
}

export const usePresentQuestion = create<PresentQuestion>()(() => ({ facts: {} }));
