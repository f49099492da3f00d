// Reads YAML and JSON into yq's nodes.
import { isAlias, isCollection, isMap, isScalar, Pair, parseDocument, visit, type Node as Parsed } from 'yaml';
import { normalText } from '../../../lib/decode-text.ts';
import { isTooDeep, readJson } from '../../../lib/json.ts';
import { parseChecked, type YamlNode } from '../../../lib/yaml/index.ts';
import type { Task } from '../../task.ts';
import { jsonStream } from '../jq/json-stream.ts';
import { adopt, list, map, NotSimulated, resolved, scalar, YqError, type Node } from './nodes.ts';
import { SCALAR_TYPES } from './print.ts';

type Field = Pair<Parsed, Parsed | null>;

interface Document {
  readonly root: Node;
  /** Only go-yaml accepts this text, and our reader for it skips comments. */
  readonly lostComments: boolean;
}

const HEADER = /^(?:[ \t]*(?:#.*)?\n|%.*\n|---(?:[ \t]+(?:#.*)?)?\n)*/;

export function readFile(task: Task, name: string): string {
  if (task.fs.kind(task.path(name)) === undefined) throw new YqError(`open ${name}: no such file or directory`);
  return task.fs.read(task.path(name));
}

/** Throws YamlError, or SyntaxError for JSON. */
export function readStream(stream: string, isJson = false): Document[] {
  const hasSeveralValues = isJson && !isTooDeep(stream) && readJson(stream) === undefined;
  const texts = hasSeveralValues
    ? [...jsonStream(stream)].map((value) => JSON.stringify(value))
    : documentTexts(stream);
  return texts.map((text, index) => {
    const document = readDocument(text);
    const { header = '', kind, items } = document.root;
    // After the first document, comments directly above the first key belong to that key.
    if (index > 0 && kind === 'map' && items[0]?.key && /^(?:#.*\n)+$/.test(header)) {
      items[0].key.commentBefore = header.replace(/^#/gm, '').trimEnd();
      document.root.header = '';
    }
    return document;
  });
}

/** Splits a stream before each `---`. Comments above the first one belong to the first document. */
function documentTexts(stream: string): string[] {
  const parts = normalText(/[^\n]$/.test(stream.slice(-1)) ? `${stream}\n` : stream).split(/^(?=---\s)/m);
  const [first = '', second = ''] = parts;
  if (!first.startsWith('---') && HEADER.exec(first)?.[0] === first) parts.splice(0, 2, first + second);
  return parts.map((part, index) => (index === 0 ? part : part.replace(/^---[ \t]*(?:\n|(?=#))/, '')));
}

export function readDocument(text: string): Document {
  // Our own reader has go-yaml's messages and the limits on size and depth, but it rejects some of JSON's escapes.
  const tree = isTooDeep(text) || readJson(text) === undefined ? parseChecked(text) : undefined;
  const header = HEADER.exec(text)?.[0] ?? '';
  // In the failsafe schema every scalar keeps its text.
  const body = text.slice(header.length);
  const { contents, errors, comment } = parseDocument(body, { schema: 'failsafe', uniqueKeys: false });
  if (errors.length > 0)
    return { root: Object.assign(fromTree(tree ?? parseChecked(text)), { header }), lostComments: /\s#/.test(body) };
  visit(contents, { Pair: (_, field) => attachComment(field as Field, body) });
  const footer =
    comment === null || !contents
      ? ''
      : `${body
          .slice(contents.range[2])
          .replace(/^\.\.\.\n/m, '')
          .trimEnd()}\n`;
  return { root: Object.assign(fromParsed(contents, body, new Map()), { header, footer }), lostComments: false };
}

function fromParsed(parsed: Parsed | null, text: string, anchors: Map<string, Node>): Node {
  if (parsed === null) return scalar('');
  const { anchor, comment, commentBefore, tag } = parsed;
  let node: Node;
  if (isAlias(parsed)) node = { ...scalar(parsed.source, ''), kind: 'alias', target: anchors.get(parsed.source) };
  else if (isScalar(parsed)) {
    const style = Object.keys(SCALAR_TYPES).find((name) => SCALAR_TYPES[name] === parsed.type);
    node = { ...scalar(parsed.source ?? '', style && '!!str'), style };
  } else {
    node = Object.assign(isMap(parsed) ? map([]) : list([]), parsed.flow && { style: 'flow' });
    for (const item of parsed.items as (Parsed | Field)[]) {
      const key = item instanceof Pair ? checkedKey(fromParsed(item.key, text, anchors)) : undefined;
      const child = adopt(node, fromParsed(item instanceof Pair ? item.value : item, text, anchors), key);
      if (item instanceof Pair && !parsed.flow) detachComment(child, item.value, text);
    }
  }
  if (anchor !== undefined) anchors.set(anchor, node);
  if (tag !== undefined) Object.assign(node, { tag: tag.replace('tag:yaml.org,2002:', '!!'), showsTag: true });
  return Object.assign(node, { anchor, comment, commentBefore });
}

function checkedKey(key: Node): Node {
  if (resolved(key).kind !== 'scalar') throw new NotSimulated('maps and lists as keys');
  return resolved(key);
}

/** The parser gives a block the comments between its key and its first entry, but they belong to those two. */
function attachComment({ key, value }: Field, text: string): void {
  if (!isCollection(value) || value.flow || !value.commentBefore || !key.range) return;
  const lines = value.commentBefore.split('\n');
  if (text.slice(key.range[1], text.indexOf('\n', key.range[1])).includes('#')) key.comment = lines.shift();
  const [first] = value.items as (Parsed | Field)[];
  Object.assign(
    first instanceof Pair ? first.key : (first ?? {}),
    lines.length > 0 && { commentBefore: lines.join('\n') },
  );
  value.commentBefore = null;
}

/** The parser takes the indented comments below a value, as below a chart's `resources: {}`, for a comment on its line. */
function detachComment(node: Node, value: Parsed | null, text: string): void {
  if (!node.comment || !value?.range || (isCollection(value) && !value.flow)) return;
  if (node.style === 'literal' || node.style === 'folded') return;
  const rest = text.slice(value.range[1], value.range[2] + 1);
  if (/^[ \t]*\n/.test(rest))
    Object.assign(node, { comment: null, commentAfter: node.comment + (rest.endsWith('\n\n') ? '\n' : '') });
}

function fromTree(tree: YamlNode): Node {
  if (tree.kind === 'alias') return fromTree(tree.target);
  if (tree.kind === 'list') return list(tree.items.map(fromTree));
  if (tree.kind === 'map') return map(tree.pairs.map(([key, value]) => [checkedKey(fromTree(key)), fromTree(value)]));
  return tree.isPlain && tree.tag !== '!!str' ? scalar(tree.text) : { ...scalar(tree.text, '!!str'), style: 'double' };
}
