import { wrap, type Remote } from 'comlink';
import type { LessonChecker } from '../../course/report.ts';

/** Does one job in a worker of its own. The signal ends the worker, and the promise then never settles. */
export function inChecker<T>(job: (checker: Remote<LessonChecker>) => Promise<T>, signal: AbortSignal): Promise<T> {
  const worker = new Worker(new URL('../../../workers/lesson-check.ts', import.meta.url), {
    type: 'module',
    name: 'lesson-check',
  });
  signal.addEventListener('abort', () => worker.terminate());
  const failure = new Promise<never>((_, reject) => {
    worker.addEventListener('error', () => reject(new Error('The checker stopped, or could not be loaded.')));
  });
  return Promise.race([job(wrap<LessonChecker>(worker)), failure]).finally(() => worker.terminate());
}
