import { ruleText } from '../../sim/net/iptables-text.ts';
import type { Tables } from '../../sim/env.ts';

/** A machine's rules as `iptables-save` prints them. */
export function printTables(tables: Tables): string {
  const lines: string[] = [];
  for (const [table, chains] of Object.entries(tables)) {
    lines.push(`*${table}`);
    for (const [chain, { policy }] of Object.entries(chains)) lines.push(`:${chain} ${policy ?? '-'} [0:0]`);
    for (const [chain, { rules }] of Object.entries(chains))
      for (const rule of rules) lines.push(`-A ${chain}${ruleText(rule)}`);
    lines.push('COMMIT', '');
  }
  return lines.join('\n');
}
