import { compareStrings } from '../../../lib/order.ts';
import type { Env } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';

const ROOT = '/var/log';

/** GET /logs/: the machine's log files, as Go's file server shows them. Models Kubelet.ServeLogs. */
export function sendFile({ disk }: Env, exchange: Exchange, names: readonly string[]): void {
  const isFolder = names.at(-1) === '' || names.length === 0;
  const path = [ROOT, ...names.filter((name) => name !== '')].join('/');
  const text = isFolder || names.includes('..') ? undefined : disk.read(path);
  if (text !== undefined) return exchange.respond(200, text, { 'content-type': 'text/plain; charset=utf-8' });
  const inside = names.includes('..') ? [] : disk.list(`${path}/`).map((file) => file.slice(path.length + 1));
  if (inside.length === 0)
    return exchange.respond(404, '404 page not found\n', { 'content-type': 'text/plain; charset=utf-8' });
  if (!isFolder) return exchange.respond(301, '', { location: `${names.at(-1) ?? ''}/` });
  const entries = [...new Set(inside.map((file) => file.replace(/\/.*/, '/')))].sort(compareStrings);
  const links = entries.map((name) => `<a href="${encodeURI(name)}">${name}</a>\n`).join('');
  exchange.respond(
    200,
    `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links}</pre>\n`,
    { 'content-type': 'text/html; charset=utf-8' },
  );
}
