// What the snapshot reader, the cluster and the trace readers agree on. Recordings store all of it in their topology.
import type { JsonObject } from '../sim/env.ts';

/** The machines around every cluster. Processes and inputs are addressed by these names, so no Node can have one. */
export const RESERVED_NAMES: readonly string[] = ['laptop', 'balancer', 'cloud', 'internet', 'registry', 'door'];

/** A light worker, with the values that it registers its Node with. */
export type DescribedMachine = {
  readonly name: string;
  /** Absent if the Node has no zone label. */
  readonly zone?: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  /** Quantities by resource name, such as `cpu` or `nvidia.com/gpu`. */
  readonly allocatable: Readonly<Record<string, string>>;
};

export type Snapshot = {
  /** Valid objects that contain only allowed fields, including their UIDs, owner references and status. */
  readonly objects: readonly JsonObject[];
  /** False if the file can't show whether the cluster has PodDisruptionBudgets, so drains get no verdict. */
  readonly hasBudgets: boolean;
  /** What the reader has to tell the user, besides the objects that it loaded. */
  readonly notes: readonly SnapshotNote[];
};

export type SnapshotNote = {
  /** `broken`: unhealthy before the snapshot. `missing`: not in the file. `skipped`: rejected by the reader. */
  readonly kind: 'broken' | 'missing' | 'not-simulated' | 'skipped';
  readonly text: string;
};

/** Marks a Pod whose own scheduler the default one stands in for, so that its workload gets no verdict. */
export const OTHER_SCHEDULER = 'snapshot.kubarium.io/other-scheduler';
