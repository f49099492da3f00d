import type { Direction } from '../../observe/diagnosis/connection.ts';
import type { Shortage } from '../../observe/diagnosis/overload.ts';

export interface WorkloadName {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The reason for a row's outcome, as the trace shows it. It is plain data. `pods`: the workload's Ready pods before the failure. */
export type DrillFinding =
  { readonly kind: 'unknown' } | ({ readonly workload: WorkloadName; readonly pods: number } & WorkloadFact);

/** Why a preStop hook did not keep the port open. `cut-short`: the grace period ended first. */
export type HookProblem = 'failed' | 'stopped-server' | 'too-short' | 'cut-short';

export type WorkloadFact =
  /** `pinned`: the pods' own rules allowed no other machine. */
  | { readonly kind: 'power'; readonly place: 'machine' | 'zone'; readonly lost: number; readonly pinned: boolean }
  /** Visits went to a machine without power, while other pods ran. */
  | { readonly kind: 'unreachable-node' }
  /** The last Ready pod left in this way. */
  | { readonly kind: 'replaced' }
  | { readonly kind: 'unready'; readonly probe?: string | undefined }
  /** `budget`: one that selects the Pods but allowed it. `emptyBudget`: there is none, and this one selects no Pods at all. */
  | { readonly kind: 'evicted'; readonly budget?: string | undefined; readonly emptyBudget?: string | undefined }
  | { readonly kind: 'crashed' | 'out-of-memory' }
  /** `probe`: `liveness` or `startup`. */
  | { readonly kind: 'probe-killed'; readonly probe?: string | undefined; readonly container?: string | undefined }
  /** A visit reached a pod that had stopped after its deletion. */
  | { readonly kind: 'early-stop'; readonly container?: string | undefined; readonly hook?: HookProblem | undefined }
  /** A Ready pod refused a visit. */
  | { readonly kind: 'early-ready'; readonly port: number; readonly container?: string | undefined }
  /** These NetworkPolicies isolate the workload's Pod, and none of them allows the connection. */
  | { readonly kind: 'policy'; readonly policies: readonly string[]; readonly direction: Direction }
  /** The Service publishes pods that are not Ready. */
  | { readonly kind: 'published' }
  | {
      readonly kind: 'overload';
      readonly shortage: Shortage['kind'];
      /** An estimate of the pods that could serve these visitors. */
      readonly needed: number;
      readonly probe: string | undefined;
      readonly autoscaler: 'at-maximum' | 'no-metric' | undefined;
    }
  /** The API server refused to evict a pod of these budgets. */
  | { readonly kind: 'budget'; readonly budgets: readonly string[] }
  /** `plugin` of the scheduler rejected the most machines. */
  | { readonly kind: 'no-machine'; readonly plugin: string }
  /** A new pod is stuck, or the API server refuses it. */
  | { readonly kind: 'disk-held' }
  | { readonly kind: 'never-ready'; readonly probe?: string | undefined }
  | { readonly kind: 'not-created'; readonly quota?: { readonly name: string; readonly usage: string } | undefined }
  /** These explain a survival. */
  | { readonly kind: 'held-back' | 'budget-waited' }
  | { readonly kind: 'scaled'; readonly to: number };

export const isSameWorkload = (a: WorkloadName, b: WorkloadName): boolean =>
  a.kind === b.kind && a.namespace === b.namespace && a.name === b.name;

export const isAbout = (finding: DrillFinding, workload: WorkloadName): boolean =>
  finding.kind !== 'unknown' && isSameWorkload(finding.workload, workload);
