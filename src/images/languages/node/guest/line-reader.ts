// The common part of `readline` and `readline/promises`. The terminal edits the line, so there are no keys and no history.
import { EventEmitter } from './events.ts';
import { nodeError } from './host.ts';
import { warnOfOptions } from './missing.ts';
import { PieceDecoder } from './piece-decoder.ts';
import type { Signal } from './values.ts';

type Input = EventEmitter & { pause(): unknown; resume(): unknown };
export interface Output {
  write(text: string, done?: () => void): unknown;
}
interface Options {
  readonly input: Input;
  readonly output?: Output;
  readonly prompt?: string;
  readonly signal?: Signal;
}
export type LineSource = [options: Options | Input, output?: Output];

export class LineReader extends EventEmitter {
  readonly input: Input;
  readonly output: Output | undefined;
  readonly terminal = false;
  closed = false;
  paused = false;
  readonly #decoder = new PieceDecoder();
  #prompt: string;
  #rest = '';
  #isAfterReturn = false;
  #question: { readonly query: string; readonly answer: (line: string) => void } | undefined;

  constructor(...[given, output]: LineSource) {
    super();
    const options: Options = 'input' in given ? given : { input: given, output };
    warnOfOptions('readline', options, 'input output prompt signal crlfDelay terminal');
    this.input = options.input;
    this.output = options.output;
    this.#prompt = options.prompt ?? '> ';
    const listeners = {
      data: (data: string | Uint8Array) => this.#receive(data),
      error: (error: unknown) => this.emit('error', error),
      end: () => {
        if (this.#rest !== '') this.emit('line', this.#rest);
        this.close();
      },
    };
    for (const [name, listener] of Object.entries(listeners)) {
      this.input.on(name, listener);
      this.once('close', () => this.input.off(name, listener));
    }
    options.signal?.addEventListener('abort', () => this.close());
    this.input.resume();
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  getPrompt(): string {
    return this.#question?.query ?? this.#prompt;
  }

  prompt(): void {
    this.resume().output?.write(this.getPrompt());
  }

  write(data: string | Uint8Array | null): void {
    this.resume().#receive(data ?? '');
  }

  pause(): this {
    return this.#change('pause');
  }

  resume(): this {
    return this.#change('resume');
  }

  close(): void {
    if (this.closed) return;
    this.pause().closed = true;
    this.emit('close');
  }

  [Symbol.asyncIterator](): AsyncGenerator<string> {
    const lines: string[] = [];
    const errors: unknown[] = [];
    let wake = (): void => {};
    const onLine = (line: string): void => (lines.push(line), wake());
    const onError = (error: unknown): void => (errors.push(error), wake());
    this.on('line', onLine)
      .on('error', onError)
      .once('close', () => wake());
    return (async function* (reader: LineReader) {
      try {
        while (lines.length > 0 || !reader.closed) {
          if (lines.length > 0) yield* lines.splice(0);
          else if (errors.length > 0) throw errors[0];
          else await new Promise<void>((resolve) => (wake = resolve));
        }
      } finally {
        reader.off('line', onLine).off('error', onError);
      }
    })(this);
  }

  protected ask(query: string, answer: (line: string) => void, signal?: Signal): void {
    if (this.closed) throw nodeError(Error, 'ERR_USE_AFTER_CLOSE', 'readline was closed');
    if (signal?.aborted === true) return;
    this.#question ??= { query, answer };
    signal?.addEventListener('abort', () => {
      if (this.#question?.answer === answer) this.#question = undefined;
    });
    this.prompt();
  }

  #change(action: 'pause' | 'resume'): this {
    if (this.paused === (action === 'pause')) return this;
    this.paused = action === 'pause';
    this.input[action]();
    this.emit(action);
    return this;
  }

  #receive(data: string | Uint8Array): void {
    const text = typeof data === 'string' ? data : this.#decoder.decode(data, 'utf8');
    const fresh = this.#isAfterReturn && text.startsWith('\n') ? text.slice(1) : text;
    this.#isAfterReturn = text.endsWith('\r');
    const lines = fresh.replaceAll('\r\n', '\n').replaceAll('\r', '\n').split('\n');
    lines[0] = this.#rest + (lines[0] ?? '');
    this.#rest = lines.pop() ?? '';
    for (const line of lines) {
      const question = this.#question;
      this.#question = undefined;
      if (question === undefined) this.emit('line', line);
      else question.answer(line);
    }
  }
}
