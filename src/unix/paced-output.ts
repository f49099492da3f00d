import { pieceEnd } from '../lib/byte-text.ts';
import { limitText, MAX_TEXT_LENGTH, MEBIBYTE } from '../lib/limits.ts';
import { SECOND, type Cancel, type Env, type Micros } from '../sim/env.ts';
import type { Sink } from './pipe.ts';

/** Characters in each virtual second. Lines and writes count as several characters, because each causes work of its own. */
export const OUTPUT_RATE = MEBIBYTE / 2;
const LINE_COST = 16;
const WRITE_COST = 64;
const PIECE = 8_192;
/** Characters that pass at once after a quiet time: to a screen or a log, and to another program. */
export const SCREEN_BURST = MEBIBYTE;
export const STREAM_BURST = 8 * MEBIBYTE;
const MAX_BACKLOG = 2 * MAX_TEXT_LENGTH;
const DROPPED = `\n[Output is missing here: ${limitText(`${MAX_BACKLOG / MEBIBYTE} MiB of waiting output`)}]\n`;

interface Entry {
  text: string;
  readonly send: (text: string) => void;
  readonly done: () => void;
}

/** Output that leaves a process. It has a highest rate in virtual time, and faster writers wait, as at a slow terminal. */
export class PacedOutput {
  readonly #env: Env;
  readonly #burstTime: Micros;
  #busyUntil = 0;
  #queue: Entry[] = [];
  #backlog = 0;
  #isDropping = false;
  #cancel: Cancel | undefined;

  constructor(env: Env, burst: number) {
    this.#env = env;
    this.#burstTime = timeOf(burst);
  }

  /** All sinks of one output share its rate and keep their order. */
  sink(send: (text: string) => void): Sink {
    return {
      write: async (text) => (text === '' ? undefined : this.#write(text, send)),
      close: () => {},
      isFull: () => this.#queue.length > 0,
    };
  }

  /** Calls `done` after the output that waits now. */
  afterwards(done: () => void): void {
    if (this.#queue.length === 0) done();
    else this.#queue.push({ text: '', send: () => {}, done });
  }

  /** Forgets the waiting output, as a terminal does at Ctrl-C. */
  discard(): void {
    const queue = this.#queue;
    this.#cancel?.();
    [this.#queue, this.#backlog, this.#cancel, this.#isDropping] = [[], 0, undefined, false];
    for (const { done } of queue) done();
  }

  #write(text: string, send: (text: string) => void): Promise<void> | undefined {
    const cost = costOf(text);
    if (this.#queue.length === 0 && this.#delay(cost) <= 0) return void this.#send(text, cost, send);
    // Some writers cannot wait, such as those that copy from the network.
    const drops = this.#backlog > MAX_BACKLOG;
    if (drops && this.#isDropping) return undefined;
    this.#isDropping = drops;
    const sent = this.#env.deferred<void>();
    const kept = drops ? DROPPED : text;
    this.#queue.push({ text: kept, send, done: () => sent.resolve() });
    this.#backlog += kept.length + WRITE_COST;
    if (this.#cancel === undefined) this.#flush();
    return sent.promise;
  }

  #flush(): void {
    this.#cancel = undefined;
    let finished = 0;
    for (let entry = this.#queue[0]; entry !== undefined; entry = this.#queue[finished]) {
      const piece = entry.text.slice(0, pieceEnd(entry.text, PIECE));
      const cost = costOf(piece);
      const delay = this.#delay(cost);
      if (piece !== '' && delay > 0) {
        this.#cancel = this.#env.after(Math.max(delay, timeOf(PIECE)), () => this.#flush());
        break;
      }
      if (piece !== '') this.#send(piece, cost, entry.send);
      entry.text = entry.text.slice(piece.length);
      this.#backlog -= piece.length;
      if (entry.text !== '') continue;
      if (piece !== '') this.#backlog -= WRITE_COST;
      finished++;
      entry.done();
    }
    this.#queue.splice(0, finished);
  }

  #delay(cost: number): Micros {
    return Math.max(0, this.#busyUntil - this.#env.uptime()) + timeOf(cost) - this.#burstTime;
  }

  #send(text: string, cost: number, send: (text: string) => void): void {
    this.#busyUntil = Math.max(this.#busyUntil, this.#env.uptime()) + timeOf(cost);
    send(text);
  }
}

const timeOf = (cost: number): Micros => Math.ceil((cost * SECOND) / OUTPUT_RATE);

function costOf(text: string): number {
  let cost = WRITE_COST + text.length;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) cost += LINE_COST;
  return cost;
}
