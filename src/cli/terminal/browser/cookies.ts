// Models RFC 6265, without SameSite and without the list of public suffixes.
import { parseSetCookie } from 'cookie';
import { fromCivil, SECOND } from '../../../lib/time.ts';
import type { Url } from '../../../lib/url.ts';
import type { Micros } from '../../../sim/env.ts';
import { isAddress } from '../../../unix/commands/name-lookup.ts';
import { isTrustworthy, withoutQuery } from './address.ts';
import { MAX_COOKIE_SIZE, MAX_COOKIES } from './limits.ts';

interface Cookie {
  readonly pair: string;
  readonly domain: string;
  readonly includesSubdomains: boolean;
  readonly path: string;
  readonly isSecure: boolean;
  readonly expires: Micros;
}

const EXPIRES = /;\s*expires\s*=([^;]*)/gi;
const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');

export class CookieJar {
  /** By domain, path and name, oldest first. */
  readonly #cookies = new Map<string, Cookie>();

  /** The network joins several Set-Cookie headers with commas, and a date contains one too. */
  store(header: string, url: Url, now: Micros): void {
    for (const line of header.split(/, (?=[^;,=\s]+=)/)) if (line.length <= MAX_COOKIE_SIZE) this.#set(line, url, now);
  }

  #set(line: string, url: Url, now: Micros): void {
    const { host, path: requested } = url;
    // The library would parse Expires with Date, which simulated code can't use.
    const parsed = parseSetCookie(line.replace(EXPIRES, ''), { decode: (value) => value });
    const { name, value = '', maxAge, secure = false } = parsed;
    const domain = parsed.domain?.replace(/^\./, '').toLowerCase() || undefined;
    if (name === '' || (domain !== undefined && !isWithin(host, domain))) return;
    if (secure && !isTrustworthy(url)) return;
    const folder = withoutQuery(requested).split('/').slice(0, -1).join('/') || '/';
    const cookie: Cookie = {
      pair: `${name}=${value}`,
      domain: domain ?? host,
      includesSubdomains: domain !== undefined,
      path: parsed.path?.startsWith('/') ? parsed.path : folder,
      isSecure: secure,
      expires: maxAge === undefined ? expiryIn(line) : now + maxAge * SECOND,
    };
    const key = `${cookie.domain};${cookie.path};${name}`;
    if (cookie.expires > now) this.#cookies.set(key, cookie);
    else this.#cookies.delete(key);
    const [oldest = ''] = this.#cookies.keys();
    if (this.#cookies.size > MAX_COOKIES) this.#cookies.delete(oldest);
  }

  /** The Cookie header of a request, or an empty string. */
  headerFor(url: Url, now: Micros): string {
    const { host, path } = url;
    return [...this.#cookies.values()]
      .filter((cookie) => cookie.expires > now && (!cookie.isSecure || isTrustworthy(url)))
      .filter(({ domain, includesSubdomains }) => (includesSubdomains ? isWithin(host, domain) : host === domain))
      .filter((cookie) => cookie.path === withoutQuery(path) || path.startsWith(cookie.path.replace(/\/?$/, '/')))
      .sort((a, b) => b.path.length - a.path.length)
      .map(({ pair }) => pair)
      .join('; ');
  }
}

const isWithin = (host: string, domain: string): boolean =>
  host === domain || (!isAddress(host) && domain.includes('.') && host.endsWith(`.${domain}`));

/** Reads `Expires=Wed, 21 Oct 2026 07:28:00 GMT`, and the older `21-Oct-26`. Without a date, a cookie lasts as long as the browser. */
function expiryIn(line: string): Micros {
  const date = [...line.matchAll(EXPIRES)].at(-1)?.[1] ?? '';
  const [, day, name = '', digits, ...clock] =
    /(\d\d?)[ -](\w{3})[ -](\d{4}|\d\d) (\d\d):(\d\d):(\d\d)/.exec(date) ?? [];
  const month = MONTHS.indexOf(name.toLowerCase()) + 1;
  if (month === 0) return Infinity;
  let year = Number(digits);
  if (year < 100) year += year < 70 ? 2000 : 1900;
  return fromCivil(year, month, Number(day), ...clock.map(Number));
}
