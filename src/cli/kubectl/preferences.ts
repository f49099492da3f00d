// The user's preferences: default values of flags, and aliases. Models kubectl/pkg/kuberc.
import { emitYaml, parseYaml } from '../../lib/yaml/index.ts';
import { PlainError } from './errors.ts';
import type { ParsedFlags } from './flags.ts';
import type { KubectlIo } from './io.ts';

export type Option = Readonly<{ name: string; default: string }>;

export type Defaults = Readonly<{ command: string; options?: readonly Option[] }>;

export type Alias = Readonly<{
  name: string;
  command: string;
  prependArgs?: readonly string[];
  appendArgs?: readonly string[];
  options?: readonly Option[];
}>;

export type Preferences = Readonly<{
  kind: 'Preference';
  apiVersion: string;
  defaults: readonly Defaults[];
  aliases: readonly Alias[];
}>;

export const NO_PREFERENCES: Preferences = {
  kind: 'Preference',
  apiVersion: 'kubectl.config.k8s.io/v1beta1',
  defaults: [],
  aliases: [],
};

export function readPreferences(io: KubectlIo, path: string): Preferences | undefined {
  const text = io.files.read(path);
  if (text === undefined) return undefined;
  const given = parseYaml(text) as Partial<Preferences>;
  // In the order of upstream's structs, for JSON.
  const defaults = (given.defaults ?? []).map(({ command, options }) => ({ command, ...optionsOf(options) }));
  const aliases = (given.aliases ?? []).map(({ name, command, prependArgs, appendArgs, options }) => ({
    name,
    command,
    ...(prependArgs === undefined ? {} : { prependArgs }),
    ...(appendArgs === undefined ? {} : { appendArgs }),
    ...optionsOf(options),
  }));
  return { ...NO_PREFERENCES, defaults, aliases };
}

function optionsOf(options: readonly Option[] | undefined): { readonly options?: readonly Option[] } {
  return options === undefined
    ? {}
    : { options: options.map((option) => ({ name: option.name, default: option.default })) };
}

export function writePreferences(io: KubectlIo, path: string, { defaults, aliases, ...rest }: Preferences): void {
  io.files.makeDirectory?.(path.slice(0, path.lastIndexOf('/')));
  const orNull = <T>(list: readonly T[]): readonly T[] | null => (list.length === 0 ? null : list);
  io.files.write(path, emitYaml({ ...rest, defaults: orNull(defaults), aliases: orNull(aliases) }));
}

/** The preferences of a command line: of `--kuberc`, or of the user's own file. */
export function preferencesFor(io: KubectlIo, argv: readonly string[]): Preferences {
  const at = argv.findIndex((word) => /^--kuberc(=|$)/.test(word));
  const given = at < 0 ? undefined : (/=(.*)/.exec(argv[at] ?? '')?.[1] ?? argv[at + 1]);
  const path = given ?? io.preferencesPath;
  const found = path === undefined ? undefined : readPreferences(io, path);
  if (found === undefined && given !== undefined)
    throw new PlainError(
      `error occurred while applying preferences kuberc error kuberc: open ${given}: no such file or directory`,
    );
  return found ?? NO_PREFERENCES;
}

/** Replaces an alias by its command. */
export function withoutAlias(argv: readonly string[], { aliases }: Preferences): readonly string[] {
  const at = argv.findIndex((word) => !word.startsWith('-'));
  const alias = aliases.find(({ name }) => name === argv[at]);
  if (alias === undefined) return argv;
  const { command, prependArgs = [], appendArgs = [] } = alias;
  return [...argv.slice(0, at), ...command.split(' '), ...prependArgs, ...argv.slice(at + 1), ...appendArgs];
}

/** The preferred values of flags that the user did not give, as arguments. */
export function preferredFlags(
  { defaults, aliases }: Preferences,
  { argv, path }: { readonly argv: readonly string[]; readonly path: string },
  flags: ParsedFlags,
): readonly string[] {
  const words = argv.filter((word) => !word.startsWith('-'));
  const options = [
    ...defaults.filter(({ command }) => path === `kubectl ${command}`),
    ...aliases.filter(({ name }) => name === words[0]),
  ].flatMap((each) => each.options ?? []);
  return options
    .filter(({ name }) => flags.has(name) && !flags.changed(name))
    .map((option) => `--${option.name}=${option.default}`);
}
