// Parts that all web servers share.
import { toCivil } from '../../lib/time.ts';
import type { Exchange } from '../../sim/net/http.ts';

const two = (n: number): string => String(n).padStart(2, '0');
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `22/Nov/2026:13:21:48 +0000`: a time in access logs. */
export function logTime(micros: number): string {
  const t = toCivil(micros);
  return `${two(t.day)}/${MONTHS[t.month - 1]}/${t.year}:${two(t.hour)}:${two(t.minute)}:${two(t.second)} +0000`;
}

/** The combined log format. */
export function accessLine(exchange: Exchange, at: number, status: number, bytes: number, forwarded: boolean): string {
  const { method, path, headers } = exchange.request;
  const peer = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
  const extra = forwarded ? ` "${headers['x-forwarded-for'] ?? '-'}"` : '';
  return `${peer} - - [${logTime(at)}] "${method} ${path} HTTP/1.1" ${status} ${bytes} "${headers['referer'] ?? '-'}" "${headers['user-agent'] ?? '-'}"${extra}\n`;
}

export const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html',
  htm: 'text/html',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  txt: 'text/plain',
  xml: 'text/xml',
  svg: 'image/svg+xml',
};

export function cookieOf(headers: Readonly<Record<string, string>>, name: string): string | undefined {
  const pairs = (headers['cookie'] ?? '').split(';').map((pair) => pair.trim());
  return pairs.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1);
}
