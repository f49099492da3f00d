// WHATWG's URL. Host names stay as they are written, apart from their case: there is no Punycode and no short form of addresses.
import { nodeError } from './host.ts';
import { INSPECT, inspect } from './inspect.ts';
import { warn } from './missing.ts';
import { owners, percentEncoded, URLSearchParams } from './search-params.ts';

const DEFAULT_PORTS = new Map(Object.entries({ http: '80', https: '443', ws: '80', wss: '443', ftp: '21', file: '' }));
const UNSAFE = {
  user: /[^!$%&'()*+,\-.\w~]+/g,
  path: /[^!-~]+|["#<>?`{}]/g,
  query: /[^!-~]+|["#<>']/g,
  fragment: /[^!-~]+|["<>`]/g,
};
const HOST = /^(\[[\da-f:.]+\]|[^\s#/:<>?@[\\\]^|]*)(?::(\d*))?$/i;
const SHOWN = 'href origin protocol username password host hostname port pathname search searchParams hash';

interface Parts {
  scheme: string;
  username: string;
  password: string;
  /** Undefined: the URL has no `//`. */
  hostname: string | undefined;
  port: string;
  path: string;
  query: string;
  fragment: string;
}

type Authority = Pick<Parts, 'username' | 'password' | 'hostname' | 'port'>;

function authorityOf(text: string, scheme: string): Authority | undefined {
  const at = text.lastIndexOf('@');
  const [username = '', ...password] = text.slice(0, Math.max(0, at)).split(':');
  const [, name, digits = ''] = HOST.exec(text.slice(at + 1)) ?? [];
  if (name === undefined || Number(digits) > 65_535 || (name === '' && DEFAULT_PORTS.get(scheme))) return undefined;
  const port = digits === '' ? '' : String(Number(digits));
  if (DEFAULT_PORTS.has(scheme) && /[^ -~]|%|^0[\dx]|^\d+(?:\.\d+){0,2}$/.test(name))
    warn('URL has no Punycode and no short forms of addresses');
  return {
    username: percentEncoded(username, UNSAFE.user),
    password: percentEncoded(password.join(':'), UNSAFE.user),
    hostname: DEFAULT_PORTS.has(scheme) ? name.toLowerCase() : name,
    port: port === DEFAULT_PORTS.get(scheme) ? '' : port,
  };
}

/** An absolute path without dot segments. */
function cleanPath(path: string): string {
  const kept: string[] = [];
  const segments = path.replace(/^\//, '').split('/');
  for (const [index, segment] of segments.entries()) {
    const dots = segment.replace(/%2e/gi, '.');
    if (dots === '..') kept.pop();
    if (dots !== '.' && dots !== '..') kept.push(percentEncoded(segment, UNSAFE.path));
    else if (index === segments.length - 1) kept.push('');
  }
  return `/${kept.join('/')}`;
}

function parse(input: string, base?: Parts): Parts | undefined {
  const text = input.trim().replace(/[\t\n\r]/g, '');
  const [, named, written = '', query, fragment = ''] =
    /^(?:([a-z][a-z\d+.-]*):)?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is.exec(text) ?? [];
  const scheme = named?.toLowerCase() ?? base?.scheme;
  if (scheme === undefined) return undefined;
  const isSpecial = DEFAULT_PORTS.has(scheme);
  const rest = isSpecial ? written.replaceAll('\\', '/') : written;
  const end = { query: percentEncoded(query ?? '', UNSAFE.query), fragment: percentEncoded(fragment, UNSAFE.fragment) };
  if (base?.scheme === scheme && (named === undefined || isSpecial) && !rest.startsWith('//')) {
    if (rest === '') return { ...base, ...end, query: query === undefined ? base.query : end.query };
    if (base.hostname === undefined && !base.path.startsWith('/')) return undefined;
    return { ...base, ...end, path: cleanPath(rest.startsWith('/') ? rest : base.path.replace(/[^/]*$/, '') + rest) };
  }
  const form = DEFAULT_PORTS.get(scheme) ? /^\/*([^/]*)(.*)$/s : /^\/\/([^/]*)(.*)$/s;
  const [, server = isSpecial ? '' : undefined, path = rest] = form.exec(rest) ?? [];
  const none = { username: '', password: '', hostname: undefined, port: '' };
  const authority = server === undefined ? none : authorityOf(server, scheme);
  return (
    authority && { scheme, ...authority, ...end, path: isSpecial || path.startsWith('/') ? cleanPath(path) : path }
  );
}

function partsOf(input: unknown, base?: unknown): Parts | undefined {
  if (base === undefined) return parse(String(input));
  const outer = parse(String(base));
  return outer && parse(String(input), outer);
}

function validParts(input: unknown, base?: unknown): Parts {
  const parts = partsOf(input, base);
  if (parts !== undefined) return parts;
  throw Object.assign(nodeError(TypeError, 'ERR_INVALID_URL', 'Invalid URL'), { input: String(input) });
}

export class URL {
  readonly #parts: Parts;
  readonly #parameters = new URLSearchParams();

  static canParse(input: unknown, base?: unknown): boolean {
    return partsOf(input, base) !== undefined;
  }

  constructor(input: unknown, base?: unknown) {
    this.#parts = validParts(input, base);
    owners.set(this.#parameters, this.#parts);
  }

  get href(): string {
    const { username, password, hostname, path } = this.#parts;
    const user = password === '' ? username : `${username}:${password}`;
    const authority = hostname === undefined ? '' : `//${user === '' ? '' : `${user}@`}${this.host}`;
    return `${this.protocol}${authority}${path}${this.search}${this.hash}`;
  }
  set href(text: string) {
    Object.assign(this.#parts, validParts(text));
  }

  get origin(): string {
    return DEFAULT_PORTS.get(this.#parts.scheme) ? `${this.protocol}//${this.host}` : 'null';
  }

  get protocol(): string {
    return `${this.#parts.scheme}:`;
  }
  set protocol(text: string) {
    const [scheme = ''] = String(text).toLowerCase().split(':');
    if (!/^[a-z][a-z\d+.-]*$/.test(scheme) || DEFAULT_PORTS.has(scheme) !== DEFAULT_PORTS.has(this.#parts.scheme))
      return;
    this.#parts.scheme = scheme;
    this.#setHost(this.hostname, this.port);
  }

  get username(): string {
    return this.#parts.username;
  }
  set username(text: string) {
    this.#parts.username = percentEncoded(String(text), UNSAFE.user);
  }

  get password(): string {
    return this.#parts.password;
  }
  set password(text: string) {
    this.#parts.password = percentEncoded(String(text), UNSAFE.user);
  }

  get host(): string {
    return this.port === '' ? this.hostname : `${this.hostname}:${this.port}`;
  }
  set host(text: string) {
    const [, name, port = this.port] = HOST.exec(text) ?? [];
    if (name !== undefined) this.#setHost(name, port);
  }

  get hostname(): string {
    return this.#parts.hostname ?? '';
  }
  set hostname(text: string) {
    this.#setHost(text, this.port);
  }

  get port(): string {
    return this.#parts.port;
  }
  set port(text: string | number) {
    this.#setHost(this.hostname, String(text));
  }

  get pathname(): string {
    return this.#parts.path;
  }
  set pathname(text: string) {
    this.#parts.path = cleanPath(String(text));
  }

  get search(): string {
    return this.#parts.query && `?${this.#parts.query}`;
  }
  set search(text: unknown) {
    this.#parts.query = percentEncoded(String(text).replace(/^\?/, ''), UNSAFE.query);
  }

  get searchParams(): URLSearchParams {
    return this.#parameters;
  }

  get hash(): string {
    return this.#parts.fragment && `#${this.#parts.fragment}`;
  }
  set hash(text: string) {
    this.#parts.fragment = percentEncoded(String(text).replace(/^#/, ''), UNSAFE.fragment);
  }

  toString(): string {
    return this.href;
  }

  toJSON(): string {
    return this.href;
  }

  [INSPECT](): string {
    return `URL ${inspect(Object.fromEntries(SHOWN.split(' ').map((name) => [name, Reflect.get(this, name)])))}`;
  }

  /** Ignores invalid values. */
  #setHost(name: string, digits: string): void {
    const found = authorityOf(`${name}:${digits}`, this.#parts.scheme);
    if (found !== undefined && this.#parts.hostname !== undefined)
      Object.assign(this.#parts, { hostname: found.hostname, port: found.port });
  }
}
