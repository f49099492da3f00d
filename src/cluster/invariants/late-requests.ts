import { SECOND, type Micros } from '../../sim/env.ts';
import { RTO_MAX } from '../../sim/kernel/transport.ts';
import type { TraceEvent } from '../../sim/trace.ts';

/** A paused leader acts on old knowledge until it notices the loss of its lease. */
const OVERTAKEN: Micros = 15 * SECOND;

/**
 * Detects when the API server may perform old requests, which the API has no fencing against. A cut delays a request for up to twice its
 * duration, because each retransmission waits twice as long as the one before.
 */
export class LateRequests {
  readonly #since = new Map<string, Micros>();
  #until: Micros = 0;

  fold(event: TraceEvent): void {
    if (event.kind !== 'fault' || !/^(pause|partition)/.test(event.command)) return;
    if (event.state === 'injected') this.#since.set(event.id, event.at);
    else {
      const lasted = event.at - (this.#since.get(event.id) ?? event.at);
      this.#until = Math.max(this.#until, event.at + Math.min(lasted, RTO_MAX) + OVERTAKEN);
    }
  }

  possible(now: Micros): boolean {
    return now < this.#until;
  }
}
