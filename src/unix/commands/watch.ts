import { formatTime } from '../../lib/time.ts';
import { SECOND } from '../../sim/env.ts';
import { FileError } from '../file-system.ts';
import { lookUp, runTask, Task, type Command } from '../task.ts';

/** Seconds, as in procps. */
const MIN_INTERVAL = 0.1;

/** `watch [-n SECONDS] COMMAND …`: runs it again and again on a cleared screen, until Ctrl-C. */
export const watch: Command = async (task) => {
  const words = [...task.argv.slice(1)];
  let interval = 2;
  while (/^-/.test(words[0] ?? '')) {
    const option = words.shift() ?? '';
    if (/^(-n|--interval)$/.test(option)) interval = Number(words.shift());
    else if (/^-n/.test(option)) interval = Number(option.slice(2));
  }
  if (words.length === 0 || !(interval > 0)) {
    await task.printError('Usage: watch [-n seconds] command\n');
    return 1;
  }
  const command = words.join(' ');
  const found = lookUp(task.context.commands, task.fs, 'sh', task.cwd);
  if ('error' in found) throw new FileError(found.error);
  const { vars, cwd, stdin, stdout, stderr } = task;
  for (;;) {
    await task.print(`\u001b[H\u001b[2JEvery ${interval.toFixed(1)}s: ${command}    ${formatTime(task.env.now())}\n\n`);
    const argv = ['sh', '-c', command];
    const child = new Task(task.context, { argv, vars, cwd, stdin, stdout, stderr, tty: false, parent: task });
    await task.wait(runTask(child, found.command));
    await task.sleep(Math.round(Math.max(interval, MIN_INTERVAL) * SECOND));
  }
};
