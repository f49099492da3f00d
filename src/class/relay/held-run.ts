import type { Clock, HeldState, ToStudent } from '../protocol.ts';
import { MAX_INPUTS, parseRecording } from '../../recording/recording.ts';
import { must } from '../../lib/assert.ts';
import type { Micros } from '../../sim/env.ts';
import type { Input, Recording } from '../../sim/session.ts';

/** Each late student downloads the whole run. */
export const MAX_RUN_BYTES = 32 * 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;
/** The number of recent clocks with which the relay compares students: about a minute. */
const MAX_CLOCKS = 600;
/** A student is behind who has not reached the teacher's time of so many milliseconds ago. */
const BEHIND_AFTER = 3_000;

export const encode = (message: ToStudent): Buffer => Buffer.from(JSON.stringify(message));

/** The teacher's run in the relay. All students read the same encoded messages, each at their own pace. */
export class HeldRun {
  readonly number: number;
  /** The message `run`, then the messages `inputs`. */
  readonly messages: Buffer[];
  /** The newest message `clock`. */
  clock: Buffer = Buffer.alloc(0);
  readonly #start: Recording;
  readonly #inputs: Input[] = [];
  readonly #clocks: (Clock & { readonly heardAt: number })[] = [];
  #bytes = 0;

  /** Throws an error with a message for the teacher. `now`: milliseconds. */
  constructor(number: number, recording: unknown, now: number) {
    const { inputs, ...start } = parseRecording(recording);
    this.number = number;
    this.#start = { ...start, inputs: [] };
    this.messages = [encode({ t: 'run', run: number, start: this.#start })];
    this.extend(inputs, { until: start.until, hash: start.hash, speed: 1, running: false }, now);
  }

  /** Throws an error with a message for the teacher. */
  extend(given: unknown, clock: Clock, now: number): void {
    const { inputs } = parseRecording({ ...this.#start, inputs: given });
    const chunks = chunksOf(inputs);
    const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, this.#bytes);
    if (bytes > MAX_RUN_BYTES || this.#inputs.length + inputs.length > MAX_INPUTS)
      throw new Error(`This run has grown too large for a class (${MAX_RUN_BYTES >> 20} MB). Start a new cluster.`);
    this.#bytes = bytes;
    for (const input of inputs) this.#inputs.push(input);
    this.messages.push(...chunks);
    this.clock = encode({ t: 'clock', clock });
    if (this.#clocks.push({ ...clock, heardAt: now }) > MAX_CLOCKS) this.#clocks.shift();
  }

  state(): HeldState {
    const clock = must(this.#clocks.at(-1));
    return { recording: { ...this.#start, inputs: this.#inputs, until: clock.until, hash: clock.hash }, clock };
  }

  /** Undefined: the teacher has not recently reported this moment. */
  hashAt(at: Micros): string | undefined {
    return this.#clocks.findLast(({ until }) => until === at)?.hash;
  }

  /** The time that a student must have reached by now. */
  due(now: number): Micros {
    return (this.#clocks.findLast(({ heardAt }) => heardAt <= now - BEHIND_AFTER) ?? this.#clocks[0])?.until ?? 0;
  }
}

function chunksOf(inputs: readonly Input[]): Buffer[] {
  const chunks: Buffer[] = [];
  let first = 0;
  let bytes = 0;
  for (const [index, input] of inputs.entries()) {
    bytes += JSON.stringify(input).length;
    if (bytes < CHUNK_BYTES && index < inputs.length - 1) continue;
    chunks.push(encode({ t: 'inputs', inputs: inputs.slice(first, index + 1) }));
    first = index + 1;
    bytes = 0;
  }
  return chunks;
}
