// The queue of future events, in a deterministic order.
import { assert } from '../../lib/assert.ts';
import { Heap } from '../../lib/heap.ts';
import { MILLISECOND, type Micros } from '../env.ts';

/** Events are ordered by time, then by source (0 is the kernel), then by the source's sequence number. */
export interface Scheduled {
  readonly at: Micros;
  readonly source: number;
  readonly seq: number;
  cancelled: boolean;
  readonly run: () => void;
}

/** Cancelled events are dropped at the front of the queue, or swept all at once when they exceed both this number and the live ones. */
const SWEEP_FLOOR = 256;

/** Most events, such as packets and fsyncs, are due within this time. They have their own small heap, apart from the many long timers. */
const SOON: Micros = 20 * MILLISECOND;

export class EventQueue {
  readonly #soon = new Heap<Scheduled>(compare);
  readonly #later = new Heap<Scheduled>(compare);
  #lastPopped: Micros = 0;
  #cancelled = 0;
  #kernelSeq = 0;

  /** Schedules an event whose source is the kernel. */
  schedule(at: Micros, run: () => void): Scheduled {
    return this.push(at, 0, this.#kernelSeq++, run);
  }

  push(at: Micros, source: number, seq: number, run: () => void): Scheduled {
    // NaN fails this too. It has no order, so it would corrupt the heap.
    assert(at >= this.#lastPopped, 'an event is scheduled in the past');
    const event: Scheduled = { at, source, seq, cancelled: false, run };
    (at - this.#lastPopped <= SOON ? this.#soon : this.#later).push(event);
    return event;
  }

  cancel(event: Scheduled): void {
    if (event.cancelled) return;
    event.cancelled = true;
    this.#cancelled++;
    if (this.#cancelled > SWEEP_FLOOR && this.#cancelled > this.size) this.#sweep();
  }

  cancelIf(event: Scheduled | undefined): void {
    if (event !== undefined) this.cancel(event);
  }

  /** Time of the next event that is not cancelled. */
  peekTime(): Micros | undefined {
    return this.#front().peek()?.at;
  }

  pop(): Scheduled | undefined {
    const event = this.#front().pop();
    if (event === undefined) return undefined;
    this.#lastPopped = event.at;
    // Cancelling a past event has no effect.
    event.cancelled = true;
    return event;
  }

  get size(): number {
    return this.#soon.size + this.#later.size - this.#cancelled;
  }

  /** The heap whose first event is the next one that is not cancelled. */
  #front(): Heap<Scheduled> {
    for (;;) {
      const soon = this.#soon.peek();
      const later = this.#later.peek();
      const heap = later === undefined || (soon !== undefined && compare(soon, later) < 0) ? this.#soon : this.#later;
      if (heap.peek()?.cancelled !== true) return heap;
      heap.pop();
      this.#cancelled--;
    }
  }

  #sweep(): void {
    for (const heap of [this.#soon, this.#later]) heap.retain((event) => !event.cancelled);
    this.#cancelled = 0;
  }
}

function compare(a: Scheduled, b: Scheduled): number {
  return a.at - b.at || a.source - b.source || a.seq - b.seq;
}
