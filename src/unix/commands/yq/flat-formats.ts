// Writes yq's nodes as CSV, TSV and Java properties.
import { joined } from '../../../lib/limits.ts';
import { descendants, exploded, keyOf, pathOf, string, YqError, type Node } from './nodes.ts';

/** A list of scalars is one row. A list of maps has a row of names first. */
export function table(node: Node, separator: string): string {
  if (node.kind === 'scalar') return node.text;
  if (node.kind !== 'seq') throw new YqError(`csv encoding only works for arrays, got: ${node.tag}`);
  const cell = ({ kind, tag, text }: Node): string => {
    if (kind !== 'scalar') throw new YqError(`csv encoding only works for arrays of scalars, got: ${tag}`);
    return /^\s|["\n]/.test(text) || text.includes(separator) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const [first] = node.items;
  const names = first?.items.flatMap(({ key }) => key ?? []) ?? [];
  const valuesOf = ({ items }: Node): Node[] =>
    names.map(({ text }) => items.find(({ key }) => key?.text === text) ?? string(''));
  let rows = first?.kind === 'seq' ? node.items.map(({ items }) => items) : [node.items];
  if (first?.kind === 'map') rows = [names, ...node.items.map(valuesOf)];
  return rows.map((row) => row.map(cell).join(separator)).join('\n');
}

/** One line for each scalar, such as `spec.ports.0.port = 80`, below its comments. */
export function propertiesText(node: Node): string {
  if (node.kind === 'scalar') return `${node.text}\n`;
  const escaped = (text: string): string =>
    text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\t', '\\t');
  const leaves = descendants(Object.assign(exploded(node), { parent: undefined }), false).filter(
    ({ kind }) => kind === 'scalar',
  );
  const lines = leaves.map((leaf, index) => {
    const name = escaped(
      pathOf(leaf)
        .map(({ text }) => text)
        .join('.'),
    ).replace(/[ :]/g, '\\$&');
    const comment = [keyOf(leaf), leaf].map((part) => (part.commentBefore ?? '') + (part.comment ?? '')).join('');
    const above = comment && `${index > 0 ? '\n' : ''}${comment.replace(/^/gm, '#')}\n`;
    return `${above}${name} = ${escaped(leaf.text)}\n`;
  });
  return joined(lines, '');
}
