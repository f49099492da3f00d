import { createReadStream, readFileSync, statSync } from 'node:fs';
import { createServer, type OutgoingHttpHeaders, type RequestListener, type Server } from 'node:http';
import { extname, join, sep } from 'node:path';
import { pipeline } from 'node:stream';
import { gzipSync } from 'node:zlib';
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

/** The additions of a server to the built page. */
export type PageExtras = Pick<PageDoor, 'html' | 'upgrade'>;

/** Serves the built page in the folder `site`. The door opens later than the server, because it needs the server's address. */
export function createPageServer(site: string, door: () => PageExtras | undefined): Server {
  const server = createServer(
    createSiteHandler(site, { html: (request, html) => door()?.html(request, html) ?? html }),
  );
  server.on('upgrade', (request, socket, head) => {
    if (door()?.upgrade(request, socket, head) !== true) socket.destroy();
  });
  return server;
}

export interface SiteOptions {
  /** Changes index.html for a request. */
  readonly html: PageExtras['html'];
  /** The file for the path `/`. */
  readonly front?: string;
  /** Browsers come over a network, with plain http. They get compressed files, and cannot isolate the page. */
  readonly isRemote?: boolean;
}

export function createSiteHandler(
  site: string,
  { html, front = 'index.html', isRemote = false }: SiteOptions,
): RequestListener {
  const index = join(site, 'index.html');
  const page = readFileSync(index, 'utf8');
  // Another site could show the page in a frame and trick users into clicks. embed.html has no door and no secret.
  const headers = commonHeaders(page, "; frame-ancestors 'none'");
  const embedHeaders = { ...commonHeaders(page, ''), 'cross-origin-resource-policy': 'cross-origin' };
  const compressed = new Map<string, Buffer>();
  return (request, response) => {
    const url = (request.url ?? '/').replace(/^\/(?=\?|$)/, `/${front}`);
    const file = request.method === 'GET' || request.method === 'HEAD' ? fileOf(site, url) : undefined;
    if (file === undefined) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    const hasHash = file.startsWith(join(site, 'assets', sep));
    const compresses = isRemote && hasHash && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '');
    if (compresses && !compressed.has(file)) compressed.set(file, gzipSync(readFileSync(file)));
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      'cache-control': hasHash ? 'public, max-age=31536000, immutable' : file === index ? 'no-store' : 'no-cache',
      ...(compresses ? { 'content-encoding': 'gzip', vary: 'accept-encoding' } : {}),
      ...(file === join(site, 'embed.html') ? embedHeaders : headers),
      ...(isRemote ? {} : isolation),
    });
    if (request.method === 'HEAD') return void response.end();
    if (compresses) return void response.end(compressed.get(file));
    // A failed read ends the connection, which tells the browser.
    if (file !== index) return void pipeline(createReadStream(file), response, () => undefined);
    response.end(html(request, readFileSync(index, 'utf8')));
  };
}

function commonHeaders(html: string, framing: string): OutgoingHttpHeaders {
  // Workers get their policy from a header, because they ignore the page's meta element.
  const policy = /http-equiv="Content-Security-Policy"\s+content="([^"]+)"/.exec(html)?.[1];
  return {
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
    ...(policy === undefined ? {} : { 'content-security-policy': `${policy}${framing}` }),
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
