import { createReadStream, readFileSync, statSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { extname, join, sep } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { SINGLE_FILE } from '../lib/carried-contents.ts';
import { CompressedFiles, encodingFor } from './compression.ts';
import { isolation } from './isolation.ts';
import type { PageGateway } from './page-gateway.ts';

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.ttf': 'font/ttf',
  '.json': 'application/json',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webp': 'image/webp',
};
/** These formats have a compression of their own. */
const COMPRESSED_TYPES: ReadonlySet<string> = new Set(['.woff2', '.webp']);

/** The additions of a server to the built page. */
export type PageExtras = Pick<PageGateway, 'html' | 'upgrade'>;

/** Serves the built page in the folder `site`. The gateway opens later than the server, because it needs the server's address. */
export function createPageServer(site: string, gateway: () => PageExtras | undefined): Server {
  const server = createServer(createSiteHandler(site, { html: (html) => gateway()?.html(html) ?? html }));
  server.on('upgrade', (request, socket, head) => {
    if (gateway()?.upgrade(request, socket, head) !== true) socket.destroy();
  });
  return server;
}

export interface SiteOptions {
  /** Adds this server's elements to index.html. */
  readonly html: PageExtras['html'];
  /** The file for the path `/`. */
  readonly front?: string;
  /** Browsers come over a network, with plain http. They cannot isolate the page. */
  readonly isRemote?: boolean;
}

export function createSiteHandler(
  site: string,
  { html, front = 'index.html', isRemote = false }: SiteOptions,
): RequestListener {
  const index = join(site, 'index.html');
  const page = readFileSync(index, 'utf8');
  // Another site could show the page in a frame and trick users into clicks. embed.html has no gateway.
  const headers = commonHeaders(page, "; frame-ancestors 'none'");
  const embedHeaders = { ...commonHeaders(page, ''), 'cross-origin-resource-policy': 'cross-origin' };
  const compressed = new CompressedFiles();
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = (request.url ?? '/').replace(/^\/(?=\?|$)/, `/${front}`);
    const file = request.method === 'GET' || request.method === 'HEAD' ? fileOf(site, url) : undefined;
    if (file === undefined) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('not found\n');
    const hasHash = file.startsWith(join(site, 'assets', sep));
    const head = {
      'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      'cache-control': hasHash ? 'public, max-age=31536000, immutable' : file === index ? 'no-store' : 'no-cache',
      ...(file === join(site, 'embed.html') ? embedHeaders : headers),
      // The site's policy would block its inline script.
      ...(file === join(site, SINGLE_FILE) && { 'content-disposition': 'attachment' }),
      ...(isRemote ? {} : isolation),
    };
    if (file !== index) return sendFile(request, response, file, head, compressed);
    const body = html(readFileSync(index, 'utf8'));
    response.writeHead(200, { ...head, 'content-length': Buffer.byteLength(body) }).end(body);
  };
  // A new build can remove a file while it is read. The end of the connection tells the browser.
  return (request, response) => void serve(request, response).catch(() => response.destroy());
}

async function sendFile(
  request: IncomingMessage,
  response: ServerResponse,
  file: string,
  headers: OutgoingHttpHeaders,
  compressed: CompressedFiles,
): Promise<void> {
  const { size, mtimeMs } = statSync(file);
  // A weak tag stands for all encodings of the file.
  const etag = `W/"${size}-${mtimeMs}"`;
  const head = { ...headers, etag, vary: 'accept-encoding' };
  if (request.headers['if-none-match']?.includes(etag) === true) return void response.writeHead(304, head).end();
  const isCompressed = COMPRESSED_TYPES.has(extname(file)) || file.endsWith(SINGLE_FILE);
  const encoding = isCompressed ? undefined : encodingFor(request, ['br', 'gzip']);
  if (encoding !== undefined) {
    const body = await compressed.read(file, etag, encoding);
    // Node leaves out the body for HEAD.
    response.writeHead(200, { ...head, 'content-encoding': encoding, 'content-length': body.length }).end(body);
    return;
  }
  response.writeHead(200, { ...head, 'content-length': size });
  if (request.method === 'HEAD') response.end();
  else await pipeline(createReadStream(file), response);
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
