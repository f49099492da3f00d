// A request as a server reads it, or a response as a client reads it.
import { headerName } from '../../../../../lib/http-text.ts';
import type { WireHeaders } from '../../protocol-net.ts';
import { EventEmitter, type Listener } from '../events.ts';
import { nextTick } from '../ticks.ts';
import { bytesOf, lowerCased, splitCookies } from './wire.ts';

/** The addresses of a connection. It carries no data of its own. */
export class Socket extends EventEmitter {
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly localAddress: string;
  readonly localPort: number;
  readonly encrypted: true | undefined;
  readonly destroy: () => void;

  constructor(remote: string, local: string, isSecure: boolean, destroy: () => void) {
    super();
    const [remoteAddress = '', remotePort = ''] = remote.split(/:(?=\d+$)/);
    const [localAddress = '', localPort = ''] = local.split(/:(?=\d+$)/);
    this.remoteAddress = remoteAddress;
    this.remotePort = Number(remotePort);
    this.localAddress = localAddress;
    this.localPort = Number(localPort);
    this.encrypted = isSecure || undefined;
    this.destroy = destroy;
  }
}

interface Destination {
  write(chunk: unknown): unknown;
  end?(): unknown;
}

export class IncomingMessage extends EventEmitter {
  method: string | null = null;
  url = '';
  statusCode: number | null = null;
  statusMessage: string | null = null;
  readonly httpVersion = '1.1';
  readonly headers: Record<string, string | string[] | undefined>;
  readonly rawHeaders: string[];
  readonly socket: Socket;
  /** The whole body has arrived. */
  complete = false;
  readableEnded = false;
  destroyed = false;
  readonly #chunks: string[] = [];
  #isFlowing: boolean | undefined;
  #encoding: string | undefined;

  constructor(socket: Socket, headers: WireHeaders) {
    super();
    const own = lowerCased(headers);
    const cookies = own['set-cookie'];
    this.headers = cookies === undefined ? own : { ...own, 'set-cookie': splitCookies(cookies) };
    this.rawHeaders = Object.entries(own).flatMap(([name, value]) => [headerName(name), value]);
    this.socket = socket;
  }

  get connection(): Socket {
    return this.socket;
  }

  override on(name: string | symbol, listener: Listener): this {
    if (name === 'data' && this.#isFlowing === undefined) this.resume();
    return super.on(name, listener);
  }

  override once(name: string | symbol, listener: Listener): this {
    if (name === 'data' && this.#isFlowing === undefined) this.resume();
    return super.once(name, listener);
  }

  /** Null ends the body. */
  push(text: string | null): void {
    if (text === null) this.complete = true;
    else if (text !== '') this.#chunks.push(text);
    this.#flow();
  }

  setEncoding(encoding = 'utf8'): this {
    this.#encoding = encoding;
    return this;
  }

  resume(): this {
    this.#isFlowing = true;
    nextTick(() => this.#flow());
    return this;
  }

  pause(): this {
    this.#isFlowing = false;
    return this;
  }

  pipe<T extends Destination>(destination: T, { end = true } = {}): T {
    this.on('data', (chunk: unknown) => destination.write(chunk));
    if (end) this.once('end', () => destination.end?.());
    return destination;
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    if (!this.readableEnded) this.socket.destroy();
    nextTick(() => {
      // Node reports a lost connection only to those who ask.
      if (error !== undefined && this.listenerCount('error') > 0) this.emit('error', error);
      this.emit('close');
    });
    return this;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    const chunks: unknown[] = [];
    let failure: unknown;
    let wake = (): void => {};
    this.on('data', (chunk: unknown) => (chunks.push(chunk), wake()));
    this.on('error', (error: unknown) => (failure = error));
    this.on('close', () => wake());
    try {
      while (chunks.length > 0 || !this.destroyed) {
        if (chunks.length > 0) yield chunks.shift();
        else await new Promise<void>((resolve) => (wake = resolve));
      }
      if (!this.readableEnded) throw failure ?? Object.assign(new Error('aborted'), { code: 'ECONNRESET' });
    } finally {
      this.destroy();
    }
  }

  #flow(): void {
    while (this.#isFlowing === true && !this.destroyed) {
      const text = this.#chunks.shift();
      if (text === undefined) return this.complete ? this.#end() : undefined;
      const bytes = bytesOf(text);
      this.emit('data', this.#encoding === undefined ? bytes : bytes.toString(this.#encoding));
    }
  }

  #end(): void {
    this.readableEnded = true;
    this.emit('end');
    this.destroy();
  }
}
