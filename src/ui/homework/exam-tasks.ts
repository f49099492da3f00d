// All exam tasks. Their texts are bundled with this module, so load it only on demand.
import { parseTask } from '../../course/exam/parse-task.ts';
import type { ExamTask } from '../../course/exam/task.ts';
import { lessonName } from '../../course/header.ts';
import { must } from '../../lib/assert.ts';

const FILES = import.meta.glob<string>('../../exam-tasks/*.md', { query: '?raw', import: 'default', eager: true });

/** By the task's name, like `TASKS`. */
export const TASK_TEXTS: ReadonlyMap<string, string> = new Map(
  Object.entries(FILES).map(([path, text]) => [lessonName(path), text]),
);

export const TASKS: ReadonlyMap<string, ExamTask> = new Map(
  [...TASK_TEXTS].map(([name, text]) => [name, must(parseTask(text).task, `a valid exam task in ${name}.md`)]),
);
