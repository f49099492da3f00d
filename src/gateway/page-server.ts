import { createReadStream, readFileSync, statSync } from 'node:fs';
import { createServer, type OutgoingHttpHeaders, type Server } from 'node:http';
import { extname, join, sep } from 'node:path';
import { pipeline } from 'node:stream';
import { isolation } from './isolation.ts';
import type { PageDoor } from './page-door.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.ttf': 'font/ttf',
  '.json': 'application/json',
  '.png': 'image/png',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
};

/** Serves the built page in the folder `site`. The door opens later than the server, because it needs the server's address. */
export function createPageServer(site: string, door: () => PageDoor | undefined): Server {
  const index = join(site, 'index.html');
  const headers = commonHeaders(readFileSync(index, 'utf8'));
  const server = createServer((request, response) => {
    const file = request.method === 'GET' || request.method === 'HEAD' ? fileOf(site, request.url ?? '/') : undefined;
    if (file === undefined) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    const hasHash = file.startsWith(join(site, 'assets', sep));
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      'cache-control': hasHash ? 'public, max-age=31536000, immutable' : file === index ? 'no-store' : 'no-cache',
      ...headers,
    });
    if (request.method === 'HEAD') return void response.end();
    // A failed read ends the connection, which tells the browser.
    if (file !== index) return void pipeline(createReadStream(file), response, () => undefined);
    const html = readFileSync(index, 'utf8');
    response.end(door()?.html(request, html) ?? html);
  });
  server.on('upgrade', (request, socket, head) => {
    if (door()?.upgrade(request, socket, head) !== true) socket.destroy();
  });
  return server;
}

function commonHeaders(html: string): OutgoingHttpHeaders {
  // Workers get their policy from a header, because they ignore the page's meta element.
  const policy = /http-equiv="Content-Security-Policy"\s+content="([^"]+)"/.exec(html)?.[1];
  return {
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    ...isolation,
    // Another site could otherwise show the page in a frame and trick users into clicks.
    ...(policy === undefined ? {} : { 'content-security-policy': `${policy}; frame-ancestors 'none'` }),
  };
}

/** An invalid path counts as a missing file. */
function fileOf(site: string, url: string): string | undefined {
  try {
    const path = join(site, sep, decodeURIComponent(url.split('?')[0] ?? '/'));
    if (!path.startsWith(join(site, sep))) return undefined;
    const file = statSync(path).isDirectory() ? join(path, 'index.html') : path;
    return statSync(file).isFile() ? file : undefined;
  } catch {
    return undefined;
  }
}
