import { controllerOf } from '../../api/owner-references.ts';
import { RecentMap } from '../../lib/recent-map.ts';
import { parseTime } from '../../lib/time.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { RTO_MAX } from '../../sim/kernel/transport.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Commit } from './commit.ts';
import { MAX_OBJECTS } from './invariant.ts';

/** A paused leader acts on old knowledge until it notices the loss of its lease. */
const OVERTAKEN: Micros = 15 * SECOND;
/** A pod's write was delayed if the API server accepted it this long before a stored pod of the same owner. */
const MAX_REORDERING: Micros = 5 * SECOND;

/**
 * Detects when the API server may perform old requests, which the API has no fencing against. A cut delays a request for up to twice its
 * duration, because each retransmission waits twice as long as the one before. Lost packets delay single writes, which their
 * creation times reveal.
 */
export class LateRequests {
  readonly #since = new Map<string, Micros>();
  /** The latest creation time among the pods of each owner. */
  readonly #newest = new RecentMap<string, Micros>(MAX_OBJECTS);
  #until: Micros = 0;

  fold(event: TraceEvent, commit: Commit | undefined): void {
    for (const { key, object, created } of commit?.changes ?? []) {
      if (!created || object === undefined || !key.startsWith('/registry/pods/')) continue;
      const owner = controllerOf(object)?.uid;
      const accepted = parseTime(object.metadata.creationTimestamp ?? '');
      if (owner === undefined || accepted === undefined) continue;
      const newest = Math.max(accepted, this.#newest.get(owner) ?? accepted);
      this.#newest.set(owner, newest);
      if (newest - accepted > MAX_REORDERING) this.#until = Math.max(this.#until, event.at + SECOND);
    }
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
