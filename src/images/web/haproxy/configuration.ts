// Reads haproxy.cfg.
import { regexpOf } from '../../../lib/regexp.ts';

/** `path_beg /api`, as an ACL or in braces. */
interface Test {
  readonly fetch: string;
  readonly ignoresCase: boolean;
  readonly values: readonly string[];
}

interface Rule {
  readonly backend: string;
  /** All must hold. `false`: the test must fail. */
  readonly tests: readonly (readonly [Test, boolean])[];
}

export interface Port {
  readonly port: number;
  readonly secure: boolean;
}

/** A `frontend`, a `backend`, or a `listen` section, which is both. */
export interface Section {
  readonly name: string;
  readonly isFrontend: boolean;
  readonly ports: readonly Port[];
  /** Host and port. Backups come last. */
  readonly servers: readonly string[];
  readonly rules: readonly Rule[];
  readonly defaultBackend: string;
  /** Paths that HAProxy answers itself. */
  readonly monitor: string | undefined;
  readonly stats: string | undefined;
}

type Line = readonly string[];

const testOf = ([fetch = '', ...words]: Line): Test => ({
  fetch,
  ignoresCase: words.includes('-i'),
  values: words.filter((word) => !word.startsWith('-')),
});

/** The words after `if`: names of ACLs, and tests in braces. */
function testsOf(words: Line, acls: ReadonlyMap<string, Test>): Rule['tests'] {
  const found = words.join(' ').matchAll(/(!?)\s*(?:\{\s*([^}]*?)\s*\}|([^\s{}!]+))/g);
  return [...found].flatMap(([, not, inline, name = '']) => {
    const test = inline === undefined ? acls.get(name) : testOf(inline.split(/\s+/));
    return test === undefined ? [] : [[test, not === ''] as const];
  });
}

function sectionOf(kind: string, name: string, lines: readonly Line[]): Section {
  const all = (word: string): readonly Line[] => lines.filter(([first]) => first === word).map((line) => line.slice(1));
  const acls = new Map(all('acl').map(([acl = '', ...test]) => [acl, testOf(test)]));
  const servers = all('server').map(([, address = '', ...options]) => ({
    address: address.includes(':') ? address : `${address}:80`,
    isBackup: options.includes('backup'),
  }));
  const value = (pattern: RegExp): string | undefined =>
    lines.map((line) => pattern.exec(line.join(' '))?.[1]).find((found) => found !== undefined);
  return {
    name,
    isFrontend: kind !== 'backend',
    ports: all('bind').flatMap(([addresses = '', ...options]) =>
      addresses
        .split(',')
        .map((address) => ({ port: Number(address.split(':').at(-1)), secure: options.includes('ssl') }))
        .filter(({ port }) => port > 0),
    ),
    servers: [...servers.filter(({ isBackup }) => !isBackup), ...servers.filter(({ isBackup }) => isBackup)].map(
      ({ address }) => address,
    ),
    rules: all('use_backend').map(([backend = '', , ...words]) => ({ backend, tests: testsOf(words, acls) })),
    defaultBackend: all('default_backend')[0]?.[0] ?? name,
    monitor: value(/^monitor-uri (\S+)/),
    stats: value(/^stats uri (\S+)/) ?? value(/^stats (enable)/)?.replace('enable', '/haproxy?stats'),
  };
}

export function readConfiguration(text: string): ReadonlyMap<string, Section> {
  const blocks: { kind: string; name: string; lines: Line[] }[] = [];
  for (const line of text.split('\n')) {
    const words = line
      .replace(/(?:^|\s)#.*/, '')
      .trim()
      .split(/\s+/);
    const [kind = '', name = ''] = words;
    // Other sections, such as `global`, say nothing about requests.
    if (/^(?:global|defaults|frontend|backend|listen|resolvers|peers|userlist|program|cache|mailers)$/.test(kind))
      blocks.push({ kind, name, lines: [] });
    else if (kind !== '') blocks.at(-1)?.lines.push(words);
  }
  const proxies = blocks.filter(({ kind }) => /^(?:frontend|backend|listen)$/.test(kind));
  return new Map(proxies.map(({ kind, name, lines }) => [name, sectionOf(kind, name, lines)]));
}

/** The parts of a request that fetch methods read. */
export interface Fetched {
  readonly path: string;
  readonly host: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly client: string;
}

function holds({ fetch, ignoresCase, values }: Test, { path, host, method, headers, client }: Fetched): boolean {
  const [, name = '', argument = ''] = /^(\w+)(?:\(([^)]*)\))?/.exec(fetch) ?? [];
  const [, source = name, match = 'str'] = /^(.*?)_(beg|end|reg|sub|dir|dom)$/.exec(name) ?? [];
  const header = headers[argument.split(',')[0]?.toLowerCase() ?? ''] ?? '';
  const found: string = { path, method, src: client }[source] ?? (argument.toLowerCase() === 'host' ? host : header);
  const text = ignoresCase ? found.toLowerCase() : found;
  return values.some((value) => {
    const wanted = ignoresCase ? value.toLowerCase() : value;
    switch (match) {
      case 'beg':
        return text.startsWith(wanted);
      case 'end':
        return text.endsWith(wanted);
      case 'reg':
        return regexpOf(value, ignoresCase ? 'i' : '')?.test(text) === true;
      case 'str':
        return text === wanted;
      default:
        return text.includes(wanted);
    }
  });
}

export function backendFor({ rules, defaultBackend }: Section, request: Fetched): string {
  const rule = rules.find(({ tests }) => tests.every(([test, wanted]) => holds(test, request) === wanted));
  return rule?.backend ?? defaultBackend;
}
