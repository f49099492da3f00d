// The headers and the body that a server's response and a client's request share.
import type { WireHeaders } from '../../protocol-net.ts';
import { EventEmitter } from '../events.ts';
import { nodeError } from '../host.ts';
import { nextTick } from '../ticks.ts';
import { textOf, TOKEN } from './wire.ts';

export type HeaderValue = string | number | readonly string[];
export type HeaderList = Readonly<Record<string, HeaderValue>> | readonly (string | readonly [string, string])[];
type Callback = () => void;

const isCallback = (value: unknown): value is Callback => typeof value === 'function';

export abstract class OutgoingMessage extends EventEmitter {
  headersSent = false;
  writableEnded = false;
  destroyed = false;
  readonly #headers = new Map<string, HeaderValue>();

  protected abstract sendPart(text: string): void;
  protected abstract sendLast(text: string): void;

  get finished(): boolean {
    return this.writableEnded;
  }

  get writable(): boolean {
    return !this.writableEnded;
  }

  setHeader(name: string, value: HeaderValue | undefined): this {
    this.checkUnsent('set');
    if (typeof name !== 'string' || !TOKEN.test(name))
      throw nodeError(TypeError, 'ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`);
    if (value === undefined)
      throw nodeError(TypeError, 'ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`);
    if (/[^\t\x20-\x7e\x80-\xff]/.test(String(value)))
      throw nodeError(TypeError, 'ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`);
    this.#headers.set(name.toLowerCase(), value);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const old = this.getHeader(name);
    return this.setHeader(name, old === undefined ? value : [old, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase());
  }

  getHeaders(): Record<string, HeaderValue> {
    return Object.fromEntries(this.#headers);
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.checkUnsent('remove');
    this.#headers.delete(name.toLowerCase());
  }

  write(chunk: unknown, ...rest: unknown[]): boolean {
    const text = textOf(chunk, rest[0]);
    if (this.writableEnded) return this.#failAfterEnd();
    this.sendPart(text);
    const callback = rest.find(isCallback);
    if (callback !== undefined) nextTick(callback);
    return true;
  }

  end(...args: unknown[]): this {
    const [chunk, encoding] = args;
    const text = !chunk || isCallback(chunk) ? '' : textOf(chunk, encoding);
    if (this.writableEnded) {
      if (text !== '') this.#failAfterEnd();
      return this;
    }
    const callback = args.find(isCallback);
    if (callback !== undefined) this.once('finish', callback);
    this.sendLast(text);
    this.writableEnded = true;
    return this;
  }

  /** A list holds pairs, or names and values in turn. */
  protected addHeaders(headers: HeaderList | null | undefined): void {
    if (!Array.isArray(headers)) {
      for (const [name, value] of Object.entries(headers ?? {})) this.setHeader(name, value);
      return;
    }
    const flat: string[] = headers.flat();
    for (let i = 0; i < flat.length; i += 2) this.appendHeader(flat[i] ?? '', flat[i + 1] ?? '');
  }

  protected wireHeaders(): WireHeaders {
    return Object.fromEntries([...this.#headers].map(([name, value]) => [name, [value].flat().join(', ')]));
  }

  protected checkUnsent(verb: string): void {
    if (this.headersSent)
      throw nodeError(Error, 'ERR_HTTP_HEADERS_SENT', `Cannot ${verb} headers after they are sent to the client`);
  }

  #failAfterEnd(): false {
    if (!this.destroyed)
      nextTick(() => this.emit('error', nodeError(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end')));
    return false;
  }
}
