// The bodies of the Fetch standard's Request and Response.
import { URLSearchParams } from '../search-params.ts';
import type { Headers } from './headers.ts';
import { bytesOf, textOf } from './wire.ts';

type ReadResult =
  { readonly done: false; readonly value: Uint8Array } | { readonly done: true; readonly value: undefined };

/** The reading half of the standard's ReadableStream. */
export class ReadableStream {
  locked = false;
  isDisturbed = false;
  readonly #chunks: string[] = [];
  readonly #readers: (() => void)[] = [];
  readonly #copies: ReadableStream[] = [];
  readonly #onCancel: () => void;
  #end: { readonly error?: unknown } | undefined;

  constructor(onCancel: () => void = () => {}) {
    this.#onCancel = onCancel;
  }

  push(text: string): void {
    for (const copy of this.#copies) copy.push(text);
    if (text !== '' && this.#end === undefined) this.#chunks.push(text);
    this.#wake();
  }

  finish(end: { readonly error?: unknown } = {}): void {
    for (const copy of this.#copies) copy.finish(end);
    this.#end ??= end;
    this.#wake();
  }

  copy(): ReadableStream {
    const copy = new ReadableStream();
    copy.#chunks.push(...this.#chunks);
    copy.#end = this.#end;
    this.#copies.push(copy);
    return copy;
  }

  /** Undefined: the body has ended. */
  async nextText(): Promise<string | undefined> {
    this.isDisturbed = true;
    while (this.#chunks.length === 0 && this.#end === undefined)
      await new Promise<void>((resolve) => this.#readers.push(resolve));
    if (this.#chunks.length === 0 && this.#end !== undefined && 'error' in this.#end) throw this.#end.error;
    return this.#chunks.shift();
  }

  getReader(): { read(): Promise<ReadResult>; cancel(): Promise<void>; releaseLock(): void } {
    if (this.locked) throw new TypeError('Invalid state: ReadableStream is locked');
    this.locked = true;
    return {
      read: async () => {
        const text = await this.nextText();
        return text === undefined ? { value: undefined, done: true } : { value: arrayOf(text), done: false };
      },
      cancel: () => this.cancel(),
      releaseLock: () => void (this.locked = false),
    };
  }

  cancel(): Promise<void> {
    this.isDisturbed = true;
    this.#chunks.length = 0;
    this.#end ??= {};
    this.#wake();
    if (this.#copies.length === 0) this.#onCancel();
    return Promise.resolve();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    const reader = this.getReader();
    try {
      for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
    } finally {
      await reader.cancel();
      reader.releaseLock();
    }
  }

  #wake(): void {
    for (const wake of this.#readers.splice(0)) wake();
  }
}

const arrayOf = (text: string): Uint8Array => new Uint8Array(bytesOf(text));

/** Sets the content type that belongs to the value, unless the headers have one. */
export function streamOf(value: unknown, headers: Headers): ReadableStream | null {
  if (value === undefined || value === null) return null;
  if (value instanceof ReadableStream) return value;
  const bytes = value instanceof ArrayBuffer ? new Uint8Array(value) : value;
  const type = value instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain';
  if (!(bytes instanceof Uint8Array) && !headers.has('content-type'))
    headers.set('content-type', `${type};charset=UTF-8`);
  const stream = new ReadableStream();
  stream.push(bytes instanceof Uint8Array ? textOf(bytes) : String(value));
  stream.finish();
  return stream;
}

export class Body {
  readonly #stream: ReadableStream | null;

  constructor(stream: ReadableStream | null) {
    this.#stream = stream;
  }

  get body(): ReadableStream | null {
    return this.#stream;
  }

  get bodyUsed(): boolean {
    return this.#stream?.isDisturbed === true;
  }

  async text(): Promise<string> {
    return bytesOf(await wholeText(this)).toString();
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async bytes(): Promise<Uint8Array> {
    return arrayOf(await wholeText(this));
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer;
  }
}

/** The body in the network's form. */
export async function wholeText({ body, bodyUsed }: Body): Promise<string> {
  if (body === null) return '';
  if (bodyUsed || body.locked) throw new TypeError('Body is unusable: Body has already been read');
  let all = '';
  for (let text = await body.nextText(); text !== undefined; text = await body.nextText()) all += text;
  return all;
}
