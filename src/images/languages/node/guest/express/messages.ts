// Express gives Node's request and response these prototypes, so neither class has fields of its own.
import { api as fs } from '../modules/fs.ts';
import { api as paths } from '../modules/path.ts';
import { IncomingMessage } from '../net/incoming-message.ts';
import type { HeaderValue } from '../net/outgoing-message.ts';
import { ServerResponse } from '../net/server-response.ts';
import { lengthOf, STATUS_CODES, textOf } from '../net/wire.ts';
import type { Params } from './route-path.ts';
import { encodeUrl, escapeHtml, httpError, isOfType, parseQuery, typeOf, withCharset } from './text.ts';

export type Next = (error?: unknown) => void;

export interface Settings {
  readonly settings: Record<string, unknown>;
}

export class Request extends IncomingMessage {
  declare app: Settings;
  declare res: Response;
  declare next: Next;
  declare baseUrl: string | undefined;
  declare originalUrl: string | undefined;
  declare params: Params | undefined;
  declare route: { readonly path: unknown } | undefined;
  declare body: unknown;

  get path(): string {
    return this.url.split('?')[0] ?? '';
  }

  get query(): Record<string, string | string[]> {
    return parseQuery(this.url.slice(this.path.length + 1));
  }

  get protocol(): string {
    return forwarded(this, 'proto') ?? (this.socket.encrypted ? 'https' : 'http');
  }

  get secure(): boolean {
    return this.protocol === 'https';
  }

  get ip(): string {
    return forwarded(this, 'for') ?? this.socket.remoteAddress;
  }

  get host(): string | undefined {
    return forwarded(this, 'host') ?? this.get('host');
  }

  get hostname(): string | undefined {
    return this.host?.replace(/:\d+$/, '');
  }

  get(name: string): string | undefined {
    return this.headers[name.toLowerCase().replace('referrer', 'referer')]?.toString();
  }

  header(name: string): string | undefined {
    return this.get(name);
  }

  is(...types: (string | string[])[]): string | false | null {
    if (this.get('content-length') === undefined) return null;
    return types.flat().find((type) => isOfType(this.get('content-type'), type)) ?? false;
  }
}

function forwarded(request: Request, name: string): string | undefined {
  return request.app.settings['trust proxy'] ? request.get(`x-forwarded-${name}`)?.split(',')[0]?.trim() : undefined;
}

interface CookieOptions {
  readonly path?: string;
  readonly maxAge?: number;
  readonly httpOnly?: boolean;
  readonly secure?: boolean;
}

export class Response extends ServerResponse {
  declare req: Request;
  declare app: Settings;
  declare locals: object | undefined;

  status(code: number): this {
    if (!Number.isInteger(code))
      throw new TypeError(`Invalid status code: ${JSON.stringify(code)}. Status code must be an integer.`);
    if (code < 100 || code > 999)
      throw new RangeError(`Invalid status code: ${code}. Status code must be greater than 99 and less than 1000.`);
    this.statusCode = code;
    return this;
  }

  sendStatus(code: number): this {
    return this.status(code)
      .type('txt')
      .send(STATUS_CODES[code] ?? String(code));
  }

  set(name: string | Readonly<Record<string, HeaderValue>>, value?: HeaderValue): this {
    if (typeof name !== 'string') for (const [one, its] of Object.entries(name)) this.set(one, its);
    else if (name.toLowerCase() === 'content-type') this.type(String(value));
    else this.setHeader(name, Array.isArray(value) ? value.map(String) : String(value));
    return this;
  }

  header(name: string | Readonly<Record<string, HeaderValue>>, value?: HeaderValue): this {
    return this.set(name, value);
  }

  append(name: string, value: HeaderValue): this {
    return this.appendHeader(name, value);
  }

  get(name: string): HeaderValue | undefined {
    return this.getHeader(name);
  }

  type(type: string): this {
    return this.setHeader('content-type', withCharset(type.includes('/') ? type : typeOf(type)));
  }

  contentType(type: string): this {
    return this.type(type);
  }

  send(body?: unknown): this {
    const isBytes = body instanceof Uint8Array;
    if (typeof body !== 'string' && !isBytes && body !== undefined && body !== null) return this.json(body);
    const type = this.get('content-type')?.toString();
    if (typeof body === 'string') this.type(type === undefined ? 'html' : `${type.split(';')[0]}; charset=utf-8`);
    else if (isBytes && type === undefined) this.type('bin');
    const text = isBytes ? textOf(body) : (body ?? '');
    if (this.statusCode === 204 || this.statusCode === 304) this.removeHeader('content-type');
    else this.set('content-length', lengthOf(text));
    return this.end(text);
  }

  json(value: unknown): this {
    const spaces = this.app.settings['json spaces'];
    if (!this.hasHeader('content-type')) this.type('json');
    return this.send(JSON.stringify(value, null, typeof spaces === 'number' ? spaces : 0));
  }

  location(url: string): this {
    return this.set('location', encodeUrl(url));
  }

  redirect(first: number | string, second = ''): void {
    const [status, url] = typeof first === 'number' ? [first, second] : [302, first];
    const isHtml = this.req.get('accept')?.includes('text/html') === true;
    const text = `${STATUS_CODES[status]}. Redirecting to ${encodeUrl(url)}`;
    this.status(status).location(url).set('vary', 'Accept');
    this.type(isHtml ? 'html' : 'text').send(isHtml ? `<p>${escapeHtml(text)}</p>` : text);
  }

  cookie(name: string, value: unknown, { path = '/', maxAge, httpOnly, secure }: CookieOptions = {}): this {
    const text = typeof value === 'string' || typeof value === 'number' ? value : `j:${JSON.stringify(value)}`;
    const age = maxAge === undefined ? '' : `; Max-Age=${Math.floor(maxAge / 1000)}`;
    const flags = `${httpOnly ? '; HttpOnly' : ''}${secure ? '; Secure' : ''}`;
    return this.append('set-cookie', `${name}=${encodeURIComponent(text)}${age}; Path=${path}${flags}`);
  }

  sendFile(path: string, options?: { readonly root?: string } | Next, callback?: Next): void {
    const { root } = typeof options === 'function' ? {} : (options ?? {});
    const done = typeof options === 'function' ? options : callback;
    const fail = done ?? this.req.next;
    if (root === undefined && !paths.isAbsolute(path))
      throw new TypeError('path must be absolute or specify root to res.sendFile');
    if ((root === undefined ? path : paths.normalize(`./${path}`)).split('/').includes('..'))
      return fail(httpError(403, 'Forbidden'));
    const file = root === undefined ? path : paths.join(root, path);
    if (!isFile(file)) return fail(httpError(404, `ENOENT: no such file or directory, stat '${file}'`));
    if (!this.hasHeader('content-type')) this.type(typeOf(file));
    if (!this.hasHeader('cache-control')) this.set('cache-control', 'public, max-age=0');
    this.send(fs.readFileSync(file));
    done?.();
  }

  render(): never {
    throw new Error("Kubarium's Express has no view engines. Use res.send or res.sendFile.");
  }
}

export const isFile = (path: string): boolean => fs.existsSync(path) && fs.statSync(path)?.isFile() === true;
