import type { Mistake } from './lesson.ts';

/** The checker's findings about a lesson. It passes if there is no mistake. */
export interface Report {
  readonly mistakes: readonly Mistake[];
  /** One line for each step, prediction and value. */
  readonly measured: readonly string[];
}

export interface CheckOptions {
  /** The number of seeds, from the lesson's own on. Default: 1, or 10 for an experiment. */
  readonly seeds?: number | undefined;
}

/** The functions of the worker `workers/lesson-check.ts`. */
export interface LessonChecker {
  checkLesson(text: string, options?: CheckOptions, onProgress?: (doing: string) => void): Promise<Report>;
  /** The facts of the predictions that need a proof, by name. */
  findNeeded(text: string, seed: number): Promise<Readonly<Record<string, readonly string[]>>>;
}
