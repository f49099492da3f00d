// Models kubectl/pkg/cmd/alpha.go and kubectl/pkg/cmd/kuberc.
import { hasFeature } from '../../../api/features.ts';
import type { Command, Context } from '../command.ts';
import { CliError } from '../errors.ts';
import type { FlagSpec } from '../flags.ts';
import { commandHelp } from '../help.ts';
import { OUTPUT_FLAGS, reporter } from '../output.ts';
import { NO_PREFERENCES, readPreferences, writePreferences } from '../preferences.ts';
import type { Alias, Option, Preferences } from '../preferences.ts';
import { goQuote } from '../../text/go-quote.ts';

const KUBERC: FlagSpec = { name: 'kuberc', type: 'string', usage: 'Path to the preferences file.' };

const RECOMMENDED: Preferences = {
  ...NO_PREFERENCES,
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

const view: Command = {
  name: 'view',
  short: 'Display the current kuberc configuration',
  usage: '',
  flags: [...OUTPUT_FLAGS.map((flag) => (flag.name === 'output' ? { ...flag, fallback: 'yaml' } : flag)), KUBERC],
  async run(context) {
    const path = pathOf(context);
    const found = readPreferences(context.io, path);
    if (found !== undefined) {
      const report = reporter(context, '', false);
      report.print(found);
      return report.flush();
    }
    context.out(
      `kuberc file not found at ${path}\nWould you like to generate a default kuberc file with recommended options? (y/N): `,
    );
    if (/^y(es)?\s*$/i.test(await context.io.stdin.readAll())) save(context, path, RECOMMENDED);
  },
};

const set: Command = {
  name: 'set',
  short: 'Set values in the kuberc configuration',
  usage: '--section (defaults|aliases) --command COMMAND',
  flags: [
    { name: 'section', type: 'string', required: true, usage: 'defaults or aliases.' },
    { name: 'command', type: 'string', required: true, usage: 'The command, such as get or set env.' },
    { name: 'command', type: 'string', feature: 'KubectlKubercBeta', usage: 'The command, such as get or set env.' },
    { name: 'policy', type: 'string', feature: 'KubectlKubercBeta', usage: 'Which credential plugins may run.' },
    { name: 'allowlist-entry', type: 'array', feature: 'KubectlKubercBeta', usage: 'An allowed credential plugin.' },
    { name: 'name', type: 'string', usage: 'Name of the alias.' },
    { name: 'option', type: 'array', usage: 'The value of a flag: flag=value.' },
    { name: 'prependarg', type: 'array', usage: 'An argument to insert before yours.' },
    { name: 'appendarg', type: 'array', usage: 'An argument to append after yours.' },
    { name: 'overwrite', type: 'bool', fallback: 'false', usage: 'Overwrite an existing entry.' },
    KUBERC,
  ],
  async run(context) {
    const { flags } = context;
    const section = flags.string('section');
    const isBeta = hasFeature(context.io.release, 'KubectlKubercBeta');
    if (isBeta && section === 'credentialplugin')
      throw new CliError('Kubarium does not simulate credential plugins or their policy');
    const sections = isBeta ? '"defaults", "aliases", or "credentialplugin"' : '"defaults" or "aliases"';
    if (section !== 'defaults' && section !== 'aliases')
      throw new CliError(`--section must be ${sections}, got: ${section}`);
    const [name, command] = [flags.string('name'), flags.string('command')];
    if (section === 'aliases' && name === '') throw new CliError('--name is required when --section=aliases');
    if (isBeta && command === '')
      throw new CliError('--command is required when --section=aliases or --section=defaults');
    const options = flags.list('option').map(optionOf);
    const path = pathOf(context);
    const before = readPreferences(context.io, path) ?? NO_PREFERENCES;
    const given = { command, ...(options.length === 0 ? {} : { options }) };
    const isOverwriting = flags.bool('overwrite');
    if (section === 'defaults') {
      if (!isOverwriting && before.defaults.some((each) => each.command === command))
        throw new CliError(`defaults for command ${goQuote(command)} already exist, use --overwrite to replace`);
      const others = before.defaults.filter((each) => each.command !== command);
      const kept = isBeta && before.defaults.find((each) => each.command === command);
      return save(context, path, { ...before, defaults: [...others, { ...kept, ...given }] });
    }
    if (!isOverwriting && before.aliases.some((each) => each.name === name))
      throw new CliError(`alias ${goQuote(name)} already exists, use --overwrite to replace`);
    const [prependArgs, appendArgs] = [flags.list('prependarg'), flags.list('appendarg')];
    const alias: Alias = {
      ...(isBeta && before.aliases.find((each) => each.name === name)),
      name,
      ...given,
      ...(prependArgs.length === 0 ? {} : { prependArgs }),
      ...(appendArgs.length === 0 ? {} : { appendArgs }),
    };
    save(context, path, { ...before, aliases: [...before.aliases.filter((each) => each.name !== name), alias] });
  },
};

function optionOf(text: string): Option {
  const equals = text.indexOf('=');
  if (equals < 0) throw new CliError(`invalid option format ${goQuote(text)}, expected flag=value`);
  return { name: text.slice(0, equals), default: text.slice(equals + 1) };
}

function pathOf({ flags, io }: Context): string {
  return flags.string('kuberc') || (io.preferencesPath ?? '');
}

function save(context: Context, path: string, preferences: Preferences): void {
  writePreferences(context.io, path, preferences);
  context.out(`Updated ${path}\n`);
}

const alphaKuberc: Command = {
  name: 'kuberc',
  short: 'Manage kuberc configuration files',
  usage: 'SUBCOMMAND',
  subcommands: [set, view],
};

export const alpha: Command = {
  name: 'alpha',
  group: 'Other Commands',
  short: 'Commands for features in alpha',
  usage: '',
  subcommands: [alphaKuberc],
  help: `These commands correspond to alpha features that are not enabled in Kubernetes clusters by default.

Available Commands:
  kuberc        Manage kuberc configuration files

Use "kubectl alpha <command> --help" for more information about a given command.
`,
  run: async (context) => context.out(commandHelp(alpha, context.path)),
};

export const kuberc: Command = { ...alphaKuberc, feature: 'KubectlKubercBeta' };

export const emptyAlpha: Command = {
  name: 'alpha',
  feature: 'KubectlKubercBeta',
  hidden: true,
  short: alpha.short,
  usage: '',
  help: 'No alpha commands are available in this version of kubectl\n',
};
