import type { Task } from '../task.ts';

const say = (task: Task, text: string): Promise<void> =>
  task.printError(`${task.argv[0]}: Kubarium does not simulate ${text}\n`);

/** Ends a command whose result would be wrong without this feature. Returns the exit code. */
export async function refuse(task: Task, feature: string): Promise<number> {
  await say(task, feature);
  return 2;
}

/** For a command whose result is still useful without this feature. */
export const warnOfMissing = (task: Task, feature: string): Promise<void> => say(task, `${feature}. It has no effect.`);

/** For a command with a loose grammar, which runs with any option. */
export async function warnOfOtherOptions(task: Task, simulated: RegExp): Promise<void> {
  for (const word of task.argv.slice(1))
    if (/^[-+]./.test(word) && !simulated.test(word)) await warnOfMissing(task, `the option ${word}`);
}
