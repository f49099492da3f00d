// Changes one field in the text of a YAML or JSON document. All other characters stay.
import { isCollection, isMap, isNode, isScalar, isSeq, Lexer, parseDocument, stringify } from 'yaml';
import type { Node, Pair, YAMLMap, YAMLSeq } from 'yaml';
import { at } from '../../cli/kubectl/object.ts';
import { normalText } from '../../lib/decode-text.ts';
import { deepEqual, isObject, readJson, type Json } from '../../lib/json.ts';
import { parseYaml, YamlError } from '../../lib/yaml/index.ts';

export interface FieldChange {
  /** The length of a list, as an index, adds an item. */
  readonly path: readonly (string | number)[];
  /** Null removes the field, unless `keepsNull` is set. */
  readonly value: Json;
  readonly keepsNull?: boolean;
  /** The field takes the place of this one. */
  readonly replaces?: string;
}

/** Undefined: the text is no valid document. */
export function documentValue(text: string): unknown {
  try {
    return readJson(text) ?? parseYaml(`${normalText(text).replace(/\n$/, '')}\n`);
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

export function withChange(before: unknown, { path: [step, ...path], ...change }: FieldChange): Json {
  if (step === undefined) return change.value;
  const inner = withChange(at(before, step), { ...change, path });
  if (typeof step === 'number') return (Array.isArray(before) ? (before as Json[]) : []).toSpliced(step, 1, inner);
  const removed = inner === null && !change.keepsNull ? step : change.replaces;
  const fields = Object.entries({ ...(isObject(before) && before), [step]: inner });
  return Object.fromEntries(fields.filter(([key]) => path.length > 0 || key !== removed)) as Json;
}

/** Undefined: the edit would also change another field, as under an anchor that aliases share. */
export function editDocument(text: string, change: FieldChange): string | undefined {
  const wanted = withChange(documentValue(text), change);
  let node: unknown = parseDocument(text, { uniqueKeys: false }).contents;
  for (const [depth, step] of change.path.entries()) {
    if (!isCollection(node)) break;
    const isLast = depth === change.path.length - 1;
    const key = isLast ? (change.replaces ?? step) : step;
    const pair = isMap(node) ? node.items.findLast((one) => isScalar(one.key) && one.key.value === key) : undefined;
    const child: unknown = isMap(node) ? pair?.value : node.items[Number(step)];
    if (!isLast && isCollection(child) && child.items.length > 0) {
      node = child;
      continue;
    }
    const value = at(wanted, ...change.path.slice(0, depth + 1));
    const edited = isNode(child)
      ? replace(text, node, pair, child, step, value)
      : insert(text, node, step, value ?? null);
    return deepEqual(documentValue(edited), wanted) ? edited : undefined;
  }
  return undefined;
}

type Parent = YAMLMap | YAMLSeq;

function replace(text: string, parent: Parent, pair: Pair | undefined, old: Node, step: string | number, value?: Json) {
  const start = startOf(pair?.key ?? old);
  const end = text.slice(0, endOf(old)).trimEnd().length;
  const after = lineEnd(text, end);
  if (value === undefined && parent.flow) {
    const [head, tail] = [text.slice(0, start), text.slice(end)];
    return /^\s*,/.test(tail) ? head + tail.replace(/^\s*, */, '') : head.replace(/,\s*$/, '') + tail;
  }
  if (value === undefined) {
    const above = lineEnd(text, lineStart(text, start) - 1);
    return text.slice(0, above) + below(text, start, commentsIn(text, start, after)) + text.slice(after);
  }
  if (isScalar(old) && old.type === 'BLOCK_LITERAL' && typeof value === 'string') {
    const header = lineEnd(text, startOf(old));
    const content = header + text.slice(header).search(/\S/);
    return text.slice(0, header) + below(text, content, value.trimEnd().split('\n')) + text.slice(after);
  }
  if (parent.flow || pair === undefined)
    return text.slice(0, start) + flowEntry(text, start, step, value) + text.slice(end);
  // The last comment stays on the key's line, and those inside the old value follow it.
  const [first = '', ...rest] = blockLines(text, { [step]: value });
  const lines = below(text, start, [...commentsIn(text, start, end), ...rest]);
  return text.slice(0, start) + first + text.slice(end, after) + lines + text.slice(after);
}

const commentsIn = (text: string, start: number, end: number): string[] =>
  [...new Lexer().lex(text.slice(start, end))].filter((token) => token.startsWith('#')).map((token) => token.trimEnd());

/** Readers expect these fields above the long template. */
const LEADING = ['replicas', 'minReplicas', 'strategy'];

function insert(text: string, parent: Parent, step: string | number, value: Json): string {
  const put = (offset: number, added: string): string => text.slice(0, offset) + added + text.slice(offset);
  const first = startOf(isMap(parent) ? parent.items[0]?.key : parent.flow ? parent.items[0] : parent);
  if (parent.flow) {
    const gap = startsLine(text, first) ? lineBreakOf(text) + marginOf(text, first) : ' ';
    return put(endOf(lastOf(parent)), `,${gap}${flowEntry(text, first, step, value)}`);
  }
  const lines = below(text, first, blockLines(text, isSeq(parent) ? [value] : { [step]: value }));
  if (!LEADING.includes(String(step))) return put(lineEnd(text, endOf(parent) - 1), lines);
  let above = lineStart(text, first) - 1;
  while (above > 0 && /^\s*#/.test(text.slice(lineStart(text, above), above))) above = lineStart(text, above) - 1;
  return put(lineEnd(text, above), lines);
}

const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);
const lastOf = (node: Parent): unknown => (isMap(node) ? node.items.at(-1)?.value : node.items.at(-1));

/** The range of a block also has the comments after it. */
function endOf(node: unknown): number {
  if (isCollection(node) && !node.flow) return endOf(lastOf(node));
  return isNode(node) ? (node.range?.[1] ?? 0) : 0;
}

export const lineBreakOf = (text: string): string => /\r?\n/.exec(text)?.[0] ?? '\n';
const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const marginOf = (text: string, offset: number): string =>
  text.slice(lineStart(text, offset), offset).replace('\uFEFF', '');
const startsLine = (text: string, offset: number): boolean => marginOf(text, offset).trim() === '';

function lineEnd(text: string, offset: number): number {
  const end = text.indexOf('\n', offset);
  if (end < 0) return text.length;
  return text[end - 1] === '\r' ? end - 1 : end;
}

/** Further lines in the column of `offset`. */
function below(text: string, offset: number, lines: readonly string[]): string {
  return lines.map((line) => lineBreakOf(text) + ' '.repeat(marginOf(text, offset).length) + line).join('');
}

/** kubectl reads YAML 1.1, in which a label such as `yes` needs quotes. */
const YAML = { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;

/** A value as YAML with the indentation of `text`. */
export function blockLines(text: string, value: Json): string[] {
  const indent = /^\w+:\r?\n( +)\w/m.exec(text)?.[1]?.length ?? 2;
  const indentSeq = !/^( *)\w+:\r?\n\1- /m.test(text);
  return stringify(value, { ...YAML, indent, indentSeq })
    .trimEnd()
    .split('\n');
}

export const isJsonText = (text: string): boolean => readJson(text.trim()) !== undefined;

/** A value as JSON with the indentation of `text`. */
export const jsonLines = (text: string, value: Json): string[] =>
  JSON.stringify(value, null, /^[ \t]+/m.exec(text)?.[0]).split('\n');

/** An item or a field in the style of its neighbour at `offset`. */
function flowEntry(text: string, offset: number, step: string | number, value: Json): string {
  if (!isJsonText(text)) {
    const entry = typeof step === 'number' ? [value] : { [step]: value };
    const options = { ...YAML, collectionStyle: 'flow', doubleQuotedAsJSON: true } as const;
    // A text of several lines needs no indentation as JSON.
    const flow = stringify(entry, options).trim();
    return (flow.includes('\n') ? JSON.stringify(entry) : flow).slice(1, -1).trim();
  }
  const lines = startsLine(text, offset) ? jsonLines(text, value) : [JSON.stringify(value)];
  return (typeof step === 'number' ? '' : `"${step}": `) + lines.join(lineBreakOf(text) + marginOf(text, offset));
}
