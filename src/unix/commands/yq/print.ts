// Writes yq's nodes as YAML or JSON.
import { Alias, Document, Pair, Scalar, YAMLMap, YAMLSeq, type Node as Parsed } from 'yaml';
import { checkDepth } from '../../../lib/limits.ts';
import { propertiesText, table } from './flat-formats.ts';
import {
  budget,
  childrenOf,
  descendants,
  exploded,
  impliedTag,
  keyOf,
  OLD_BOOLEAN,
  resolved,
  scalarValue,
  type Node,
} from './nodes.ts';

export interface Format {
  readonly language: 'yaml' | 'json' | 'csv' | 'tsv' | 'props';
  /** A result that is a scalar has no quotes. */
  readonly unwraps: boolean;
  readonly indent: number;
  readonly indentsLists: boolean;
  /** `---` stands between documents. */
  readonly separates: boolean;
}

export const SCALAR_TYPES: Readonly<Record<string, Scalar.Type>> = {
  double: 'QUOTE_DOUBLE',
  single: 'QUOTE_SINGLE',
  literal: 'BLOCK_LITERAL',
  folded: 'BLOCK_FOLDED',
};

/** Removes the flow style, and the quotes that aren't needed. */
export function prettify(root: Node): void {
  for (const node of descendants(root, true)) if (!OLD_BOOLEAN.test(node.text)) node.style = undefined;
}

/** The text of one result. A whole document keeps the comments above and below it. */
export function printed(node: Node, { language, unwraps, indent, indentsLists, separates }: Format): string {
  if (language === 'csv' || language === 'tsv') return `${table(exploded(node), language === 'csv' ? ',' : '\t')}\n`;
  const { kind, text } = resolved(node);
  const json = language === 'json';
  const header = json ? '' : (node.header ?? '').replace(/^---.*\n/gm, (line) => (separates ? line : ''));
  if (language === 'props') return header + propertiesText(resolved(node));
  if (kind === 'scalar' && unwraps) return header + (header !== '' && text === '' ? '' : `${text}\n`);
  return json ? `${jsonText(node, indent)}\n` : header + yamlText(node, indent, indentsLists) + (node.footer ?? '');
}

export function yamlText(node: Node, indent = 2, indentSeq = true): string {
  const document = new Document(null, { schema: 'failsafe' });
  const width = Math.max(2, indent || 4);
  document.contents = toParsed(node, { anchors: new Set(), width }, 0);
  return document.toString({
    indent: width,
    indentSeq,
    lineWidth: 0,
    flowCollectionPadding: false,
    singleQuote: true,
    doubleQuotedMinMultiLineLength: Infinity,
  });
}

/** go-yaml indents to the next multiple of the width, even in a map that follows the `- ` of a list. */
class AlignedMap extends YAMLMap {
  readonly #width: number;

  constructor(width: number) {
    super();
    this.#width = width;
  }

  override toString(...[context, ...callbacks]: Parameters<YAMLMap['toString']>): string {
    if (context === undefined) return super.toString();
    const indentStep = ' '.repeat(this.#width - (context.indent.length % this.#width));
    return super.toString({ ...context, indentStep }, ...callbacks);
  }
}

const stacked = (...comments: (string | null | undefined)[]): string => comments.filter(Boolean).join('\n');

/** An alias is expanded unless its anchor is among the `anchors` written so far. */
function toParsed(node: Node, output: { anchors: Set<string>; width: number }, depth: number, inFlow = false): Parsed {
  const { anchors, width } = output;
  checkDepth(depth);
  budget.spend(1 + node.text.length / 8);
  const { kind, tag, text, style = '', anchor, target, comment, commentBefore } = node;
  if (target !== undefined && !anchors.has(text)) return toParsed({ ...target, anchor: undefined }, output, depth + 1);
  if (anchor !== undefined) anchors.add(anchor);
  const below = (part: Node): Parsed => toParsed(part, output, depth + 1, inFlow || style === 'flow');
  const implied = impliedTag(node);
  let parsed: Parsed;
  if (kind === 'alias') parsed = new Alias(text);
  else if (kind === 'scalar') {
    const needsQuotes = (tag === '!!str' && implied !== tag && !node.showsTag) || / \n|\n.* $/.test(text);
    const type = SCALAR_TYPES[style] ?? (needsQuotes || (inFlow && text.includes('\n')) ? 'QUOTE_DOUBLE' : 'PLAIN');
    parsed = Object.assign(new Scalar(text), { type });
  } else {
    const pair = (item: Node, index: number): Pair => {
      const key = below(keyOf(item));
      key.commentBefore = stacked(node.items[index - 1]?.commentAfter, key.commentBefore);
      return new Pair(key, below(item));
    };
    const items = kind === 'map' ? node.items.map(pair) : node.items.map(below);
    const flow = style === 'flow' || items.length === 0;
    parsed = Object.assign(kind === 'map' ? new AlignedMap(width) : new YAMLSeq(), { items, flow });
  }
  const showsTag =
    kind !== 'alias' && (node.showsTag === true || tag === '!!merge' || (tag !== implied && tag !== '!!str'));
  if (showsTag) parsed.tag = tag.replace(/^!!/, 'tag:yaml.org,2002:');
  const lastComment = kind === 'map' ? node.items.at(-1)?.commentAfter?.trimEnd() : undefined;
  return Object.assign(parsed, { anchor, comment: stacked(lastComment, comment), commentBefore });
}

/** Unlike JSON.stringify, this keeps long integers and the order of keys that are numbers. */
export function jsonText(alias: Node, indent: number, depth = 0): string {
  checkDepth(depth);
  const node = resolved(alias);
  budget.spend(1 + node.text.length / 8);
  if (node.kind === 'scalar') {
    const value = scalarValue(node);
    return typeof value === 'number' && /^-?[1-9]\d*$/.test(node.text) ? node.text : JSON.stringify(value);
  }
  const newline = (level: number): string => (indent > 0 ? `\n${' '.repeat(indent * level)}` : '');
  const name = (item: Node): string =>
    node.kind === 'map' ? `${JSON.stringify(keyOf(item).text)}:${indent > 0 ? ' ' : ''}` : '';
  const parts = childrenOf(node).map((item) => newline(depth + 1) + name(item) + jsonText(item, indent, depth + 1));
  const body = parts.length === 0 ? '' : parts.join(',') + newline(depth);
  return node.kind === 'map' ? `{${body}}` : `[${body}]`;
}
