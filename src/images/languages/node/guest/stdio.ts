import { dataOf, storedText, type Buffer } from './buffer.ts';
import { EventEmitter } from './events.ts';
import { Handle, host } from './host.ts';
import { warn } from './missing.ts';
import { nextTick } from './ticks.ts';

export class WriteStream extends EventEmitter {
  readonly fd: number;
  readonly writable = true;
  isTTY: true | undefined;

  constructor(fd: 1 | 2) {
    super();
    this.fd = fd;
  }

  write(data: unknown, encoding?: string | (() => void), done?: () => void): boolean {
    const text = storedText(data, typeof encoding === 'string' ? encoding : undefined);
    host.print(this.fd === 1 ? 'stdout' : 'stderr', text);
    const callback = typeof encoding === 'function' ? encoding : done;
    if (callback !== undefined) nextTick(callback);
    return true;
  }

  end(data?: unknown): this {
    if (data !== undefined) this.write(data);
    return this;
  }
}

export class ReadStream extends EventEmitter {
  readonly fd = 0;
  isTTY: true | undefined;
  #encoding: string | undefined;
  /** Set while a read of the host is open. */
  #handle: Handle<string | null> | undefined;
  /** A piece that has arrived during a pause. */
  #held: string | null | undefined;
  #isFlowing = false;
  #hasEnded = false;

  constructor() {
    super();
    this.on('newListener', (name: unknown) => {
      if (name === 'readable') warn("streams have no event 'readable'");
      if (name === 'data') this.resume();
    });
  }

  setEncoding(encoding: string): this {
    this.#encoding = encoding;
    return this;
  }

  resume(): this {
    this.#isFlowing = true;
    this.#handle?.ref();
    if (this.#handle !== undefined || this.#hasEnded) return this;
    this.#handle = new Handle((text) => this.#receive(this.#held ?? text));
    if (this.#held === undefined) host.readInput(this.#handle.id);
    else host.startTimer(this.#handle.id, 0);
    return this;
  }

  pause(): this {
    this.#isFlowing = false;
    this.#handle?.unref();
    return this;
  }

  pipe<Target extends { write(data: unknown): unknown }>(target: Target): Target {
    this.on('data', (data: unknown) => target.write(data));
    return target;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string | Buffer> {
    while (!this.#hasEnded) {
      const data = await new Promise<string | Buffer | undefined>((resolve) => {
        const take = (given?: string | Buffer): void => {
          this.off('data', take).off('end', take).pause();
          resolve(given);
        };
        this.on('data', take).on('end', take);
      });
      if (data !== undefined) yield data;
    }
  }

  #receive(text: string | null): void {
    this.#handle?.close();
    this.#handle = undefined;
    this.#held = this.#isFlowing ? undefined : text;
    if (!this.#isFlowing) return;
    this.#hasEnded = text === null;
    if (text === null) for (const name of ['end', 'close']) this.emit(name);
    else this.emit('data', dataOf(text, this.#encoding));
    if (this.#isFlowing) this.resume();
  }
}
