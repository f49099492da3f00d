import { checkLength } from '../../../lib/limits.ts';
import type { Match, Regexp } from '../../../lib/regexp.ts';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { md5 } from '@noble/hashes/legacy.js';
import { anchored, type Labels } from './labels.ts';

/** A step of `relabel_configs`. */
export interface RelabelRule {
  readonly sourceLabels: readonly string[];
  readonly separator: string;
  readonly pattern: Regexp;
  readonly modulus: number;
  readonly targetLabel: string;
  readonly replacement: string;
  readonly action: string;
}

export function relabelRule(config: Readonly<Record<string, unknown>>): RelabelRule {
  const text = (name: string, fallback: string): string => String(config[name] ?? fallback);
  return {
    sourceLabels: ((config['source_labels'] ?? []) as readonly unknown[]).map(String),
    separator: text('separator', ';'),
    pattern: anchored(text('regex', '(.*)')),
    modulus: Math.trunc(Number(config['modulus'] ?? 0)),
    targetLabel: text('target_label', ''),
    replacement: text('replacement', '$1'),
    action: text('action', 'replace').toLowerCase(),
  };
}

/** Returns undefined if a rule drops the target or the series. Models model/relabel. */
export function relabel(labels: Labels, rules: readonly RelabelRule[]): Labels | undefined {
  let now: Labels = labels;
  for (const rule of rules) {
    const next = apply(now, rule);
    if (next === undefined) return undefined;
    now = next;
  }
  return Object.fromEntries(Object.entries(now).filter(([, value]) => value !== ''));
}

function apply(labels: Labels, rule: RelabelRule): Labels | undefined {
  const { pattern, targetLabel, replacement } = rule;
  const source = rule.sourceLabels.map((name) => labels[name] ?? '').join(rule.separator);
  const set = (value: string): Labels => ({ ...labels, [targetLabel]: value });
  switch (rule.action) {
    case 'keep':
      return pattern.test(source) ? labels : undefined;
    case 'drop':
      return pattern.test(source) ? undefined : labels;
    case 'keepequal':
      return source === (labels[targetLabel] ?? '') ? labels : undefined;
    case 'dropequal':
      return source === (labels[targetLabel] ?? '') ? undefined : labels;
    case 'lowercase':
      return set(source.toLowerCase());
    case 'uppercase':
      return set(source.toUpperCase());
    case 'hashmod':
      // The last eight bytes of the digest.
      return set(String(BigInt(`0x${bytesToHex(md5(utf8ToBytes(source)).subarray(8))}`) % BigInt(rule.modulus || 1)));
    case 'labeldrop':
      return Object.fromEntries(Object.entries(labels).filter(([name]) => !pattern.test(name)));
    case 'labelkeep':
      return Object.fromEntries(Object.entries(labels).filter(([name]) => pattern.test(name)));
    case 'labelmap':
      return Object.entries(labels).reduce<Labels>((all, [name, value]) => {
        const match = pattern.exec(name);
        return match === null ? all : { ...all, [expand(replacement, match)]: value };
      }, labels);
    default: {
      const match = pattern.exec(source);
      if (match === null) return labels;
      return { ...labels, [expand(targetLabel, match)]: expand(replacement, match) };
    }
  }
}

/** Puts the groups of a match into `$1` and `${name}`. */
export function expand(template: string, match: Match): string {
  checkLength(match[0].length * template.split('$').length);
  return template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (whole, braced?: string, bare?: string) => {
    const name = braced ?? bare;
    if (name === undefined) return whole.slice(1);
    return (/^\d+$/.test(name) ? match[Number(name)] : match.groups[name]) ?? '';
  });
}
