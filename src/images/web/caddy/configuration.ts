// Reads a Caddyfile.

export interface Directive {
  readonly words: readonly string[];
  readonly block: readonly Directive[];
}

export interface Site {
  readonly port: number;
  readonly secure: boolean;
  /** Empty for every host. */
  readonly host: string;
  readonly directives: readonly Directive[];
}

const QUOTED = /"((?:[^"\\]|\\.)*)"|`([^`]*)`|(\S+)/gs;

function wordsOf(line: string): readonly string[] {
  const words: string[] = [];
  for (const [, quoted, raw, plain] of line.matchAll(QUOTED)) {
    if (plain?.startsWith('#') === true) break;
    words.push(plain ?? raw ?? (quoted ?? '').replaceAll(/\\(["\\])/g, '$1'));
  }
  return words;
}

/** The directives until the end of their block. Takes their lines from `lines`. */
function blockOf(lines: (readonly string[])[], snippets: Map<string, readonly Directive[]>): readonly Directive[] {
  const found: Directive[] = [];
  for (let line = lines.shift(); line !== undefined && line[0] !== '}'; line = lines.shift()) {
    const opens = line.at(-1) === '{';
    const words = opens ? line.slice(0, -1) : line;
    const block = opens ? blockOf(lines, snippets) : [];
    const [first = '', name = ''] = words;
    if (/^\(.*\)$/.test(first)) snippets.set(first.slice(1, -1), block);
    else if (first === 'import') found.push(...(snippets.get(name) ?? []));
    else found.push({ words, block });
  }
  return found;
}

function siteOf(address: string, directives: readonly Directive[]): Site {
  const [, scheme = '', host = '', port = ''] = /^(https?:\/\/)?([^:/]*)(?::(\d+))?/.exec(address) ?? [];
  // Caddy serves named hosts with TLS unless told otherwise.
  const secure = scheme === 'https://' || port === '443' || (scheme === '' && host !== '' && port !== '80');
  return { port: Number(port) || (secure ? 443 : 80), secure, host, directives };
}

export function readCaddyfile(text: string, variables: ReadonlyMap<string, string>): readonly Site[] {
  const filled = text.replaceAll(
    /\{\$(\w+)(?::([^}]*))?\}/g,
    (_, name: string, fallback?: string) => variables.get(name) ?? fallback ?? '',
  );
  const lines = filled
    .split('\n')
    .map(wordsOf)
    .filter((words) => words.length > 0);
  // A file with one site needs no braces.
  const isBare = lines.length > 0 && lines[0]?.at(-1) !== '{';
  const blocks = blockOf(lines, new Map());
  const [first, ...rest] = blocks;
  const sites = isBare && first !== undefined ? [{ words: first.words, block: rest }] : blocks;
  return sites.flatMap(({ words, block }) =>
    words.flatMap((word) => word.split(',').filter(Boolean)).map((address) => siteOf(address, block)),
  );
}
