// Reads nginx's configuration. Models ngx_conf_file.c.
import { deeper } from '../../../lib/limits.ts';
import { Glob } from '../../../lib/glob.ts';
import { memoize } from '../../../lib/memoize.ts';
import { resolvePath, type FileSystem } from '../../../unix/file-system.ts';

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

/** Blocks, and the blocks in which they may stand. */
const BLOCKS: Readonly<Record<string, string>> = {
  events: 'main',
  http: 'main',
  stream: 'main',
  mail: 'main',
  upstream: 'http stream',
  server: 'http stream mail upstream',
  location: 'server location',
  if: 'server location',
  limit_except: 'location',
  map: 'http stream',
  geo: 'http stream',
  split_clients: 'http stream',
  types: 'http server location',
};
const PLACES: Readonly<Record<string, string>> = {
  ...BLOCKS,
  listen: 'server',
  server_name: 'server',
  proxy_pass: 'server location if limit_except',
  worker_connections: 'events',
  root: 'http server location if',
  return: 'server location if',
};
/** Their lines are values, not directives. */
const TABLES = new Set(['types', 'map', 'geo', 'split_clients']);

/** Families of directives of the usual modules. Others are unknown. */
const KNOWN =
  /^(?:(?:absolute|accept|access|add|addition|aio|allow|ancient|auth|auto|charset|chunked|client|connection|create|dav|debug|default|directio|empty|error|fastcgi|geoip|grpc|gunzip|gzip|hash|http2|http3|if|ignore|image|internal|ip|js|keepalive|large|least|limit|lingering|load|lock|log|master|max|memcached|merge|min|mirror|modern|msie|multi|open|output|override|pcre|perl|port|post|postpone|preread|proxy|quic|random|read|real|recursive|referer|request|reset|resolver|rewrite|satisfy|scgi|secure|send|sendfile|server|set|slice|source|ssi|ssl|stub|sub|subrequest|tcp|thread|timer|try|underscores|uninitialized|userid|uwsgi|valid|variables|worker|working|xslt|zone)_\w+|alias|allow|autoindex|break|charset|daemon|deny|env|etag|events|expires|flv|geo|http|http2|http3|if|include|index|internal|keepalive|listen|location|mail|map|mirror|mp4|ntlm|perl|pid|protocol|random|resolver|return|rewrite|root|satisfy|sendfile|server|set|slice|split_clients|ssi|state|sticky|stream|stub_status|types|upstream|user|zone)$/;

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
      check(name, hasBlock, parent, at);
      words = [];
      if (hasBlock) {
        index++;
        found.push({ name, words: rest, place: at, block: deeper(() => readBlock(name, false)) });
      } else if (name === 'include' && !TABLES.has(parent))
        found.push(...deeper(() => included(fs, rest[0] ?? '', parent, at)));
      else found.push({ name, words: rest, place: at });
    }
    const end = `${path}:${tokens.at(-1)?.line ?? 1}`;
    if (words.length > 0) throw new ConfigurationError(`unexpected end of file, expecting ";" or "}" in ${end}`);
    if (!isOuter) throw new ConfigurationError(`unexpected end of file, expecting "}" in ${end}`);
    return found;
  };
  return readBlock(context, true);
}

function check(name: string, hasBlock: boolean, parent: string, at: string): void {
  if (TABLES.has(parent)) return;
  if (!KNOWN.test(name)) throw new ConfigurationError(`unknown directive "${name}" in ${at}`);
  const places = PLACES[name];
  if (places !== undefined && !places.split(' ').includes(parent))
    throw new ConfigurationError(`"${name}" directive is not allowed here in ${at}`);
  const wantsBlock = BLOCKS[name] !== undefined && parent !== 'upstream';
  if (hasBlock && !wantsBlock) throw new ConfigurationError(`directive "${name}" is not terminated by ";" in ${at}`);
  if (!hasBlock && wantsBlock) throw new ConfigurationError(`directive "${name}" has no opening "{" in ${at}`);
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
