// Reads and writes YAML. The server loads this file when a request mentions YAML, because most clients use JSON.
import { parseChecked } from '../../lib/yaml-limits.ts';
import { isMap, isPair, isScalar, isSeq, LineCounter, parseDocument, stringify } from 'yaml';
import type { Node, Pair } from 'yaml';
import { withInt64 } from '../../lib/json-int64.ts';
import { sortKeys } from '../../lib/json.ts';
import { plainJson, type ParsedYaml } from './plain-json.ts';

export function parseYaml(text: string): ParsedYaml {
  const value = plainJson(text);
  if (value !== undefined) return { value, problem: undefined };
  const checked = parseChecked(text, { version: '1.1', logLevel: 'silent', uniqueKeys: false, intAsBigInt: true });
  if (checked.problem !== undefined) return { value: undefined, problem: checked.problem };
  const { document } = checked;
  const [error] = document.errors;
  if (error !== undefined) return { value: undefined, problem: error.message.split('\n')[0] ?? '' };
  try {
    return { value: withInt64(document.toJS({ maxAliasCount: -1 })), problem: undefined };
  } catch (error) {
    if (!(error instanceof Error) || !error.message.startsWith('Merge sources')) throw error;
    return { value: undefined, problem: 'yaml: map merge requires map or sequence of maps as the value' };
  }
}

/** As sigs.k8s.io/yaml prints it: sorted keys, no folded lines, unindented lists. */
export function toYaml(value: unknown): string {
  return stringify(sortKeys(value), { indentSeq: false, lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
}

/** `line 3: key "a" already set in map` for every repeated key. Models go-yaml's strict mode. */
export function repeatedYamlKeys(text: string): string[] {
  if (plainJson(text) !== undefined) return [];
  const lines = new LineCounter();
  const document = parseDocument(text, { version: '1.1', logLevel: 'silent', uniqueKeys: false, lineCounter: lines });
  const found: string[] = [];
  const visit = (node: unknown): void => {
    if (isSeq(node)) for (const item of node.items) visit(item);
    if (!isMap(node)) return;
    const seen = new Set<string>();
    for (const pair of node.items) {
      visit(pair.value);
      const key = keyOf(pair);
      if (key === undefined) continue;
      if (seen.has(key)) found.push(`line ${lineOf(pair, lines)}: key ${JSON.stringify(key)} already set in map`);
      seen.add(key);
    }
  };
  visit(document.contents);
  return found;
}

function keyOf(pair: Pair): string | undefined {
  return isPair(pair) && isScalar(pair.key) ? String(pair.key.value) : undefined;
}

/** Go reports the line of the value. */
function lineOf({ key, value }: Pair, lines: LineCounter): number {
  const node = ((value as Node | null)?.range === undefined ? key : value) as Node;
  return lines.linePos(node.range?.[0] ?? 0).line;
}
