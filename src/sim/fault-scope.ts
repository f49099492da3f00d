// What the trace says about faults on Pods, workloads, Services and the calls between them.
import type { Micros } from './basics.ts';
import type { NamedObject } from './directory.ts';

export type PodTarget =
  NamedObject | { readonly kind: 'labels'; readonly namespace: string; readonly selector: string };

export interface Scope {
  readonly target: PodTarget;
  /** Only the connections that these Pods open to the target. */
  readonly caller?: PodTarget;
  /** Also the responses, and the connections that the target opens to the caller. */
  readonly bothWays?: true;
}

/** The fields that a fault's trace record shares with the page's model. */
export interface FaultFacts {
  /** The fault's name, such as `latency`. */
  readonly fault: string;
  readonly scope?: Scope | undefined;
  /** The word of its command that `resize` replaces, such as `3s` or `30%`. */
  readonly size?: string | undefined;
  readonly healsAt?: Micros | undefined;
  readonly mystery?: Mystery | undefined;
}

/** The fault was picked from these answers by this seed, and the page hides which one it is. */
export interface Mystery {
  readonly seed: number;
  readonly answers: readonly MysteryAnswer[];
}

export interface MysteryAnswer {
  readonly command: string;
  /** As a student names them: `Slow network`, `Service payments`. */
  readonly label: string;
  readonly target: string;
}

/** A fault on Pods has acted on a packet. The record has the packet's cause. */
export interface FaultHit {
  readonly kind: 'fault-hit';
  /** The fault's ID. */
  readonly fault: string;
  readonly connection: string;
  readonly effect: 'delay' | 'drop' | 'http-error' | 'dns-error';
  readonly delay?: Micros;
  readonly status?: number;
  /** The UIDs of the Pods that opened and received the connection. */
  readonly client?: string | undefined;
  readonly server?: string | undefined;
  /** The kubelet opened it. */
  readonly isProbe?: true;
}
