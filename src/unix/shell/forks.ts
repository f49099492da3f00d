import { LimitError } from '../../lib/limits.ts';
import type { Task } from '../task.ts';

/** Processes of one container, terminal or ssh command. */
export const MAX_PROCESSES = 1_000;
/** The work of starting a process, in the steps of `Task.pace`. */
export const FORK_STEPS = 200;

/** Call it before a shell starts a process. At the limit, all processes of the same command end, so a fork bomb cannot go on. */
export function checkFork(task: Task): void {
  task.checkAlive();
  const { tasks } = task.context;
  if (tasks.size < MAX_PROCESSES) return;
  for (const other of [...tasks.values()])
    if (other.ancestor === task.ancestor && other !== task.ancestor) other.kill('KILL');
  throw new LimitError(`${MAX_PROCESSES} processes`);
}
