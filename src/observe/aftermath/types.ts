// What became of each workload after a fault. All of it is plain data, so it can be sent between threads and printed as JSON.
import type { Micros } from '../../sim/env.ts';

export interface Aftermath {
  /** The newest disruption and those that overlap with it, oldest first. */
  readonly disruptions: readonly Disruption[];
  /** Nothing more will change without a heal. Until then, the verdicts only describe the present moment. */
  readonly settled: boolean;
  /** What the cluster is still waiting for, the earliest first. Empty once it has settled. */
  readonly waits: readonly Wait[];
  /** In the order of `VERDICTS`, and then by namespace and name. */
  readonly workloads: readonly WorkloadOutcome[];
  /** One for each node that is still cordoned by a drain. */
  readonly drains: readonly DrainOutcome[];
  /** Why no workload is judged. */
  readonly withheld?: Withheld;
}

/** The snapshot doesn't say which PodDisruptionBudgets exist, or the page's history has dropped Pods that the fault may have hit. */
export type Withheld = 'no-budgets' | 'forgotten';

export interface Disruption {
  readonly kind: 'power-off' | 'zone-outage' | 'isolation' | 'pause' | 'drain';
  readonly nodes: readonly string[];
  /** Only a zone outage has one. */
  readonly zone?: string;
  readonly at: Micros;
  /** When it was healed, or the node was uncordoned. */
  readonly until?: Micros;
  /** The nodes have only lost the control plane, so their Pods are still reachable. */
  readonly keepsServing?: true;
}

/**
 * Worst first:
 *
 * - `down`: it had a Ready Pod before, and has none now.
 * - `no-room`: it has fewer Ready Pods than before, because the scheduler finds no node for the others.
 * - `short`: it has fewer Ready Pods than before for another reason, such as a StatefulSet's Pod on an unreachable node.
 * - `recovered`: it had no Ready Pod for a while, and has all of them back.
 * - `kept`: it always had a Ready Pod, and has as many as before.
 * - `not-judged`: the simulation can't tell, or there was nothing to lose.
 */
export const VERDICTS = ['down', 'no-room', 'short', 'recovered', 'kept', 'not-judged'] as const;
export type Verdict = (typeof VERDICTS)[number];

export interface WorkloadOutcome {
  /** `Pod` for a Pod without a controller. */
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly verdict: Verdict;
  /** The most important first. */
  readonly reasons: readonly Reason[];
  readonly desired: number;
  /** A Pod on a machine without power doesn't count as Ready, whatever the API says. */
  readonly ready: number;
  readonly readyBefore: number;
  /** Its Pods that have no node. */
  readonly pending: number;
  /** How long it has had no Ready Pod, in total. */
  readonly downFor: Micros;
  /** The etcd key of the object that shows the first reason best. */
  readonly evidence: string;
}

export type Reason =
  /** Its volume can only be used in this zone or on this node, where no node is left for it. */
  | { readonly kind: 'volume-pinned'; readonly place: string; readonly isZonal: boolean }
  /** Its new Pod can't attach a volume that is still attached to this lost node. */
  | { readonly kind: 'volume-attached'; readonly node: string }
  /** A StatefulSet, or a Job that waits for failure, doesn't replace a Pod until its node confirms that it has stopped. */
  | { readonly kind: 'not-replaced'; readonly pod: string }
  /** Its Pod tolerates the unreachable node forever. */
  | { readonly kind: 'tolerates' }
  /** So many nodes are unreachable that the node controller has stopped evicting. */
  | { readonly kind: 'evictions-paused' }
  | { readonly kind: 'control-plane-down' }
  /** `misfits` covers the nodes that are left, and is empty if the scheduler's verdicts are no longer on record. */
  | { readonly kind: 'no-room'; readonly misfits: readonly Misfit[]; readonly nodesLeft: number }
  /** The scheduler removed its Pod for one with a higher priority. */
  | { readonly kind: 'preempted' }
  /** Nothing recreates a Pod without a controller. */
  | { readonly kind: 'no-controller' }
  | { readonly kind: 'job-failed' }
  /** A Pod has a working node, but isn't Ready. */
  | { readonly kind: 'not-ready'; readonly pod: string }
  /** Its controller hasn't created the missing Pods. */
  | { readonly kind: 'not-created' }
  /** All of its Ready Pods ran on the affected nodes. `place`: their node, or else their zone, if they shared one. */
  | { readonly kind: 'all-replicas-hit'; readonly place?: string; readonly isZonal: boolean }
  /** It lost this many Ready Pods, and kept others. */
  | { readonly kind: 'some-replicas-hit'; readonly count: number }
  /** It had fewer Ready Pods than desired before the fault, too. */
  | { readonly kind: 'already-short' }
  | NotJudged;

export type NotJudged =
  | { readonly kind: 'operator' | 'other-scheduler' | 'already-down' | 'scaled-to-zero' }
  /** A DaemonSet that only runs on the lost nodes. */
  | { readonly kind: 'lost-with-nodes' }
  | { readonly kind: Withheld };

/** The nodes that one scheduler plugin rejected for the same reason. Those that came closest to fitting are listed first. */
export interface Misfit {
  readonly plugin: string;
  readonly nodes: number;
  /** What NodeResourcesFit found too little of. CPU is in millicores, and memory in bytes. */
  readonly resource?: { readonly name: string; readonly request: number };
}

export interface Wait {
  /**
   * - `not-ready`: the control plane hasn't noticed these nodes' silence yet.
   * - `taint`: the node controller taints unreachable nodes at a limited rate.
   * - `eviction`: these Pods still tolerate the taint.
   * - `detach`: a volume is detached from a lost node by force after six minutes.
   * - `drain`: kubectl is still evicting from these nodes.
   * - `controllers`: something has just changed, and they may still react to it.
   */
  readonly kind:
    'not-ready' | 'taint' | 'eviction' | 'termination' | 'scheduling' | 'detach' | 'start' | 'drain' | 'controllers';
  /** Of nodes or Pods. */
  readonly count: number;
  /** When the first of them is due, if a timer decides that. */
  readonly at?: Micros;
}

export interface DrainOutcome {
  readonly node: string;
  /** `stopped`: kubectl has ended with Pods left that no PodDisruptionBudget protects. */
  readonly state: 'drained' | 'draining' | 'blocked' | 'stopped' | 'not-judged';
  /** The number of Pods that it hasn't evicted. */
  readonly left: number;
  readonly budgets: readonly BlockingBudget[];
  /** The Pods without a controller that are still there, as `namespace/name`. kubectl only deletes them with `--force`. */
  readonly barePods: readonly string[];
}

export interface BlockingBudget {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly healthy: number;
  readonly needed: number;
  /** The API server never evicts a Pod that several budgets select. */
  readonly overlaps: boolean;
}
