import { compareStrings } from '../../lib/order.ts';
import type { FlagSpec } from '../kubectl/flags.ts';
import type { Command } from './command.ts';

export function usageLine({ usage, subcommands }: Command, path: string): string {
  return [path, usage, subcommands === undefined ? '[flags]' : '[command]'].filter(Boolean).join(' ');
}

export const isSimulated = (command: Command): boolean =>
  command.run !== undefined || command.subcommands !== undefined;

/** Follows the layout of cobra's help. */
export function commandHelp(command: Command, path: string, globalFlags: readonly FlagSpec[]): string {
  const { name, short, aliases, subcommands = [], flags = [] } = command;
  const sections = {
    Usage: [usageLine(command, path)],
    Aliases: aliases === undefined ? [] : [[name, ...aliases].join(', ')],
    'Available Commands': subcommands.map((each) => `${each.name.padEnd(11)} ${summary(each)}`).sort(compareStrings),
    Flags: flagLines(flags),
    'Global Flags': flagLines(globalFlags),
  };
  const parts = Object.entries(sections)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => `${title}:\n  ${lines.join('\n  ')}`);
  if (subcommands.length > 0) parts.push(`Use "${path} [command] --help" for more information about a command.`);
  return `${short}\n\n${parts.join('\n\n')}\n`;
}

const summary = (command: Command): string => command.short + (isSimulated(command) ? '' : ' (not simulated)');

function flagLines(flags: readonly FlagSpec[]): string[] {
  const listed = flags.filter((flag) => flag.deprecated === undefined).sort((a, b) => compareStrings(a.name, b.name));
  const width = Math.max(...listed.map((flag) => syntaxOf(flag).length));
  return listed.map((flag) => {
    const fallback = flag.fallback === undefined ? '' : ` (default ${flag.fallback})`;
    return `${syntaxOf(flag).padEnd(width)}   ${flag.usage ?? ''}${fallback}`;
  });
}

function syntaxOf({ name, short, type, bare }: FlagSpec): string {
  const names = `${short === undefined ? '   ' : `-${short},`} --${name}`;
  if (type === 'bool') return names;
  if (bare !== undefined) return `${names}[=${type}]`;
  return `${names} ${['array', 'slice', 'pairs'].includes(type) ? 'strings' : type}`;
}
