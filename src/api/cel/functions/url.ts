// Models Kubernetes' library for URLs, which reads them with Go's url.ParseRequestURI.
import { unescapeUrl } from '../../../lib/url.ts';
import { quote } from '../../status.ts';
import { PER_CHARACTER, spend } from '../cost.ts';
import { CelError, Opaque, type Functions, type Value } from '../values.ts';

export const URL_TYPE = 'kubernetes.URL';
type Parts = Readonly<Record<'scheme' | 'host' | 'hostname' | 'port' | 'path' | 'query', string>>;
type Url = Opaque<Parts>;

/** A text is Go's reason why the URL is invalid. */
function partsOf(text: string): Parts | string {
  if (text === '') return 'empty url';
  if (/\p{Cc}/u.test(text)) return 'net/url: invalid control character in URL';
  if (text.startsWith(':')) return 'missing protocol scheme';
  const [, scheme = '', authority = '', path = '', query = ''] =
    /^(?:([a-z][a-z\d+.-]*):(?:\/\/([^/?#]*))?)?([^?#]*)(?:\?([^#]*))?/i.exec(text) ?? [];
  if (scheme === '' && !path.startsWith('/') && text !== '*') return 'invalid URI for request';
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  if (host.startsWith('[') && !host.includes(']')) return "missing ']' in host";
  const colon = host.lastIndexOf(':');
  const [name, port] = colon > host.lastIndexOf(']') ? [host.slice(0, colon), host.slice(colon + 1)] : [host, ''];
  if (!/^\d*$/.test(port)) return `invalid port ${quote(`:${port}`)} after host`;
  const character = /[ \\^`{|}]/.exec(name)?.[0];
  if (character !== undefined) return `invalid character ${quote(character)} in host name`;
  const escape = /%(?![\da-f]{2}).{0,2}/i.exec(host + path)?.[0];
  if (escape !== undefined) return `invalid URL escape ${quote(escape)}`;
  const hostname = name.replace(/^\[(.*)\]$/, '$1');
  return { scheme: scheme.toLowerCase(), host, hostname, port, path: path.startsWith('/') ? path : '', query };
}

export function urlProblem(text: string): string | undefined {
  const parts = partsOf(text);
  return typeof parts === 'string' ? `parse ${quote(text)}: ${parts}` : undefined;
}

function toUrl(text: string): Url {
  const parts = partsOf(text);
  if (typeof parts === 'string')
    throw new CelError(`URL parse error during conversion from string: ${urlProblem(text)}`);
  return new Opaque(URL_TYPE, parts, text);
}

function escapedPath({ data: { path } }: Url): string {
  spend(PER_CHARACTER * path.length);
  const escaped = (byte: number): string => `%${byte.toString(16).padStart(2, '0').toUpperCase()}`;
  return path.replace(/[^\w%/!$&'()*+,;=:@[\].~-]+/g, (part) =>
    [...new TextEncoder().encode(part)].map(escaped).join(''),
  );
}

function queryOf({ data: { query } }: Url): Value {
  spend(PER_CHARACTER * query.length);
  const values = new Map<string, string[]>();
  for (const pair of query.split('&').filter((each) => each !== '' && !each.includes(';'))) {
    const [name = '', ...rest] = pair.replaceAll('+', ' ').split('=').map(unescapeUrl);
    const known = values.get(name) ?? [];
    known.push(rest.join('='));
    values.set(name, known);
  }
  return values;
}

export const URL_FUNCTIONS: Functions = {
  [`url(string): ${URL_TYPE}`]: toUrl,
  'isURL(string): bool': (text: string) => typeof partsOf(text) !== 'string',
  [`${URL_TYPE}.getScheme(): string`]: ({ data }: Url) => data.scheme,
  [`${URL_TYPE}.getHost(): string`]: ({ data }: Url) => data.host,
  [`${URL_TYPE}.getHostname(): string`]: ({ data }: Url) => data.hostname,
  [`${URL_TYPE}.getPort(): string`]: ({ data }: Url) => data.port,
  [`${URL_TYPE}.getEscapedPath(): string`]: escapedPath,
  [`${URL_TYPE}.getQuery(): map<string, list<string>>`]: queryOf,
};
