// The middleware that comes with Express: parsers of bodies, and static files.
import { api as paths } from '../modules/path.ts';
import { bytesOf } from '../net/wire.ts';
import { isFile } from './messages.ts';
import type { Middleware } from './router.ts';
import { encodeUrl, httpError, isOfType, parseQuery, sendPage } from './text.ts';

interface ParserOptions {
  readonly limit?: number | string;
  readonly type?: string | readonly string[];
  readonly strict?: boolean;
}

const UNITS: Readonly<Record<string, number>> = { kb: 1 << 10, mb: 1 << 20, gb: 1 << 30 };

function sizeOf(limit: number | string): number {
  return typeof limit === 'number' ? limit : parseFloat(limit) * (UNITS[limit.slice(-2).toLowerCase()] ?? 1);
}

const parser =
  (usualType: string, parse: (text: string, options: ParserOptions) => unknown) =>
  (options: ParserOptions = {}): Middleware =>
  (request, _response, next) => {
    const { limit = '100kb', type = usualType } = options;
    const length = request.get('content-length');
    const isWanted = [type].flat().some((one) => isOfType(request.get('content-type'), one));
    if (length === undefined || !isWanted || request.readableEnded) return next();
    if (Number(length) > sizeOf(limit))
      return next(Object.assign(httpError(413, 'request entity too large'), { type: 'entity.too.large' }));
    let body = '';
    request.setEncoding('bytes').on('data', (chunk: string) => (body += chunk));
    request.on('end', () => {
      try {
        request.body = parse(body, options);
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        return next(Object.assign(httpError(400, error.message, error), { body, type: 'entity.parse.failed' }));
      }
      next();
    });
  };

export const json = parser('json', (text, { strict = true }) => {
  if (text === '') return {};
  if (strict && !/^\s*[[{]/.test(text)) throw new SyntaxError('The body must be a JSON object or array');
  return JSON.parse(text);
});
export const raw = parser('application/octet-stream', bytesOf);
export const text = parser('text', (body) => body);
export const urlencoded = parser('urlencoded', parseQuery);

/** It passes on every request for which the folder has no file. Names that start with a dot stay hidden. */
export function serveStatic(root: string, { index = 'index.html' }: { index?: string | false } = {}): Middleware {
  const folder = paths.resolve(root);
  return (request, response, next) => {
    const path = decodedPath(request.path);
    if (path === undefined || /\/\.|\0/.test(path) || (request.method !== 'GET' && request.method !== 'HEAD'))
      return next();
    const file = paths.join(folder, path);
    if (isFile(file)) return response.sendFile(file);
    if (index === false || !isFile(paths.join(file, index))) return next();
    const [asked = '', ...query] = (request.originalUrl ?? '').split('?');
    if (asked.endsWith('/')) return response.sendFile(paths.join(file, index));
    const location = encodeUrl([`${asked.replace(/^\/+/, '/')}/`, ...query].join('?'));
    sendPage(response.set('location', location), 301, 'Redirecting', `Redirecting to ${location}`);
  };
}

function decodedPath(path: string): string | undefined {
  try {
    return decodeURIComponent(`/${path}`);
  } catch {
    return undefined;
  }
}
