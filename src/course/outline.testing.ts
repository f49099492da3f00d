import { hashOf } from './homework/assignment.ts';
import type { Lesson } from './lesson.ts';

const PROSE = ['line', 'say', 'captions', 'question', 'given', 'label'];

/** A hash of what stored work depends on: the set-up, the goals and the answers, but none of the prose. */
export function outlineOf({ seed, machines, vary, files, drill, setup, steps }: Lesson): string {
  const tasks = steps.map(({ lets, predictions, goal }) => ({ lets, predictions, goal }));
  const outline = { seed, machines, vary, files, drill, setup, tasks };
  return hashOf(JSON.stringify(outline, (key, value: unknown) => (PROSE.includes(key) ? undefined : value)));
}
