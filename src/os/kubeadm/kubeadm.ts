import { ApiError } from '../../client/client.ts';
import { errorText } from '../../client/request-failure.ts';
import { parseFlags } from '../../lib/flags.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { Command } from '../../unix/task.ts';
import { KubeadmError, type Call, type KubeadmCommand } from './call.ts';
import { COMMANDS, GROUPS } from './commands.ts';
import { checked } from '../../unix/commands/usage/checked.ts';

/** kubeadm on a machine of the cluster. Models cmd/kubeadm/app/cmd. */
export const kubeadm: Command = checked('kubeadm', async (task) => {
  const { words, flags } = commandLine(task.argv.slice(1));
  const command = commandOf(words);
  try {
    if (command === undefined) return await usage(task, words);
    if (!flags.bool('help', false))
      return (await command.run({ task, flags, args: words.slice(command.name.split(' ').length) })) ?? 0;
    await task.print(`${command.about}\n\nUsage:\n  kubeadm ${command.name} [flags]\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof KubeadmError || error instanceof ApiError || error instanceof RpcFailure)) throw error;
    await task.printError(`error: ${errorText(error)}\n${HINT}`);
    return 1;
  }
});

const HINT = 'To see the stack trace of this error execute with --v=5 or higher\n';
const SWITCHES = new Set(['discovery-token-unsafe-skip-ca-verification', 'force', 'help', 'print-join-command', 'yes']);

/** Separates flags with their values from other words. */
function commandLine(argv: readonly string[]): Pick<Call, 'flags'> & { readonly words: readonly string[] } {
  const words: string[] = [];
  const flags: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = at === 0 && argv[at] === 'help' ? '--help' : (argv[at] ?? '');
    if (!word.startsWith('-')) words.push(word);
    else if (word.includes('=') || SWITCHES.has(word.replace(/^-+/, ''))) flags.push(word);
    else flags.push(`${word}=${argv[++at] ?? ''}`);
  }
  return { words, flags: parseFlags(flags) };
}

function commandOf(words: readonly string[]): KubeadmCommand | undefined {
  return COMMANDS.find(({ name }) => name.split(' ').every((part, at) => words[at] === part));
}

/** Lists the commands of a group. */
async function usage(task: Call['task'], words: readonly string[]): Promise<number> {
  const known = words.findIndex((_, at) => !(words.slice(0, at + 1).join(' ') in GROUPS));
  const path = ['kubeadm', ...words.slice(0, known < 0 ? undefined : known)].join(' ');
  if (known >= 0) throw new KubeadmError(`unknown command "${words[known] ?? ''}" for "${path}"`);
  const group = words.join(' ');
  const prefix = group === '' ? '' : `${group} `;
  const all: (readonly [string, string])[] = [
    ...Object.entries(GROUPS),
    ...COMMANDS.map(({ name, about }) => [name, about] as const),
  ];
  const members = all
    .filter(([name]) => name !== '' && name.startsWith(prefix) && !name.slice(prefix.length).includes(' '))
    .map(([name, about]) => [name.slice(prefix.length), about] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const width = Math.max(11, ...members.map(([name]) => name.length));
  const lines = members.map(([name, about]) => `  ${name.padEnd(width)} ${about}`);
  await task.print(
    `${GROUPS[group] ?? ''}\n\nUsage:\n  ${path} [command]\n\nAvailable Commands:\n${lines.join('\n')}\n\nUse "${path} [command] --help" for more information about a command.\n`,
  );
  if (group !== '') throw new KubeadmError('subcommand is required');
  return 0;
}
