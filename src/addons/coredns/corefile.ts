import { limitText } from '../../lib/limits.ts';
import { sortBy } from '../../lib/order.ts';

/** A line of a server block with the lines of its own block: `kubernetes cluster.local { pods insecure }`. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly (readonly string[])[];
  /** The start of an error message: `/etc/coredns/Corefile:3 - `. */
  readonly position: string;
}

export interface ServerBlock {
  /** `example.org:5353`, as written. */
  readonly keys: readonly string[];
  /** Zones with a dot at the end. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly directives: readonly Directive[];
  /** All tokens of each plugin. */
  readonly written: ReadonlyMap<string, readonly Token[]>;
}

/** The Corefile has a mistake. */
export class CorefileError extends Error {
  override readonly name = 'CorefileError';
}

interface Token {
  /** Empty for the Corefile itself. */
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

/** Words, and quoted texts without their quotes. */
function tokensOf(text: string, file = ''): readonly Token[] {
  return text
    .split('\n')
    .flatMap((line, index) =>
      [...line.matchAll(/"((?:[^"\\]|\\.)*)"|(#.*)|(\S+)/g)].flatMap(([, quoted, comment, word]) =>
        comment === undefined ? [{ file, line: index + 1, text: quoted ?? word ?? '' }] : [],
      ),
    );
}

/** Returns the paths and texts of the files that a pattern names. */
export type FindFiles = (pattern: string) => readonly (readonly [string, string])[];

const isSameLine = (one: Token | undefined, other: Token | undefined): boolean =>
  one?.line === other?.line && one?.file === other?.file;

/** Puts files and snippets in the place of `import`. A snippet stands before the servers: `(name) { … }`. */
function withImports(tokens: readonly Token[], find: FindFiles, path: string): readonly Token[] {
  const snippets = new Map<string, readonly Token[]>();
  let imports = 0;
  const expand = (all: readonly Token[], depth: number): readonly Token[] => {
    const found: Token[] = [];
    for (let at = 0; at < all.length; at++) {
      const [token, next] = [all[at], all[at + 1]];
      if (token === undefined) break;
      const isFirst = at === 0 || !isSameLine(all[at - 1], token);
      if (isFirst && /^\(.+\)$/.test(token.text) && next?.text === '{') {
        let end = at + 2;
        for (let open = 1; end < all.length; end++) {
          open += BRACES[all[end]?.text ?? ''] ?? 0;
          if (open === 0) break;
        }
        snippets.set(token.text.slice(1, -1), all.slice(at + 2, end));
        at = end;
        continue;
      }
      if (!isFirst || token.text !== 'import' || next === undefined || !isSameLine(token, next)) {
        found.push(token);
        continue;
      }
      at++;
      const files = snippets.has(next.text) ? [] : find(next.text);
      if (!snippets.has(next.text) && files.length === 0 && !next.text.includes('*'))
        throw mistake(path, token, `Error during parsing: File to import not found: ${next.text}`);
      const parts = snippets.get(next.text) ?? files.flatMap(([path, text]) => tokensOf(text, path));
      if (++imports > MAX_IMPORTS)
        throw mistake(path, token, `Error during parsing: ${limitText(`${MAX_IMPORTS} imports`)}`);
      if (depth < MOST_IMPORTS) found.push(...expand(parts, depth + 1));
    }
    return found;
  };
  return expand(tokens, 0);
}

const BRACES: Readonly<Record<string, number>> = { '{': 1, '}': -1 };
/** Files that import each other end here. */
const MOST_IMPORTS = 10;
const MAX_IMPORTS = 1_000;

function mistake(path: string, { file, line }: Token, problem: string): CorefileError {
  return new CorefileError(`${file === '' ? path : file}:${line} - ${problem}`);
}

/** Reads a Corefile: server blocks with one plugin per line. Models caddyfile/parse.go, which accepts some missing braces. */
export function parseCorefile(text: string, find: FindFiles = () => [], path = 'Corefile'): readonly ServerBlock[] {
  const tokens = withImports(tokensOf(text), find, path);
  let at = 0;
  /** The tokens up to a brace, or to the end of the line. */
  const line = (): readonly Token[] => {
    const from = at;
    while (at < tokens.length && isSameLine(tokens[at], tokens[from]) && !/^[{}]$/.test(tokens[at]?.text ?? '')) at++;
    return tokens.slice(from, at);
  };
  const isNext = (brace: string): boolean => {
    if (tokens[at]?.text !== brace) return false;
    at++;
    return true;
  };
  const isEnd = (): boolean => at >= tokens.length || isNext('}');
  const blocks: ServerBlock[] = [];
  while (at < tokens.length) {
    const head = tokens[at]?.text === '}' ? tokens.slice(at, ++at) : line();
    const isOpen = isNext('{');
    const keys = head.map((token) => token.text.replace(/,$/, ''));
    const directives: Directive[] = [];
    const written = new Map<string, Token[]>();
    while (!isEnd()) {
      const from = at;
      const [name = tokens[at++], ...args] = line();
      if (name === undefined) break;
      const block: (readonly string[])[] = [];
      if (isNext('{'))
        while (!isEnd()) {
          const words = line().map((token) => token.text);
          if (words.length === 0 && !isNext('{')) break;
          block.push(words);
        }
      const position = mistake(path, name, '').message;
      directives.push({ name: name.text, args: args.map((token) => token.text), block, position });
      written.set(name.text, [...(written.get(name.text) ?? []), ...tokens.slice(from, at)]);
    }
    const last = tokens.at(-1);
    if (isOpen && at >= tokens.length && last !== undefined && last.text !== '}')
      throw mistake(path, last, `Syntax error: Unexpected token '${last.text}', expecting '}'`);
    const port = Number(/:(\d+)$/.exec(keys[0] ?? '')?.[1] ?? 53);
    blocks.push({ keys, zones: keys.map((key) => zoneOf(key.replace(/:\d+$/, ''))), port, directives, written });
  }
  return blocks;
}

/** The text whose checksum the plugin `reload` prints: the tokens of each plugin, as Go encodes them. */
export function reloadText(blocks: readonly ServerBlock[]): string {
  const encoded = blocks.map(({ keys, written }) => ({
    Keys: keys,
    Tokens: Object.fromEntries(
      sortBy([...written], ([name]) => name).map(([name, tokens]) => [
        name,
        tokens.map(({ file, line, text }) => ({ File: file, Line: line, Text: text })),
      ]),
    ),
  }));
  return JSON.stringify(encoded).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);
}

/** `example.org` → `example.org.` */
export function zoneOf(name: string): string {
  return name === '' || name === '.' ? '.' : `${name.toLowerCase().replace(/\.$/, '')}.`;
}

export function isInZone(name: string, zone: string): boolean {
  return zone === '.' || name === zone || name.endsWith(`.${zone}`);
}
