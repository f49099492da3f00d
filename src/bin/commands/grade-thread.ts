// The threads of `kubarium grade`. Each of them runs this file's bundle.
import { availableParallelism } from 'node:os';
import { MAX_REPLAY_MS, type Task } from '../../course/homework/grade.ts';
import type { Graders } from '../../course/homework/gradebook.ts';
import { threadPools } from '../../library/thread-pool.ts';

const poolOf = threadPools(import.meta.url, async (task: Task) =>
  (await import('../../course/homework/replay.ts')).gradeWork(task),
);

export function threadGraders(): Graders {
  const pool = poolOf(availableParallelism());
  return { size: pool.size, grade: (task, signal) => pool.run((grade) => grade(task), signal, MAX_REPLAY_MS) };
}
