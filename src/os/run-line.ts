import { limited } from '../lib/limits.ts';
import { callbackSink, textSource } from '../unix/pipe.ts';
import { Shell } from '../unix/shell/interpreter.ts';
import { runTask, Task } from '../unix/task.ts';

/** Runs a line of shell script for a command. */
export async function runLine(parent: Task, line: string): Promise<{ readonly code: number; readonly output: string }> {
  let output = '';
  const task = new Task(parent.context, {
    argv: ['sh', '-c', line],
    vars: parent.vars,
    cwd: parent.cwd,
    stdin: textSource(''),
    stdout: callbackSink((text) => void (output = limited(output + text))),
    stderr: parent.stderr,
    tty: false,
    parent,
  });
  const code = await parent.wait(runTask(task, () => new Shell(task, 'sh', []).runScript(line)));
  return { code, output };
}
