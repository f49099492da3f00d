// The streams of `fs`. They know a file by its path, and have no descriptor.
import { Buffer, storedText } from './buffer.ts';
import { EventEmitter } from './events.ts';
import { OPERATIONS } from './files.ts';
import { nodeError } from './host.ts';
import { warn, warnOfOptions } from './missing.ts';
import { PieceDecoder } from './piece-decoder.ts';
import { setImmediate } from './timers.ts';

interface Options {
  readonly encoding?: string;
  readonly flags?: string;
  readonly mode?: number;
  readonly start?: number;
  readonly end?: number;
  readonly highWaterMark?: number;
}
export type StreamOptions = Options | string;

const settings = (given?: StreamOptions): Options => (typeof given === 'string' ? { encoding: given } : (given ?? {}));

class FileStream extends EventEmitter {
  readonly path: unknown;
  destroyed = false;

  constructor(path: unknown) {
    super();
    this.path = path;
    setImmediate(() => {
      if (!this.destroyed) for (const name of ['open', 'ready']) this.emit(name);
    });
  }

  destroy(error?: unknown): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    setImmediate(() => {
      if (error) this.emit('error', error);
      this.emit('close');
    });
    return this;
  }

  close(done?: () => void): void {
    this.destroy();
    if (done !== undefined) setImmediate(done);
  }

  /** A failure of the action becomes the stream's event `error`, and the result. */
  protected attempt(action: () => unknown): unknown {
    try {
      action();
      return null;
    } catch (error) {
      this.destroy(error);
      return error;
    }
  }
}

export class FileReader extends FileStream {
  readonly #decoder = new PieceDecoder();
  readonly #pieceSize: number;
  #encoding: string | undefined;
  #rest = Buffer.alloc(0);
  #isFlowing = false;

  constructor(path: unknown, options?: StreamOptions) {
    super(path);
    const { encoding, start = 0, end = Infinity, highWaterMark = 65_536 } = settings(options);
    warnOfOptions('fs.createReadStream', settings(options), 'encoding flags start end highWaterMark');
    this.#encoding = encoding;
    this.#pieceSize = highWaterMark;
    this.attempt(() => (this.#rest = Buffer.from(OPERATIONS.readFile(path)).subarray(start, end + 1)));
    this.on('newListener', (name: unknown) => {
      if (name === 'readable') warn("streams have no event 'readable'");
      if (name === 'data') this.resume();
    });
  }

  setEncoding(encoding: string): this {
    this.#encoding = encoding;
    return this;
  }

  pause(): this {
    this.#isFlowing = false;
    return this;
  }

  resume(): this {
    if (!this.#isFlowing) setImmediate(() => this.#flow());
    this.#isFlowing = true;
    return this;
  }

  pipe<Target extends { write(data: unknown): unknown; end(): unknown }>(target: Target, { end = true } = {}): Target {
    this.on('data', (data: unknown) => target.write(data));
    if (end) this.once('end', () => target.end());
    return target;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    const pieces: unknown[] = [];
    this.on('data', (data: unknown) => pieces.push(data));
    await new Promise((resolve, reject) => this.once('close', resolve).once('error', reject));
    yield* pieces;
  }

  #flow(): void {
    if (!this.#isFlowing || this.destroyed) return;
    if (this.#rest.length === 0) return void this.destroy().emit('end');
    const piece = this.#rest.subarray(0, this.#pieceSize);
    this.#rest = this.#rest.subarray(piece.length);
    const data = this.#encoding ? this.#decoder.decode(piece, this.#encoding, this.#rest.length === 0) : piece;
    if (data.length > 0) this.emit('data', data);
    if (this.#isFlowing) setImmediate(() => this.#flow());
  }
}

export class FileWriter extends FileStream {
  readonly #encoding: string | undefined;
  writableEnded = false;

  constructor(path: unknown, options?: StreamOptions) {
    super(path);
    const { encoding, flags: flag, mode } = settings(options);
    warnOfOptions('fs.createWriteStream', settings(options), 'encoding flags mode highWaterMark');
    this.#encoding = encoding;
    this.attempt(() => OPERATIONS.writeFile(path, '', { flag, mode }));
  }

  write(data: unknown, ...rest: readonly unknown[]): boolean {
    if (this.writableEnded) this.destroy(nodeError(Error, 'ERR_STREAM_WRITE_AFTER_END', 'write after end'));
    const text = storedText(data, typeof rest[0] === 'string' ? rest[0] : this.#encoding);
    const error = this.destroyed
      ? nodeError(Error, 'ERR_STREAM_DESTROYED', 'Cannot call write after a stream was destroyed')
      : this.attempt(() => OPERATIONS.appendFile(this.path, text));
    const done = rest.at(-1);
    if (typeof done === 'function') setImmediate(() => done(error));
    return !this.destroyed;
  }

  end(...args: unknown[]): this {
    const done = args.find((one) => typeof one === 'function');
    const [data, encoding] = args.filter((one) => one !== done);
    if (data !== undefined && data !== null) this.write(data, encoding);
    if (done !== undefined) this.once('finish', () => done());
    this.writableEnded = true;
    setImmediate(() => this.destroyed || this.destroy().emit('finish'));
    return this;
  }

  override close(done?: () => void): void {
    this.end();
    if (done !== undefined) setImmediate(done);
  }
}
