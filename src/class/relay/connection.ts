import type { WebSocket } from 'ws';
import { HEARTBEAT, type Refusal } from '../protocol.ts';
import { encode, type Broadcast } from './held-run.ts';

/** A student gets no further message while so many bytes wait for the network. */
export const MAX_BUFFERED_BYTES = 256 * 1024;
/** A student may send a burst of so many messages, and after it so many per second. */
export const MAX_BURST = 40;
const MAX_RATE = 10;
/** Milliseconds in which a refused client can read the reason. */
const CLOSE_TIMEOUT = 2_000;
const POLICY_VIOLATION = 1008;

/** The present messages for a student. Each replaces the earlier ones of its kind. */
export interface Latest {
  readonly state: string;
  readonly look: string;
  readonly run: Broadcast | undefined;
  readonly lab?: Buffer | undefined;
}

type Outlet = Pick<WebSocket, 'readyState' | 'OPEN' | 'bufferedAmount' | 'send'>;

export function refuse(socket: WebSocket, reason: Refusal, wait?: number): void {
  socket.send(String(encode({ t: 'refused', reason, ...(wait === undefined ? {} : { wait }) })));
  socket.close(POLICY_VIOLATION, reason);
  setTimeout(() => socket.terminate(), CLOSE_TIMEOUT).unref();
}

/** A student's socket. It remembers what the student has received and queues nothing, so a slow reader costs no memory. */
export class Connection<Socket extends Outlet = WebSocket> {
  readonly socket: Socket;
  /** False: the page only answers questions. */
  readonly follows: boolean;
  #state = '';
  #look = '';
  #run: Broadcast | undefined;
  #lab: Buffer | undefined;
  #nextMessage = 0;
  #clock: Buffer | undefined;
  #sentAt: number;
  #allowance = MAX_BURST;
  #heardAt: number;

  /** `now`, here and below: milliseconds. */
  constructor(socket: Socket, follows: boolean, now: number) {
    this.socket = socket;
    this.follows = follows;
    this.#sentAt = now;
    this.#heardAt = now;
  }

  /** Counts a message of the student. False: the student sends too many. */
  allows(now: number): boolean {
    this.#allowance = Math.min(MAX_BURST, this.#allowance + ((now - this.#heardAt) * MAX_RATE) / 1_000) - 1;
    this.#heardAt = now;
    return this.#allowance >= 0;
  }

  /** Sends what the student lacks, as far as the network takes it. */
  update(latest: Latest, now: number): void {
    const { socket } = this;
    while (socket.readyState === socket.OPEN && socket.bufferedAmount < MAX_BUFFERED_BYTES) {
      const message = this.#next(latest) ?? (now - this.#sentAt >= HEARTBEAT ? encode({ t: 'heartbeat' }) : undefined);
      if (message === undefined) return;
      this.#sentAt = now;
      socket.send(message, { binary: false });
    }
  }

  #next({ state, look, run, lab }: Latest): Buffer | string | undefined {
    if (lab !== this.#lab) return (this.#lab = lab);
    if (state !== this.#state) return (this.#state = state);
    if (!this.follows || run === undefined) return undefined;
    if (run !== this.#run) this.#nextMessage = 0;
    this.#run = run;
    if (this.#nextMessage < run.messages.length) return run.messages[this.#nextMessage++];
    if (run.clock !== this.#clock && run.clock.length > 0) return (this.#clock = run.clock);
    return look === this.#look ? undefined : (this.#look = look);
  }
}
