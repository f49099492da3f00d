import type { Task } from '../task.ts';

/** Ends a command whose result would be wrong without this feature. Returns the exit code. */
export async function refuse(task: Task, feature: string): Promise<number> {
  await task.printError(`${task.argv[0]}: Kubarium does not simulate ${feature}\n`);
  return 2;
}
