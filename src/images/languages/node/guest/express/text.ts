// Content types, queries and pages as Express writes them.
import type { ServerResponse } from '../net/server-response.ts';
import { URLSearchParams } from '../search-params.ts';

const TYPES = new Map(
  Object.entries({
    css: 'text/css',
    csv: 'text/csv',
    gif: 'image/gif',
    htm: 'text/html',
    html: 'text/html',
    ico: 'image/vnd.microsoft.icon',
    jpeg: 'image/jpeg',
    jpg: 'image/jpeg',
    js: 'text/javascript',
    json: 'application/json',
    md: 'text/markdown',
    mjs: 'text/javascript',
    png: 'image/png',
    svg: 'image/svg+xml',
    text: 'text/plain',
    txt: 'text/plain',
    urlencoded: 'application/x-www-form-urlencoded',
    xml: 'application/xml',
    yaml: 'text/yaml',
    yml: 'text/yaml',
  }),
);

/** The type of a file's name, of an extension, or of a short name such as `json`. */
export function typeOf(name: string): string {
  return TYPES.get(name.slice(name.lastIndexOf('.') + 1).toLowerCase()) ?? 'application/octet-stream';
}

/** `wanted`: `json`, `application/json`, or a pattern such as `text/*`. */
export function isOfType(header: string | undefined, wanted: string): boolean {
  const actual = (header?.split(';')[0] ?? '').trim().toLowerCase().split('/');
  const parts = (wanted.includes('/') ? wanted : typeOf(wanted)).split('/');
  return header !== undefined && parts.every((part, i) => part === '*' || part === actual[i]);
}

export function withCharset(type: string): string {
  return /^text\/|^application\/json/.test(type) && !/charset/i.test(type) ? `${type}; charset=utf-8` : type;
}

/** A repeated name gets a list. */
export function parseQuery(text: string): Record<string, string | string[]> {
  const values = new Map<string, string | string[]>();
  for (const [name, value] of new URLSearchParams(text)) {
    const old = values.get(name);
    values.set(name, old === undefined ? value : [old, value].flat());
  }
  return Object.fromEntries(values);
}

/** Keeps the escapes that the text has already. */
export const encodeUrl = (url: string): string => encodeURI(url).replace(/%25([\da-f]{2})/gi, '%$1');

const ENTITIES: Readonly<Record<string, string>> = { '&': 'amp', '<': 'lt', '>': 'gt', '"': 'quot', "'": '#39' };

export const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (sign) => `&${ENTITIES[sign]};`);

export function httpError(status: number, message: string, cause: Error = new Error(message)): Error {
  return Object.assign(cause, { message, status, statusCode: status, expose: status < 500 });
}

/** The page of Express's own errors and redirects. */
export function sendPage(response: ServerResponse, status: number, title: string, text: string): void {
  const shown = escapeHtml(text).replaceAll('\n', '<br>').replaceAll('  ', ' &nbsp;');
  response.statusCode = status;
  response.removeHeader('content-length');
  response.setHeader('content-security-policy', "default-src 'none'");
  response.setHeader('x-content-type-options', 'nosniff');
  response.setHeader('content-type', 'text/html; charset=utf-8');
  response.end(
    `<!DOCTYPE html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n<pre>${shown}</pre>\n</body>\n</html>\n`,
  );
}
