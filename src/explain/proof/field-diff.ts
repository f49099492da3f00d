// Shows a tested change as a diff of YAML lines.
import type { Path } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import { editsOf } from '../../lib/unified-diff.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import type { FieldChange } from '../../proof/fields/tested-change.ts';

export interface DiffLine {
  readonly sign: ' ' | '-' | '+';
  readonly text: string;
}

const PARENT_KEYS = 2;
const MAX_LINES = 8;

/** The changed lines in YAML, below their nearest parents. */
export function diffOf({ edit: { path, value }, before, object }: FieldChange): DiffLine[] {
  if (path.length === 0) return [`kind: ${object.kind}`, `name: ${object.name}`].map((text) => ({ sign: '-', text }));
  const keys = [...path.keys()].filter((i) => typeof path[i] === 'string' && i < path.length - 1);
  const { parents, prefix } = parentsOf(path.slice(keys.at(-PARENT_KEYS) ?? 0));
  const key = path.at(-1);
  const linesOf = (field: Json | undefined): string[] => {
    if (field === undefined) return [];
    const lines = yamlLines(typeof key === 'string' ? { [key]: field } : [field]);
    return lines.map((line, i) => (i === 0 ? prefix : blank(prefix)) + line);
  };
  const lines = editsOf(linesOf(before), linesOf(value)).map(({ sign, line }) => ({ sign, text: line }));
  return [...parents.map((text) => ({ sign: ' ' as const, text })), ...shortened(lines)];
}

const yamlLines = (value: Json): string[] => emitYaml(value).trimEnd().split('\n');

const blank = (text: string): string => ' '.repeat(text.length);

/** The lines above the path's last step, and the indentation and dashes that start its own line. */
function parentsOf(path: Path): { parents: string[]; prefix: string } {
  const parents: string[] = [];
  let prefix = '';
  for (const [i, step] of path.slice(0, -1).entries()) {
    const next = path[i + 1];
    if (typeof step === 'string') {
      parents.push(`${prefix}${step}:`);
      prefix = blank(prefix) + (typeof next === 'string' ? '  ' : '');
    } else if (typeof step === 'object' && next !== 'name') {
      parents.push(`${prefix}- ${yamlLines({ name: step.name }).join(' ')}`);
      prefix = `${blank(prefix)}  `;
    } else prefix += '- ';
  }
  return { parents, prefix };
}

/** A long value keeps its key, its first changes and the line above each of them. */
function shortened(lines: readonly DiffLine[]): DiffLine[] {
  if (lines.length <= MAX_LINES) return [...lines];
  const counts = { ' ': 0, '-': 0, '+': 0 };
  const isShown = lines.map(({ sign }, i) => {
    const isNeeded = i === 0 || sign !== ' ' || (lines[i + 1]?.sign ?? ' ') !== ' ';
    return isNeeded && ++counts[sign] <= MAX_LINES;
  });
  return lines.flatMap((line, i) => {
    if (isShown[i]) return [line];
    return isShown[i - 1] ? [{ sign: line.sign, text: '…' }] : [];
  });
}
