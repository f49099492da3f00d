// Reads nginx's configuration. Models ngx_conf_file.c.
import { deeper } from '../../../lib/limits.ts';
import { Glob } from '../../../lib/glob.ts';
import { memoize } from '../../../lib/memoize.ts';
import { resolvePath, type FileSystem } from '../../../unix/file-system.ts';
import { USAGES } from './directive-table.ts';

export interface Directive {
  readonly name: string;
  readonly words: readonly string[];
  readonly block?: readonly Directive[];
  /** `FILE:LINE`, as error messages name it. */
  readonly place: string;
}

/** nginx does not start with such a configuration. */
export class ConfigurationError extends Error {}

interface Token {
  readonly text: string;
  /** A word in quotes is never a sign. */
  readonly isSign: boolean;
  readonly line: number;
}

const TOKEN = /#[^\n]*|"((?:[^"\\]|\\[\s\S])*)"|'((?:[^'\\]|\\[\s\S])*)'|([;{}])|((?:\$\{|\\[\s\S]|[^\s;{\\])+)/g;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

const unescaped = (text: string): string =>
  text.replace(/\\(["'\\nrt])/g, (_, letter: string) => ESCAPES[letter] ?? letter);

/** Most servers have the same files. */
const tokensOf = memoize((text): readonly Token[] => {
  let line = 1;
  let at = 0;
  const found: Token[] = [];
  for (const match of text.matchAll(TOKEN)) {
    line += text.slice(at, match.index).split('\n').length - 1;
    at = match.index;
    const [whole, double, single, sign, bare] = match;
    const end = line + whole.split('\n').length - 1;
    if (sign !== undefined) found.push({ text: sign, isSign: true, line });
    else if (!whole.startsWith('#'))
      found.push({ text: unescaped(double ?? single ?? bare ?? ''), isSign: false, line: end });
  }
  return found;
}, 50);

/** Servers share the directives of a file that includes no others, such as mime.types. */
const parsed = new WeakMap<readonly Token[], { path: string; context: string; directives: readonly Directive[] }>();

/** Their lines are values, not directives. */
export const TABLES = new Set(['types', 'map', 'geo', 'split_clients', 'charset_map', 'acme_issuer', 'otel_exporter']);

/** The images have these modules from other projects. Kubarium knows only the prefixes of their directives. */
const FOREIGN = /^(?:acme|js|otel)_/;

/** The context inside a block, as the table names it. */
const contextOf = (name: string, parent: string): string =>
  name === 'if' || (!TABLES.has(name) && (parent === 'stream' || parent === 'mail')) ? `${parent}/${name}` : name;

/** The directives of a file and of the files that it includes. */
export function readConfiguration(fs: FileSystem, path: string): readonly Directive[] {
  const all = readFile(fs, path, 'main');
  if (!all.some(({ name }) => name === 'events')) throw new ConfigurationError('no "events" section in configuration');
  return all;
}

function readFile(fs: FileSystem, path: string, context: string, place?: string): readonly Directive[] {
  if (fs.kind(path) !== 'file') {
    const where = place === undefined ? '' : ` in ${place}`;
    throw new ConfigurationError(`open() "${path}" failed (2: No such file or directory)${where}`);
  }
  const tokens = tokensOf(fs.read(path));
  const known = parsed.get(tokens);
  if (known?.path === path && known.context === context) return known.directives;
  let index = 0;

  const readBlock = (parent: string, isOuter: boolean): readonly Directive[] => {
    const found: Directive[] = [];
    let words: string[] = [];
    for (; index < tokens.length; index++) {
      const { text, isSign, line } = tokens[index] ?? { text: '', isSign: false, line: 0 };
      const at = `${path}:${line}`;
      if (!isSign) {
        words.push(text);
        continue;
      }
      const [name, ...rest] = words;
      if (text === '}' && name === undefined && !isOuter) return found;
      if (name === undefined || text === '}') throw new ConfigurationError(`unexpected "${text}" in ${at}`);
      const hasBlock = text === '{';
      check(name, rest, hasBlock, parent, at);
      words = [];
      if (hasBlock) {
        index++;
        found.push({ name, words: rest, place: at, block: deeper(() => readBlock(contextOf(name, parent), false)) });
      } else if (name === 'include' && !TABLES.has(parent))
        found.push(...deeper(() => included(fs, rest[0] ?? '', parent, at)));
      else found.push({ name, words: rest, place: at });
    }
    const end = `${path}:${tokens.at(-1)?.line ?? 1}`;
    if (words.length > 0) throw new ConfigurationError(`unexpected end of file, expecting ";" or "}" in ${end}`);
    if (!isOuter) throw new ConfigurationError(`unexpected end of file, expecting "}" in ${end}`);
    return found;
  };
  const directives = readBlock(context, true);
  if (!tokens.some(({ text }) => text === 'include')) parsed.set(tokens, { path, context, directives });
  return directives;
}

function check(name: string, words: readonly string[], hasBlock: boolean, parent: string, at: string): void {
  if (TABLES.has(parent) || FOREIGN.test(name)) return;
  const usages = USAGES.get(name);
  if (usages === undefined) throw new ConfigurationError(`unknown directive "${name}" in ${at}`);
  const usage = usages.find(({ contexts }) => contexts.includes(parent) || contexts.includes('any'));
  if (usage === undefined) throw new ConfigurationError(`"${name}" directive is not allowed here in ${at}`);
  const wantsBlock = usage.hasBlock;
  if (hasBlock && !wantsBlock) throw new ConfigurationError(`directive "${name}" is not terminated by ";" in ${at}`);
  if (!hasBlock && wantsBlock) throw new ConfigurationError(`directive "${name}" has no opening "{" in ${at}`);
  if (words.length < usage.least || words.length > usage.most)
    throw new ConfigurationError(`invalid number of arguments in "${name}" directive in ${at}`);
  if (usage.isFlag && !/^(?:on|off)$/i.test(words[0] ?? ''))
    throw new ConfigurationError(
      `invalid value "${words[0]}" in "${name}" directive, it must be "on" or "off" in ${at}`,
    );
}

/** `*` stands for any name in a folder. Without it, the file must exist. */
function included(fs: FileSystem, pattern: string, parent: string, at: string): readonly Directive[] {
  const path = resolvePath('/etc/nginx', pattern);
  if (!path.includes('*')) return readFile(fs, path, parent, at);
  const slash = path.lastIndexOf('/');
  const folder = path.slice(0, slash);
  if (fs.kind(folder) !== 'directory') return [];
  const names = new Glob(path.slice(slash + 1));
  return fs
    .list(folder)
    .filter((name) => names.test(name) && !name.startsWith('.'))
    .flatMap((name) => readFile(fs, `${folder}/${name}`, parent, at));
}
