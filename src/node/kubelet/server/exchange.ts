import { unescapeUrl } from '../../../lib/url.ts';
import type { Exchange } from '../../../sim/net/http.ts';

export type Query = ReadonlyMap<string, readonly string[]>;

export function parseQuery(text: string): Query {
  const query = new Map<string, string[]>();
  for (const pair of text.split('&')) {
    if (pair === '') continue;
    const at = pair.indexOf('=');
    const decode = (part: string): string => unescapeUrl(part.replace(/\+/g, ' '));
    const name = decode(at < 0 ? pair : pair.slice(0, at));
    const values = query.get(name) ?? [];
    values.push(at < 0 ? '' : decode(pair.slice(at + 1)));
    query.set(name, values);
  }
  return query;
}

export function isOn(query: Query, name: string): boolean {
  const value = query.get(name)?.[0];
  return value === '1' || value === 'true';
}

export function plain(exchange: Exchange, status: number, text: string): void {
  exchange.respond(status, `${text}\n`, { 'content-type': 'text/plain; charset=utf-8' });
}
