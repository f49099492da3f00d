import { parseOptions } from '../../unix/commands/options.ts';
import { checked } from '../../unix/commands/usage/checked.ts';
import { EMPTY_SOURCE } from '../../unix/pipe.ts';
import { needsMore } from '../../unix/shell/parser.ts';
import type { Command, Task } from '../../unix/task.ts';
import { pasteHint } from '../text/paste-hint.ts';
import type { SshClient } from './client.ts';
import { FAILED, withConnection, type Connection } from './connection.ts';

/** Commands that only start a shell. On a terminal they give the same prompt as no command. */
const ONLY_A_SHELL = /^(?:|(?:sudo )?(?:\/bin\/)?(?:ba)?sh|sudo -[is])$/;

/** `ssh MACHINE [COMMAND …]`. Without a command, the machine's shell reads the input: at a prompt, or as a script. */
export const ssh = (client: SshClient): Command =>
  checked('ssh', async (task) => {
    // Options may stand on both sides of the destination.
    const before = parseOptions(task.argv.slice(1), 'nqtT', '', true);
    const [destination, ...rest] = before.operands;
    const after = parseOptions(rest, 'nqtT', '', true);
    const flags = new Set([...before.flags, ...after.flags]);
    if (destination === undefined) {
      await task.printError('usage: ssh machine [command [argument ...]]\n');
      return FAILED;
    }
    const command = after.operands.join(' ');
    const stdin = flags.has('n') ? EMPTY_SOURCE : task.stdin;
    const tty = flags.has('t') || (command === '' && !flags.has('T'));
    if (tty && stdin.isTerminal !== true && !flags.has('q') && !task.argv.includes('-tt'))
      await task.printError('Pseudo-terminal will not be allocated because stdin is not a terminal.\n');
    return withConnection(client, task, destination, async (connection) => {
      if (stdin.isTerminal === true && ONLY_A_SHELL.test(command)) return interactive(client, task, connection);
      return (await connection.run(command || 'bash', { stdin, tty })).code;
    });
  });

async function interactive(client: SshClient, task: Task, { machine, run }: Connection): Promise<number> {
  let { code, cwd } = await run('true', {});
  let profile = '';
  let script = '';
  while (code !== FAILED) {
    await client.prompt(task, script === '' ? `${machine}:${cwd.replace(/^\/root(?=\/|$)/, '~')}# ` : '> ');
    const line = await task.wait(task.stdin.readLine());
    if (line === undefined || /^\s*(exit|logout)\s*$/.test(script + line)) break;
    script += line;
    if (needsMore(script.replace(/\n$/, ''))) continue;
    const command = script.trim();
    script = '';
    if (command === '') continue;
    ({ code, cwd, profile = profile } = await run(command, { cwd, profile, tty: true }));
    const hint = code === FAILED ? '' : pasteHint(command, code);
    if (hint !== '') await task.printError(hint);
  }
  if (code !== FAILED) await task.print(`Connection to ${machine} closed.\n`);
  return code;
}
