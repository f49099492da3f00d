// The answer of a server of `http` or `https`.
import type { HttpServerCalls, WireHeaders } from '../../protocol-net.ts';
import { hostCalls, nodeError } from '../host.ts';
import { nextTick } from '../ticks.ts';
import type { IncomingMessage, Socket } from './incoming-message.ts';
import { OutgoingMessage, type HeaderList } from './outgoing-message.ts';
import { lengthOf, STATUS_CODES } from './wire.ts';

const host = hostCalls<HttpServerCalls>();

export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  sendDate = true;
  writableFinished = false;
  readonly req: IncomingMessage;
  readonly #exchange: number;
  /** `writeHead` fixes it, and the first part of the body takes it along. */
  #head: { readonly status: number; readonly headers: WireHeaders } | undefined;
  #knownLength: string | undefined;
  #isStreaming = false;

  constructor(req: IncomingMessage, exchange: number) {
    super();
    this.req = req;
    this.#exchange = exchange;
  }

  get socket(): Socket {
    return this.req.socket;
  }

  writeHead(statusCode: number, reason?: string | HeaderList, headers?: HeaderList): this {
    this.checkUnsent('write');
    const status = statusCode | 0;
    if (status < 100 || status > 999)
      throw nodeError(RangeError, 'ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${statusCode}`);
    this.addHeaders(typeof reason === 'string' ? headers : (headers ?? reason));
    this.statusCode = status;
    this.statusMessage = typeof reason === 'string' ? reason : (this.statusMessage ?? STATUS_CODES[status]);
    this.#head = { status, headers: { ...this.wireHeaders(), ...this.#ownHeaders() } };
    this.headersSent = true;
    return this;
  }

  flushHeaders(): void {
    if (this.#isStreaming || this.writableEnded) return;
    const { status, headers } = this.#fixedHead();
    this.#isStreaming = true;
    host.httpStart(this.#exchange, status, headers);
  }

  destroy(): this {
    host.httpDestroy(this.#exchange);
    return this;
  }

  /** The response is complete, or its connection has ended. */
  markClosed(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }

  protected sendPart(text: string): void {
    this.flushHeaders();
    if (text !== '' && this.#hasBody()) host.httpWrite(this.#exchange, text);
  }

  protected sendLast(text: string): void {
    if (this.#isStreaming) {
      this.sendPart(text);
      host.httpEnd(this.#exchange);
    } else {
      this.#knownLength = lengthOf(text);
      const { status, headers } = this.#fixedHead();
      host.httpRespond(this.#exchange, status, headers, this.#hasBody() ? text : '');
    }
    nextTick(() => {
      if (this.destroyed) return;
      this.writableFinished = true;
      this.emit('finish');
      this.req.resume();
      this.markClosed();
    });
  }

  #fixedHead(): { readonly status: number; readonly headers: WireHeaders } {
    if (!this.headersSent) this.writeHead(this.statusCode);
    return this.#head ?? { status: 500, headers: {} };
  }

  #hasBody(): boolean {
    const status = this.#head?.status ?? this.statusCode;
    return this.req.method !== 'HEAD' && status !== 204 && status !== 304;
  }

  /** The headers that Node adds. */
  #ownHeaders(): WireHeaders {
    const own: Record<string, string> = {};
    if (this.sendDate && !this.hasHeader('date')) own['date'] = new Date().toUTCString();
    if (!this.hasHeader('connection')) {
      const closes = this.req.headers['connection'] === 'close';
      Object.assign(own, closes ? { connection: 'close' } : { connection: 'keep-alive', 'keep-alive': 'timeout=5' });
    }
    if (this.hasHeader('content-length') || !this.#hasBody()) return own;
    if (this.#knownLength === undefined) own['transfer-encoding'] = 'chunked';
    else own['content-length'] = this.#knownLength;
    return own;
  }
}
