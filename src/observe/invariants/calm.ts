import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Exemption } from './invariant.ts';

/** Time after the last fault for leases to expire, informers to back off and machines to boot. */
const RECOVERY: Micros = 90 * SECOND;

/** Tracks how long the cluster has been without faults. Rules about timely reactions apply only then. */
export class Calm implements Exemption {
  readonly #active = new Map<string, string>();
  #disturbed: Micros = 0;

  fold(event: TraceEvent): void {
    if (event.kind !== 'fault') return;
    this.#disturbed = event.at;
    if (event.state === 'injected' && !event.command.startsWith('kill')) this.#active.set(event.id, event.command);
    if (event.state === 'healed' || event.command.startsWith('power-on')) this.#active.delete(event.id);
  }

  /** Time at which the cluster had recovered from the last fault. Undefined during a fault and shortly after it. */
  since(now: Micros): Micros | undefined {
    const recovered = this.#disturbed + RECOVERY;
    return this.#active.size > 0 || now < recovered ? undefined : recovered;
  }

  inForce(now: Micros): string | undefined {
    if (this.since(now) !== undefined) return undefined;
    return this.#active.size > 0
      ? `Controllers may be slow after “${[...this.#active.values()].join('”, “')}”.`
      : `Controllers may be slow for ${RECOVERY / SECOND} s after the boot or a fault.`;
  }
}
