// Resolves addresses as browsers do. The engine's own URL parser is no option, because engines differ.
import { textToBytes } from '../../../lib/byte-text.ts';
import { formatUrl, parseUrl, unescapeUrl, type Url } from '../../../lib/url.ts';
import { MAX_URL_LENGTH } from './limits.ts';

export interface Address extends Url {
  /** With its `#`, or empty. The server never sees it. */
  readonly fragment: string;
  /** `user:password`, if the address has them before its host. */
  readonly login?: string;
}

const SCHEME = /^[a-z][a-z\d+.-]*:/i;
const HOST = /^(?:[a-z\d_.-]+|\[[\da-f:]+\])$/;

export const formatAddress = (address: Address): string => formatUrl(address) + address.fragment;

export const originOf = (url: Url): string => formatUrl({ ...url, path: '' });

/** Browsers treat plain HTTP to their own computer like HTTPS. */
export const isTrustworthy = ({ secure, host }: Url): boolean =>
  secure || /(?:^|\.)localhost\.?$|^127(?:\.\d+){3}$|^\[::1\]$/.test(host);

export const withoutQuery = (path: string): string => path.split('?', 1)[0] ?? '';

/** Browsers ignore line breaks and tabs anywhere in an address. */
const cleaned = (href: string): string => href.trim().replace(/[\t\n\r]/g, '');

/** `javascript`, for example. Undefined: the address is relative. */
export const schemeIn = (href: string): string | undefined =>
  SCHEME.exec(cleaned(href))?.[0].slice(0, -1).toLowerCase();

/** In the address bar, `shop:8080` is a host with a port, and not a scheme. */
export function parseTyped(text: string): Address | undefined {
  const hasScheme = /^(?:[a-z][a-z\d+.-]*:\/\/|about:|data:|javascript:|mailto:)/i.test(text.trim());
  return resolve(hasScheme ? text : `http://${text.trim()}`);
}

/** Undefined: the result is no valid http or https address. */
export function resolve(href: string, base?: Address): Address | undefined {
  if (href.length > MAX_URL_LENGTH) return undefined;
  const [, start = '', query = '', hash = ''] = /^([^?#]*)(\?[^#]*)?(#.*)?$/s.exec(cleaned(href)) ?? [];
  const reference = start.replaceAll('\\', '/');
  const fragment = escapeUnsafe(hash);
  if (SCHEME.test(reference)) return parseAbsolute(reference, query, fragment);
  if (base === undefined) return undefined;
  if (reference.startsWith('//')) return parseAbsolute(`http${base.secure ? 's' : ''}:${reference}`, query, fragment);
  if (reference === '' && query === '') return { ...base, fragment };
  const basePath = withoutQuery(base.path);
  const folder = reference.startsWith('/') ? '' : basePath.slice(0, basePath.lastIndexOf('/') + 1);
  const path = normalize(reference === '' ? basePath : folder + reference, query);
  return path.length > MAX_URL_LENGTH ? undefined : { ...base, path, fragment };
}

function parseAbsolute(reference: string, query: string, fragment: string): Address | undefined {
  const [, scheme, authority = '', path = ''] = /^(https?):\/*([^/]*)(.*)$/is.exec(reference) ?? [];
  const at = authority.lastIndexOf('@');
  const url = scheme === undefined ? undefined : parseUrl(`${scheme}://${authority.slice(at + 1).toLowerCase()}`);
  if (url === undefined || !HOST.test(url.host) || url.port === 0 || url.port > 65_535) return undefined;
  const login = unescapeUrl(authority.slice(0, Math.max(at, 0)));
  const address = { ...url, path: normalize(path || '/', query), fragment };
  return login === '' ? address : { ...address, login: login.includes(':') ? login : `${login}:` };
}

/** Removes `.` and `..` segments. */
function normalize(path: string, query: string): string {
  const segments = path.split('/').slice(1);
  const kept: string[] = [];
  for (const segment of segments) {
    if (segment === '..') kept.pop();
    else if (segment !== '.') kept.push(segment);
  }
  if (/^\.\.?$/.test(segments.at(-1) ?? '')) kept.push('');
  return escapeUnsafe(`/${kept.join('/')}${query}`);
}

export const percentEncode = (text: string): string =>
  Array.from(textToBytes(text), (byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');

const escapeUnsafe = (text: string): string => text.replace(/[^!-~]+|["<>]/g, percentEncode);
