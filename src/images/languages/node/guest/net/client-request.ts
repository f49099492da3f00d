// A request of `http` or `https`. It leaves with its whole body at `end`.
import type { ResponseEvent, TlsSettings } from '../../protocol-net.ts';
import { Buffer } from '../buffer.ts';
import { nodeError } from '../host.ts';
import { nextTick } from '../ticks.ts';
import { clearTimeout, setTimeout } from '../timers.ts';
import { URL } from '../url.ts';
import { whenAborted, type AbortSignal } from './abort.ts';
import { IncomingMessage, Socket } from './incoming-message.ts';
import { OutgoingMessage, type HeaderList } from './outgoing-message.ts';
import { clientTls, sendRequest } from './send-request.ts';
import { errorOf, lengthHeader, portOf, STATUS_CODES, TOKEN, type TlsOptions } from './wire.ts';

/** Linux gives up after six repeats of its SYN. */
const CONNECT_TIMEOUT_SECONDS = 127;

export interface RequestOptions extends TlsOptions {
  readonly protocol?: string;
  readonly host?: string;
  readonly hostname?: string;
  readonly port?: number | string;
  readonly method?: string;
  readonly path?: string;
  readonly headers?: HeaderList;
  readonly auth?: string;
  readonly timeout?: number;
  readonly signal?: AbortSignal;
  readonly agent?: Agent | false;
}

/** It only holds options, such as `ca`. Every request has a connection of its own. */
export class Agent {
  readonly options: TlsOptions;

  constructor(options: TlsOptions = {}) {
    this.options = options;
  }

  destroy(): void {}
}

type ResponseListener = (response: IncomingMessage) => void;
export type RequestArgument = string | URL | RequestOptions | ResponseListener | undefined;

export function request(protocol: 'http:' | 'https:', args: readonly RequestArgument[]): ClientRequest {
  let options: RequestOptions = {};
  for (const one of args) {
    if (typeof one === 'string' || one instanceof URL) options = optionsOf(new URL(String(one)));
    else if (typeof one === 'object') options = { ...options, ...one };
  }
  if ((options.protocol ?? protocol) !== protocol) {
    const message = `Protocol "${options.protocol}" not supported. Expected "${protocol}"`;
    throw nodeError(TypeError, 'ERR_INVALID_PROTOCOL', message);
  }
  const made = new ClientRequest({ ...options, protocol });
  const listener = args.find((one) => typeof one === 'function');
  return listener === undefined ? made : made.once('response', listener);
}

function optionsOf({ protocol, hostname, port, pathname, search, username, password }: URL): RequestOptions {
  const auth = username === '' ? {} : { auth: decodeURIComponent(`${username}:${password}`) };
  return { protocol, hostname, port, path: pathname + search, ...auth };
}

export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly #port: number;
  readonly #tls: TlsSettings | null;
  #body = '';
  #response: IncomingMessage | undefined;
  #disconnect = (): void => {};
  #timeout = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(options: RequestOptions) {
    super();
    const isSecure = options.protocol === 'https:';
    const usualPort = isSecure ? 443 : 80;
    this.method = String(options.method || 'GET').toUpperCase();
    this.path = String(options.path || '/');
    this.host = String(options.hostname || options.host || 'localhost');
    this.#port = portOf(options.port || usualPort);
    this.#tls = isSecure ? clientTls({ ...options, ...(options.agent || undefined)?.options }) : null;
    if (!TOKEN.test(this.method))
      throw nodeError(TypeError, 'ERR_INVALID_HTTP_TOKEN', `Method must be a valid HTTP token ["${options.method}"]`);
    if (/[^\x21-\xff]/.test(this.path))
      throw nodeError(TypeError, 'ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters');
    this.addHeaders(options.headers);
    if (!this.hasHeader('host'))
      this.setHeader('host', this.#port === usualPort ? this.host : `${this.host}:${this.#port}`);
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`);
    this.setTimeout(options.timeout ?? 0);
    const aborted = (cause: unknown): Error =>
      Object.assign(new Error('The operation was aborted', { cause }), { name: 'AbortError', code: 'ABORT_ERR' });
    this.once(
      'close',
      whenAborted(options.signal, (cause) => this.destroy(aborted(cause))),
    );
  }

  /** The event `timeout` follows this time without any data. It ends nothing by itself. */
  setTimeout(milliseconds: number, listener?: () => void): this {
    if (listener !== undefined) this.once('timeout', listener);
    this.#timeout = milliseconds;
    this.#restartTimer();
    return this;
  }

  abort(): void {
    this.destroy();
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.#close();
    const response = this.#response;
    const failure =
      error ?? (response === undefined ? errorOf({ message: 'socket hang up', code: 'ECONNRESET' }) : null);
    nextTick(() => {
      if (failure !== null) this.emit('error', failure);
      if (response?.complete === false && !response.destroyed) response.emit('aborted');
      this.emit('close');
      if (response?.complete === false) response.destroy(errorOf({ message: 'aborted', code: 'ECONNRESET' }));
    });
    return this;
  }

  protected sendPart(text: string): void {
    this.headersSent = true;
    this.#body += text;
  }

  protected sendLast(text: string): void {
    this.sendPart(text);
    if (this.destroyed) return;
    const { host, method, path } = this;
    const [port, body, tls] = [this.#port, this.#body, this.#tls];
    const length = lengthHeader(method, body);
    const headers = { connection: 'keep-alive', ...this.wireHeaders(), ...length };
    this.#disconnect = sendRequest(
      { host, port, method, path, headers, body, tls, connectTimeoutSeconds: CONNECT_TIMEOUT_SECONDS },
      (event) => this.#receive(event),
    );
    nextTick(() => this.emit('finish'));
  }

  #receive(event: ResponseEvent): void {
    this.#restartTimer();
    switch (event.type) {
      case 'head': {
        const socket = new Socket(event.remote, '', this.#tls !== null, () => this.destroy());
        const response = new IncomingMessage(socket, event.headers);
        response.statusCode = event.status;
        response.statusMessage = STATUS_CODES[event.status] ?? 'unknown';
        this.#response = response;
        if (!this.emit('response', response)) response.resume();
        return;
      }
      case 'data':
        return this.#response?.push(this.method === 'HEAD' ? '' : event.text);
      case 'end':
        this.#response?.push(null);
        return void this.destroy();
      case 'error':
        return void this.destroy(this.#response === undefined ? errorOf(event.error) : undefined);
    }
  }

  #restartTimer(): void {
    clearTimeout(this.#timer);
    if (this.#timeout > 0 && !this.destroyed)
      this.#timer = setTimeout(() => this.emit('timeout'), this.#timeout).unref();
  }

  #close(): void {
    this.destroyed = true;
    clearTimeout(this.#timer);
    this.#disconnect();
  }
}
