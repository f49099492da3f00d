import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import type { Exemption } from './invariant.ts';

/** Time after the last fault for leases to expire, informers to back off and machines to boot. */
const RECOVERY: Micros = 90 * SECOND;
/** Controllers also fall behind when these programs restart without a fault, as in an upgrade. */
const CONTROLLER_PATH = ['etcd', 'kube-apiserver', 'kube-controller-manager'];
const RESTART_RECOVERY: Micros = 45 * SECOND;

/**
 * Tracks how long the cluster has been free of faults:
 *
 * - Faulty: a fault is active. A kill is instantaneous, so it never counts as active.
 * - Recovering: less than RECOVERY has passed since startup or the last fault event, or less than RESTART_RECOVERY since a restart.
 * - Quiet: otherwise. Invariants about reaction times apply only in this state.
 */
export class QuietPeriod implements Exemption {
  readonly #active = new Map<string, string>();
  #lastFaultAt: Micros = 0;
  #lastRestartAt: Micros = 0;

  fold(event: TraceEvent): void {
    if (event.kind === 'process' && CONTROLLER_PATH.includes(event.program)) this.#lastRestartAt = event.at;
    if (event.kind !== 'fault') return;
    this.#lastFaultAt = event.at;
    const shown = event.mystery ? `mystery ${event.mystery.seed}` : event.command;
    if (event.state === 'injected' && !event.command.startsWith('kill')) this.#active.set(event.id, shown);
    if (event.state === 'healed' || event.command.startsWith('power-on')) this.#active.delete(event.id);
  }

  /** Time at which the cluster had recovered from the last fault. Undefined during a fault and shortly after it. */
  since(now: Micros): Micros | undefined {
    const recovered = Math.max(this.#lastFaultAt + RECOVERY, this.#lastRestartAt + RESTART_RECOVERY);
    return this.#active.size > 0 || now < recovered ? undefined : recovered;
  }

  activeReason(now: Micros): string | undefined {
    if (this.since(now) !== undefined) return undefined;
    return this.#active.size > 0
      ? `Controllers may be slow after “${[...this.#active.values()].join('”, “')}”.`
      : `Controllers may be slow for up to ${RECOVERY / SECOND} s after startup, a fault or a control plane restart.`;
  }
}
