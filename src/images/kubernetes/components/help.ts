import { knownFlags } from '../../../client/command-line/known-flags.ts';
import { admissionPluginNames, isDefaultPlugin } from '../../../api/admission-plugins.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { sortedStrings } from '../../../lib/order.ts';

/** Flags whose values people look up in the help, with their types and texts. */
const flagTexts = (defaults: string, all: string): Readonly<Record<string, readonly [type: string, text: string]>> => ({
  'authorization-mode': [
    'strings',
    'Ordered list of plug-ins to do authorization on secure port. Defaults to AlwaysAllow if --authorization-config is not used. Comma-delimited list of: AlwaysAllow,AlwaysDeny,ABAC,Webhook,RBAC,Node.',
  ],
  'disable-admission-plugins': [
    'strings',
    `admission plugins that should be disabled although they are in the default enabled plugins list (${defaults}). Comma-delimited list of admission plugins: ${all}. The order of plugins in this flag does not matter.`,
  ],
  'enable-admission-plugins': [
    'strings',
    `admission plugins that should be enabled in addition to default enabled ones (${defaults}). Comma-delimited list of admission plugins: ${all}. The order of plugins in this flag does not matter.`,
  ],
});

/** The flags of a component. */
export function componentHelp(name: string, release: KubernetesRelease): string {
  const flags = knownFlags(name, release) ?? ['help', 'version'];
  const plugins = admissionPluginNames(release);
  const texts = flagTexts(plugins.filter(isDefaultPlugin).join(', '), sortedStrings(plugins).join(', '));
  const rows = flags.map((flag): readonly [string, string] => {
    const [type, text] = texts[flag] ?? ['', flag === 'help' ? `help for ${name}` : ''];
    return [`${flag === 'help' ? '  -h, ' : '      '}--${flag}${type === '' ? '' : ` ${type}`}`, text];
  });
  const width = Math.max(...rows.map(([flag]) => flag.length)) + 3;
  const lines = rows.map(([flag, text]) => `${flag.padEnd(width)}${text}`.trimEnd());
  return `Usage:\n  ${name} [flags]\n\nFlags:\n\n${lines.join('\n')}\n`;
}
