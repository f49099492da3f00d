// The global `fetch` with Request and Response. Models undici.
import type { ResponseEvent, SystemError, WireHeaders } from '../../protocol-net.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { URL } from '../url.ts';
import { AbortSignal, whenAborted } from './abort.ts';
import { Body, ReadableStream, streamOf, wholeText } from './body.ts';
import { Headers, type HeadersInit } from './headers.ts';
import { clientTls, sendRequest } from './send-request.ts';
import { errorOf, lengthHeader, splitCookies, STATUS_CODES, TOKEN } from './wire.ts';

const CONNECT_TIMEOUT_SECONDS = 10;
const HEADERS_TIMEOUT = 300_000;
const MAX_REDIRECTS = 20;
const REDIRECTS = [301, 302, 303, 307, 308];
const USUAL_HEADERS = {
  connection: 'keep-alive',
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
};

interface RequestInit {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly redirect?: string;
  readonly signal?: AbortSignal | null;
}

export class Request extends Body {
  readonly url: string;
  readonly method: string;
  readonly headers: Headers;
  readonly redirect: string;
  readonly signal: AbortSignal;

  constructor(input: Request | URL | string, init?: RequestInit | null) {
    const base = input instanceof Request ? input : undefined;
    const headers = new Headers(init?.headers ?? base?.headers);
    super(streamOf(init?.body ?? base?.body, headers));
    const method = String(init?.method ?? base?.method ?? 'GET');
    if (!TOKEN.test(method)) throw new TypeError(`'${method}' is not a valid HTTP method.`);
    this.url = parseUrl(input instanceof Request ? input.url : String(input)).href;
    this.method = /^(?:delete|get|head|options|post|put)$/i.test(method) ? method.toUpperCase() : method;
    this.headers = headers;
    this.redirect = init?.redirect ?? base?.redirect ?? 'follow';
    this.signal = init?.signal ?? base?.signal ?? new AbortSignal();
    if (this.body !== null && (this.method === 'GET' || this.method === 'HEAD'))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
  }
}

interface ResponseInit {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: HeadersInit;
}

export class Response extends Body {
  readonly status: number;
  readonly statusText: string;
  readonly headers: Headers;
  readonly ok: boolean;
  redirected = false;
  url = '';

  constructor(body?: unknown, { status = 200, statusText = '', headers: given }: ResponseInit = {}) {
    const headers = new Headers(given);
    super(streamOf(body, headers));
    this.status = status;
    this.statusText = statusText;
    this.headers = headers;
    this.ok = status >= 200 && status < 300;
  }

  static json(value: unknown, init: ResponseInit = {}): Response {
    const headers = new Headers(init.headers);
    if (!headers.has('content-type')) headers.set('content-type', 'application/json');
    return new Response(JSON.stringify(value), { ...init, headers });
  }

  clone(): Response {
    if (this.bodyUsed) throw new TypeError('Response.clone: Body has already been consumed.');
    return Object.assign(new Response(this.body?.copy(), this), { url: this.url, redirected: this.redirected });
  }
}

export async function fetch(input: Request | URL | string, init?: RequestInit): Promise<Response> {
  const request = new Request(input, init);
  const { headers, redirect, signal } = request;
  let { method } = request;
  let url = new URL(request.url);
  let body = await wholeText(request);
  for (let redirects = 0; ; redirects++) {
    const response = await exchange(url, method, headers, body, signal);
    const location = REDIRECTS.includes(response.status) ? response.headers.get('location') : null;
    if (location === null || redirect === 'manual')
      return Object.assign(response, { url: url.href.replace(/#.*/, ''), redirected: redirects > 0 });
    await response.body?.cancel();
    if (redirect === 'error') throw failed(new Error('unexpected redirect'));
    if (redirects === MAX_REDIRECTS) throw failed(new Error('redirect count exceeded'));
    if (response.status === 303 ? method !== 'HEAD' : response.status < 303 && method === 'POST') {
      [method, body] = ['GET', ''];
      headers.delete('content-type');
    }
    const next = parseUrl(location, url.href);
    if (next.origin !== url.origin) for (const name of ['authorization', 'cookie']) headers.delete(name);
    url = next;
  }
}

function parseUrl(text: string, base?: string): URL {
  try {
    return new URL(text, base);
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${text}`, { cause });
  }
}

const failed = (cause: unknown): TypeError => new TypeError('fetch failed', { cause });

const undiciError = (name: string, code: string, message: string): Error =>
  Object.assign(new Error(message), { name, code });

function causeOf(error: SystemError): Error {
  if (error.code === 'ETIMEDOUT' && error.syscall === 'connect')
    return undiciError('ConnectTimeoutError', 'UND_ERR_CONNECT_TIMEOUT', 'Connect Timeout Error');
  const isHangUp = error.message === 'socket hang up';
  return isHangUp ? undiciError('SocketError', 'UND_ERR_SOCKET', 'other side closed') : errorOf(error);
}

/** Resolves with the head of the answer. Its body may follow later. */
function exchange(url: URL, method: string, given: Headers, body: string, signal: AbortSignal): Promise<Response> {
  signal.throwIfAborted();
  const isSecure = url.protocol === 'https:';
  if (!isSecure && url.protocol !== 'http:') throw failed(new Error('unknown scheme'));
  const length = lengthHeader(method, body);
  const request = {
    host: url.hostname,
    port: Number(url.port || (isSecure ? 443 : 80)),
    method,
    path: url.pathname + url.search,
    headers: { ...USUAL_HEADERS, ...Object.fromEntries(given), host: url.host, ...length },
    body,
    tls: isSecure ? clientTls({}) : null,
    connectTimeoutSeconds: CONNECT_TIMEOUT_SECONDS,
  };
  return new Promise((resolve, reject) => {
    const stream = new ReadableStream(() => close());
    const disconnect = sendRequest(request, receive);
    const late = (): Error => undiciError('HeadersTimeoutError', 'UND_ERR_HEADERS_TIMEOUT', 'Headers Timeout Error');
    const timer = setTimeout(() => fail(failed(late())), HEADERS_TIMEOUT);
    const ignoreSignal = whenAborted(signal, fail);

    function close(): void {
      disconnect();
      clearTimeout(timer);
      ignoreSignal();
    }
    function fail(error: unknown, inBody = error): void {
      close();
      reject(error);
      stream.finish({ error: inBody });
    }
    function receive(event: ResponseEvent): void {
      if (event.type === 'data') return stream.push(event.text);
      if (event.type === 'error') {
        const cause = causeOf(event.error);
        return fail(failed(cause), new TypeError('terminated', { cause }));
      }
      if (event.type === 'end') {
        close();
        return stream.finish();
      }
      clearTimeout(timer);
      const { status, headers } = event;
      const isEmpty = method === 'HEAD' || status === 204 || status === 304;
      const init = { status, statusText: STATUS_CODES[status] ?? 'unknown', headers: pairsOf(headers) };
      resolve(new Response(isEmpty ? null : stream, init));
    }
  });
}

/** Other programs may send headers that the class Headers refuses. */
function pairsOf(headers: WireHeaders): [string, string][] {
  return Object.entries(headers)
    .filter(([name, value]) => TOKEN.test(name) && !/[\r\n\0]/.test(value))
    .flatMap(([name, value]) =>
      (name.toLowerCase() === 'set-cookie' ? splitCookies(value) : [value]).map((one): [string, string] => [name, one]),
    );
}
