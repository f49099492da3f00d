import { limitText, MAX_DEPTH } from '../limits.ts';
import { errorAt, type YamlError } from './cursor.ts';
import { YamlTokens, type TokenKind } from './tokens.ts';

/** `node` is absent while the reader is inside of it. */
interface Anchor {
  node?: YamlNode;
}

export type YamlPair = readonly [key: YamlNode, value: YamlNode];

export type YamlNode = { readonly line: number } & (
  | { readonly kind: 'scalar'; readonly text: string; readonly isPlain: boolean; readonly tag: string }
  | { readonly kind: 'list'; readonly items: readonly YamlNode[] }
  | { readonly kind: 'map'; readonly pairs: readonly YamlPair[] }
  | { readonly kind: 'alias'; readonly target: YamlNode }
);

export const tooDeep = (): YamlError => errorAt(0, limitText(`${MAX_DEPTH} levels of nesting`));

/** The first document of a text. Like go-yaml, it ignores the text after the root node. */
export function yamlTree(text: string): YamlNode {
  if (/[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f]/.test(text)) throw errorAt(0, 'control characters are not allowed');
  return new TreeReader(text).document();
}

class TreeReader {
  readonly #tokens: YamlTokens;
  readonly #anchors = new Map<string, Anchor>();
  #depth = 0;

  constructor(text: string) {
    this.#tokens = new YamlTokens(text);
  }

  document(): YamlNode {
    let hasDirectives = false;
    while (this.#took('%')) hasDirectives = true;
    const isMarked = this.#took('---');
    if (hasDirectives && !isMarked) throw this.#missing('<document start>');
    const root = this.#nodeBefore(isMarked ? ['%', '---', '...', 'end'] : ['end']);
    // A broken token directly after the root is still an error.
    this.#tokens.peek();
    return root;
  }

  /** The node is empty if one of `ends` comes first. `inMap`: a list needs no indentation. */
  #nodeBefore(ends: readonly TokenKind[], inMap = false): YamlNode {
    const tokens = this.#tokens;
    const { kind, line, text } = tokens.peek();
    if (ends.includes(kind)) return this.#empty();
    if (this.#took('*')) return { kind: 'alias', line, target: this.#target(text, line) };
    const [before, tag, after] = [
      tokens.take('&'),
      tokens.take('!')?.text,
      kind === '!' ? tokens.take('&') : undefined,
    ];
    const name = (before ?? after)?.text;
    const anchor: Anchor = {};
    if (name !== undefined) this.#anchors.set(name, anchor);
    if (this.#depth++ > MAX_DEPTH) throw tooDeep();
    const content = this.#content(tag ?? '', inMap);
    this.#depth--;
    if (content === undefined && (name ?? tag) === undefined) throw this.#missing('node content');
    anchor.node = content ?? this.#empty(tag);
    return anchor.node;
  }

  #target(name: string, line: number): YamlNode {
    const anchor = this.#anchors.get(name);
    if (anchor === undefined) throw errorAt(0, `unknown anchor '${name}' referenced`, line);
    if (anchor.node === undefined) throw errorAt(0, `anchor '${name}' value contains itself`, line);
    return anchor.node;
  }

  #content(tag: string, inMap: boolean): YamlNode | undefined {
    const { kind, line, text } = this.#tokens.peek();
    if (this.#took('plain') || this.#took('text'))
      return { kind: 'scalar', line, text, tag, isPlain: kind === 'plain' };
    if (this.#took('map')) return { kind: 'map', line, pairs: this.#blockPairs() };
    if (this.#took('{')) return { kind: 'map', line, pairs: this.#separated('}', () => this.#flowPair('}')) };
    if (this.#took('[')) return { kind: 'list', line, items: this.#separated(']', () => this.#flowItem()) };
    const isIndented = this.#took('list');
    if (!isIndented && !(inMap && kind === '-')) return undefined;
    const items: YamlNode[] = [];
    while (this.#took('-')) items.push(this.#nodeBefore(isIndented ? ['-', 'dedent'] : ['-', '?', ':', 'dedent']));
    if (isIndented && !this.#took('dedent')) throw this.#missing("'-' indicator");
    return { kind: 'list', line, items };
  }

  #blockPairs(): YamlPair[] {
    const pairs: YamlPair[] = [];
    const part = (): YamlNode => this.#nodeBefore(['?', ':', 'dedent'], true);
    while (this.#took('?')) pairs.push([part(), this.#took(':') ? part() : this.#empty()]);
    if (!this.#took('dedent')) throw this.#missing('key');
    return pairs;
  }

  #separated<T>(close: ']' | '}', read: () => T): T[] {
    const entries: T[] = [];
    while (!this.#took(close)) {
      entries.push(read());
      if (!this.#took(',') && this.#tokens.peek().kind !== close) throw this.#missing(`',' or '${close}'`);
    }
    return entries;
  }

  #flowItem(): YamlNode {
    const { kind, line } = this.#tokens.peek();
    return kind === '?' ? { kind: 'map', line, pairs: [this.#flowPair(']')] } : this.#nodeBefore([]);
  }

  #flowPair(close: ']' | '}'): YamlPair {
    if (!this.#took('?')) return [this.#nodeBefore([]), this.#empty()];
    return [this.#nodeBefore([':', ',', close]), this.#took(':') ? this.#nodeBefore([',', close]) : this.#empty()];
  }

  #empty(tag = ''): YamlNode {
    return { kind: 'scalar', line: this.#tokens.lastLine, text: '', isPlain: true, tag };
  }

  #took(kind: TokenKind): boolean {
    return this.#tokens.take(kind) !== undefined;
  }

  #missing(what: string): YamlError {
    const { line } = this.#tokens.peek();
    return errorAt(line, `did not find expected ${what}`, line);
  }
}
