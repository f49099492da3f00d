// A server of `http` or `https`.
import type { HttpServerCalls, ServerEvent, ServerRequest, TlsSettings } from '../../protocol-net.ts';
import { EventEmitter } from '../events.ts';
import { Handle, hostCalls, nodeError } from '../host.ts';
import { missing } from '../missing.ts';
import { nextTick } from '../ticks.ts';
import { IncomingMessage, Socket } from './incoming-message.ts';
import { ServerResponse } from './server-response.ts';
import { errorOf, lengthHeader, lowerCased, portOf, tlsOf, type TlsOptions } from './wire.ts';

const host = hostCalls<HttpServerCalls>();

export type RequestListener = (request: IncomingMessage, response: ServerResponse) => void;
type Callback = (error?: Error) => void;
type ListenArgument = number | string | { readonly port?: unknown; readonly host?: string } | Callback | undefined;

interface Address {
  readonly address: string;
  readonly family: string;
  readonly port: number;
}

export class Server extends EventEmitter {
  readonly #tls: TlsSettings | null;
  readonly #open = new Map<number, ServerResponse>();
  #handle: Handle<ServerEvent> | undefined;
  #address: Address | null = null;
  #keepsAlive = true;

  constructor(options?: TlsOptions | RequestListener, listener?: RequestListener, isSecure = false) {
    super();
    const settings = typeof options === 'function' ? {} : (options ?? {});
    const verifies = settings.requestCert === true && settings.rejectUnauthorized !== false;
    this.#tls = isSecure ? tlsOf(settings, verifies) : null;
    if (this.#tls !== null) host.checkKeyPair(this.#tls.cert ?? '', this.#tls.key ?? '');
    const answer = typeof options === 'function' ? options : listener;
    if (answer !== undefined) this.on('request', answer);
  }

  get listening(): boolean {
    return this.#address !== null;
  }

  listen(...args: ListenArgument[]): this {
    if (this.listening)
      throw nodeError(
        Error,
        'ERR_SERVER_ALREADY_LISTEN',
        'Listen method has been called more than once without closing.',
      );
    const [first, second] = args;
    const { port, host: name = '' } =
      typeof first === 'object' && first !== null
        ? first
        : { port: typeof first === 'function' ? 0 : first, host: typeof second === 'string' ? second : '' };
    const number = portOf(port ?? 0);
    const callback = args.find((one) => typeof one === 'function');
    const handle: Handle<ServerEvent> = new Handle((event) => this.#receive(handle, event));
    try {
      const { address, port: bound } = host.httpListen(handle.id, String(name), number, this.#tls);
      this.#address = { address, family: address === '::' ? 'IPv6' : 'IPv4', port: bound };
    } catch (error) {
      handle.close();
      nextTick(() => this.emit('error', error));
      return this;
    }
    if (callback !== undefined) this.once('listening', callback);
    if (!this.#keepsAlive) handle.unref();
    this.#handle = handle;
    return this;
  }

  address(): Address | null {
    return this.#address;
  }

  close(callback?: Callback): this {
    const error = this.listening ? [] : [nodeError(Error, 'ERR_SERVER_NOT_RUNNING', 'Server is not running.')];
    if (callback !== undefined) this.once('close', () => callback(...error));
    this.#address = null;
    if (this.#handle === undefined) nextTick(() => this.emit('close'));
    else host.httpClose(this.#handle.id);
    return this;
  }

  closeAllConnections(): void {
    if (this.#handle !== undefined) host.httpCloseConnections(this.#handle.id, 'all');
  }

  closeIdleConnections(): void {
    if (this.#handle !== undefined) host.httpCloseConnections(this.#handle.id, 'idle');
  }

  ref(): this {
    this.#keepsAlive = true;
    this.#handle?.ref();
    return this;
  }

  unref(): this {
    this.#keepsAlive = false;
    this.#handle?.unref();
    return this;
  }

  #receive(handle: Handle<ServerEvent>, event: ServerEvent): void {
    if (event.type === 'request') return this.#answer(event);
    if (event.type === 'aborted') return this.#abort(event.exchange);
    if (event.type === 'listening') return void this.emit('listening');
    handle.close();
    if (this.#handle === handle) [this.#handle, this.#address] = [undefined, null];
    if (event.type === 'error') this.emit('error', errorOf(event.error));
    else this.emit('close');
  }

  #answer({ exchange, method, path, headers, body, remote, local }: ServerRequest): void {
    // Linux shows IPv4 clients of an IPv6 socket with this prefix.
    const prefix = this.#address?.family === 'IPv6' ? '::ffff:' : '';
    const socket = new Socket(prefix + remote, prefix + local, this.#tls !== null, () => host.httpDestroy(exchange));
    const request = new IncomingMessage(socket, { ...lowerCased(headers), ...lengthHeader(method, body) });
    request.method = method;
    request.url = path;
    request.push(body);
    request.push(null);
    const response = new ServerResponse(request, exchange);
    this.#open.set(exchange, response);
    response.once('close', () => this.#open.delete(exchange));
    this.emit('request', request, response);
  }

  #abort(exchange: number): void {
    const response = this.#open.get(exchange);
    response?.req.destroy(errorOf({ message: 'aborted', code: 'ECONNRESET' }));
    response?.socket.emit('close');
    response?.markClosed();
  }
}

Object.assign(Server.prototype, missing('http.Server', 'addContext getConnections setSecureContext setTimeout'));
