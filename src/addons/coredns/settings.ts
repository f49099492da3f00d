// The flags of CoreDNS, and the parts of a Corefile that have no effect here.
import { reportIgnored, type Settings } from '../../client/command-line/settings.ts';
import type { Env } from '../../sim/env.ts';
import type { Directive, ServerBlock } from './corefile.ts';

export const SETTINGS: Settings = {
  component: 'coredns',
  flags: 'conf',
  log: (env, level, text) => env.print(`[${level === 'warn' ? 'WARNING' : 'FATAL'}] ${text}\n`),
};

/** The lines in a plugin's block that have an effect. The other plugins have none at all. */
const SIMULATED: Readonly<Record<string, RegExp>> = {
  autopath: /^$/,
  bind: /^$/,
  cache: /^(success|denial|disable) /,
  errors: /^$/,
  // No upstream is ever asked 1,000 questions at once.
  forward: /^(except |policy |force_tcp$|max_fails |max_concurrent 1000$)/,
  health: /^lameduck /,
  hosts: /^(\d+(\.\d+){3} |fallthrough$)/,
  kubernetes: /^(fallthrough|ttl |pods (insecure|disabled)$)/,
  loadbalance: /^$/,
  log: /^class /,
  loop: /^$/,
  prometheus: /^$/,
  ready: /^$/,
  reload: /^$/,
  rewrite: /^(name|type|ttl|answer) /,
  template: /^(match|answer|authority|additional|rcode|fallthrough)\b/,
};

export function reportIgnoredParts(env: Env, blocks: readonly ServerBlock[]): void {
  for (const part of new Set(blocks.flatMap(({ directives }) => directives.flatMap(ignoredParts))))
    reportIgnored(env, SETTINGS, `${part} in the Corefile`);
}

function ignoredParts({ name, args, block }: Directive): readonly string[] {
  const simulated = SIMULATED[name];
  if (simulated === undefined) return [`the plugin ${name}`];
  const rule = args.filter((word) => word !== 'stop' && word !== 'continue');
  const lines = [...(name === 'rewrite' && rule.length > 0 ? [rule] : []), ...block].map((words) => words.join(' '));
  return lines.filter((line) => !simulated.test(line)).map((line) => `"${line}" of the plugin ${name}`);
}
