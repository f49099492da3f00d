import type { KubernetesRelease } from '../../api/releases.ts';
import type { KubeObject, Node, Pod } from '../../api/types.gen.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder, Informers } from '../../client/contract.ts';
import type { Env } from '../../sim/env.ts';
import type { CycleState } from './cycle-state.ts';
import type { NodeInfo } from './node-info.ts';
import type { Nominator } from './nominator.ts';
import type { Snapshot } from './snapshot.ts';

/** Kinds beside nodes and pods whose changes may make a pod schedulable. event-handlers.ts watches them if a plugin asks for them. */
export type OtherKind =
  | 'CSIDriver'
  | 'CSINode'
  | 'CSIStorageCapacity'
  | 'DeviceClass'
  | 'PersistentVolume'
  | 'PersistentVolumeClaim'
  | 'ResourceClaim'
  | 'ResourceSlice'
  | 'StorageClass'
  | 'VolumeAttachment';

/** Cluster events that may make a rejected pod schedulable (Models pkg/scheduler/framework/events.go). */
export type ClusterEvent =
  | 'Node/Add'
  | 'Node/UpdateLabel'
  | 'Node/UpdateTaint'
  | 'Node/UpdateAllocatable'
  | 'Node/UpdateDeclaredFeature'
  | 'AssignedPod/Add'
  | 'AssignedPod/UpdateLabel'
  | 'AssignedPod/ScaleDown'
  | 'AssignedPod/Delete'
  /** The waiting pod itself changed. */
  | 'Pod/Update'
  | `${OtherKind}/${'Add' | 'Update' | 'Delete'}`;

export interface Change {
  readonly event: ClusterEvent;
  /** The object after the change. A deleted object is as it was before. */
  readonly object: KubeObject;
  readonly old?: KubeObject | undefined;
}

/** Reasons against a node. Messages print `reasons` unchanged: "0/3 nodes are available: 3 <reason>." */
export interface Rejection {
  readonly reasons: readonly string[];
  /** Preemption ignores the node, because removing pods cannot help. */
  readonly unresolvable?: boolean;
}

/** Why each node was rejected, by the node's name. */
export type Rejections = ReadonlyMap<string, NodeRejection>;
export interface NodeRejection {
  readonly plugin: string;
  readonly rejection: Rejection;
}

/** What a PostFilter plugin sees of the failed cycle. */
export interface FailedCycle {
  readonly snapshot: Snapshot;
  readonly rejections: Rejections;
  readonly cycle: CycleState;
  /** Plugins whose `filter` has something to check. Preemption runs them again without some pods. */
  readonly filters: readonly SchedulerPlugin[];
}

/**
 * nominated: the pod will fit on this node soon, and no other plugin runs. unschedulable: the next plugin may help. error: no other plugin
 * runs. `clears`: the pod loses the node for which it waited.
 */
export type PostFilterResult =
  | { readonly kind: 'nominated'; readonly node: string; readonly victims: readonly Pod[] }
  | { readonly kind: 'unschedulable' | 'error'; readonly message: string; readonly clears?: boolean };

/** Arguments of a plugin in the scheduler's configuration file. */
export type PluginArgs = Readonly<Record<string, unknown>>;

export const MAX_NODE_SCORE = 100;

/** What plugins may use. Upstream calls it framework.Handle. */
export interface Handle {
  readonly release: KubernetesRelease;
  readonly env: Env;
  readonly client: Client;
  readonly informers: Informers;
  readonly recorder: EventRecorder;
  readonly nominator: Nominator;
}

/**
 * A plugin implements any of these functions. The framework calls plugins in the order of plugins/index.ts. Everything up to `permit` is
 * synchronous: the scheduling cycle. The binding cycle may use the network and runs beside other pods' cycles.
 */
export interface SchedulerPlugin {
  readonly name: string;
  /** Weight of its normalised score. 0 or absent: the plugin does not score. */
  readonly weight?: number;
  /** Events that may help a pod that this plugin rejected. */
  readonly wakesOn: readonly ClusterEvent[];
  /** Whether this change may help the pod (Models QueueingHintFn). Absent: every event above may. */
  hint?(pod: Pod, change: Change): boolean;
  /** Keeps a pod out of the queue until it changes. */
  preEnqueue?(pod: Pod): Rejection | undefined;
  /** Runs once per pod. A rejection applies to all nodes. 'skip': `filter` has nothing to check. `nodes`: only these can fit. */
  preFilter?(
    pod: Pod,
    snapshot: Snapshot,
    cycle: CycleState,
  ): Rejection | { readonly nodes: ReadonlySet<string> } | 'skip' | undefined;
  filter?(pod: Pod, node: NodeInfo, cycle: CycleState): Rejection | undefined;
  /** Corrects what `preFilter` computed, as if `other` joined (1) or left (-1) the node. It replaces values in `cycle`. */
  podMoved?(pod: Pod, other: Pod, node: NodeInfo, by: 1 | -1, cycle: CycleState): void;
  /** Runs when no node fits. */
  postFilter?(pod: Pod, failed: FailedCycle): PostFilterResult;
  /** Runs once per pod with the feasible nodes. Returns true to skip this plugin's scores. */
  preScore?(pod: Pod, nodes: readonly NodeInfo[], snapshot: Snapshot, cycle: CycleState): boolean;
  /** Returns any number. `normalize` scales it to 0..100. */
  score?(pod: Pod, node: NodeInfo, cycle: CycleState): number;
  normalize?(scores: number[], nodes: readonly NodeInfo[], cycle: CycleState): number[];
  /** Takes resources for the pod in the plugin's own memory, before the API knows of them. */
  reserve?(pod: Pod, node: string, cycle: CycleState): Rejection | undefined;
  /** Gives back what `reserve` took. It also runs if `reserve` never did. */
  unreserve?(pod: Pod, node: string, cycle: CycleState): void;
  /** Rejects the pod, or delays its binding until the promise resolves. */
  permit?(pod: Pod, node: string, cycle: CycleState): Rejection | Promise<Rejection | undefined> | undefined;
  /** Prepares the node or volumes over the network. An error ends the attempt, and the pod tries again after its back-off. */
  preBind?(pod: Pod, node: string, cycle: CycleState): Promise<void>;
  /** Writes the binding. Returns false to leave this to the next plugin. */
  bind?(pod: Pod, node: string): Promise<boolean>;
  postBind?(pod: Pod, node: string, cycle: CycleState): void;
}

/** Scales scores to 0..100 relative to the highest one, optionally reversed (Models framework/plugins/helper/normalize_score.go). */
export function defaultNormalize(scores: readonly number[], reverse: boolean): number[] {
  const max = scores.reduce((most, score) => Math.max(most, score), 0);
  if (max === 0) return scores.map(() => (reverse ? MAX_NODE_SCORE : 0));
  return scores.map((score) => {
    const scaled = Math.trunc((MAX_NODE_SCORE * score) / max);
    return reverse ? MAX_NODE_SCORE - scaled : scaled;
  });
}

export const isNode = (object: KubeObject): object is Node => object.kind === 'Node';
export const isPod = (object: KubeObject): object is Pod => object.kind === 'Pod';
