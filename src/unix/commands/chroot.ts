import { createHttpClient } from '../../sim/net/http-client.ts';
import { RpcFailure, type HttpClient } from '../../sim/net/http.ts';
import type { Editor } from '../editor.ts';
import { MACHINE_SHELL, quoted, runOnMachine } from '../machine-shell.ts';
import type { Command, Task } from '../task.ts';

/**
 * `chroot DIRECTORY [COMMAND …]`. The root directory of a machine has programs of its own, and they run there. Other directories have no
 * programs.
 */
export const chroot: Command = async (task) => {
  const [directory, ...command] = task.argv.slice(1);
  if (directory === undefined) {
    await task.printError('Usage: chroot NEWROOT [PROG ARGS]\n');
    return 1;
  }
  const path = task.path(directory);
  const program = command[0] ?? '/bin/sh';
  if (task.fs.kind(path) === undefined) {
    await task.printError(`chroot: can't change root directory to '${directory}': No such file or directory\n`);
    return 1;
  }
  if (task.fs.user.uid !== 0) {
    await task.printError(`chroot: can't change root directory to '${directory}': Operation not permitted\n`);
    return 1;
  }
  const isMachine = task.fs.mounts.some(
    ({ containerPath, hostPath }) => containerPath === path && /^\/?$/.test(hostPath),
  );
  if (!isMachine) {
    await task.printError(`chroot: can't execute '${program}': No such file or directory\n`);
    return 127;
  }
  const client = createHttpClient(task.env, MACHINE_SHELL, { protocol: 'kubelet' });
  try {
    const isShell = command.length <= 1 && /^(\/(usr\/)?bin\/)?(ba)?sh$/.test(program);
    if (isShell && task.isInteractive) return await interactive(task, client);
    const line = [program, ...command.slice(1)].map(quoted).join(' ');
    return (await runOnMachine(task, client, line, { cwd: '/', tty: true, edit: noEditor(task) })).code;
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    await task.printError(`chroot: can't execute '${program}': Input/output error\n`);
    return 126;
  } finally {
    client.close();
  }
};

async function interactive(task: Task, client: HttpClient): Promise<number> {
  let [code, cwd] = [0, '/'];
  for (;;) {
    await task.print(`${cwd} # `);
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*exit\b/.test(line)) return code;
    if (line.trim() === '') continue;
    ({ code, cwd } = await runOnMachine(task, client, line.trim(), { cwd, tty: true, edit: noEditor(task) }));
  }
}

const noEditor =
  (task: Task): Editor =>
  async () => {
    await task.printError('This terminal has no editor. Use sed -i, or ssh to the machine and vi there.\n');
    return {};
  };
