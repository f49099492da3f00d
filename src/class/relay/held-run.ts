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

const tooLarge = (): Error =>
  new Error(`This run has grown too large for a class (${MAX_RUN_BYTES >> 20} MB). Start a new cluster.`);

/** What the teacher shows. All students read the same encoded messages, each at their own pace. */
export class Broadcast {
  readonly number: number;
  /** The message `run` or `experiment`, then the messages `inputs` or `moves`. */
  readonly messages: Buffer[];
  /** The newest message `clock`. */
  clock: Buffer = Buffer.alloc(0);
  readonly #clocks: (Clock & { readonly heardAt: number })[] = [];
  #bytes: number;

  constructor(first: Extract<ToStudent, { t: 'run' | 'experiment' }>) {
    const message = encode(first);
    if (message.length > MAX_RUN_BYTES) throw tooLarge();
    this.number = first.run;
    this.messages = [message];
    this.#bytes = message.length;
  }

  get lastClock(): Clock {
    return must(this.#clocks.at(-1));
  }

  /** Throws an error with a message for the teacher. `now`: milliseconds. */
  append(messages: readonly Buffer[], clock: Clock, now: number): void {
    const bytes = messages.reduce((sum, message) => sum + message.length, this.#bytes);
    if (bytes > MAX_RUN_BYTES) throw tooLarge();
    this.#bytes = bytes;
    this.messages.push(...messages);
    this.clock = encode({ t: 'clock', clock });
    if (this.#clocks.push({ ...clock, heardAt: now }) > MAX_CLOCKS) this.#clocks.shift();
  }

  /** Undefined: the teacher has not recently reported this moment. */
  hashAt(at: Micros): string | undefined {
    return this.#clocks.findLast(({ until, hash }) => until === at && hash !== '')?.hash;
  }

  /** The time that a student must have reached by now. */
  due(now: number): Micros {
    return (this.#clocks.findLast(({ heardAt }) => heardAt <= now - BEHIND_AFTER) ?? this.#clocks[0])?.until ?? 0;
  }
}

/** The teacher's run, which the teacher's page gets back after a reload. */
export class HeldRun extends Broadcast {
  readonly #start: Recording;
  readonly #inputs: Input[] = [];

  /** Throws an error with a message for the teacher. `now`: milliseconds. */
  constructor(number: number, recording: unknown, now: number) {
    const { inputs, ...rest } = parseRecording(recording);
    const start = { ...rest, inputs: [] };
    super({ t: 'run', run: number, start });
    this.#start = start;
    this.extend(inputs, { until: start.until, hash: start.hash, speed: 1, running: false }, now);
  }

  /** Throws an error with a message for the teacher. */
  extend(given: unknown, clock: Clock, now: number): void {
    const { inputs } = parseRecording({ ...this.#start, inputs: given });
    if (this.#inputs.length + inputs.length > MAX_INPUTS) throw tooLarge();
    this.append(chunksOf(inputs), clock, now);
    for (const input of inputs) this.#inputs.push(input);
  }

  state(): HeldState {
    const clock = this.lastClock;
    return { recording: { ...this.#start, inputs: this.#inputs, until: clock.until, hash: clock.hash }, clock };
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
