import { isPodTerminal } from '../../api/pods.ts';
import type { KubeObject, Node, Pod } from '../../api/types.gen.ts';
import type { Informers } from '../../client/contract.ts';
import {
  CSIDrivers,
  CSINodes,
  CSIStorageCapacities,
  DeviceClasses,
  Nodes,
  PersistentVolumeClaims,
  PersistentVolumes,
  Pods,
  ResourceClaims,
  ResourceSlices,
  StorageClasses,
  type Resource,
} from '../../client/resources.ts';
import { deepEqual } from '../../lib/json.ts';
import type { SchedulerCache } from './cache.ts';
import type { Change, ClusterEvent, OtherKind, SchedulerPlugin } from './framework.ts';
import { podRequests, type Resources } from './node-info.ts';
import { isAssigned } from './pods.ts';

/** Receivers of what the informers report. */
export interface EventTargets {
  readonly cache: SchedulerCache;
  readonly plugins: readonly SchedulerPlugin[];
  /** Something changed that may help waiting pods. */
  happened(change: Change): void;
  /** A pod without a node is new or changed. */
  pending(pod: Pod, old: Pod | undefined): void;
  /** A pod got a node, ended or was deleted. */
  settled(pod: Pod): void;
}

/** Kinds beside nodes and pods. Only those that a plugin waits for are watched. */
const otherKinds: readonly (readonly [OtherKind, Resource])[] = [
  ['CSIDriver', CSIDrivers],
  ['CSINode', CSINodes],
  ['CSIStorageCapacity', CSIStorageCapacities],
  ['DeviceClass', DeviceClasses],
  ['PersistentVolume', PersistentVolumes],
  ['PersistentVolumeClaim', PersistentVolumeClaims],
  ['ResourceClaim', ResourceClaims],
  ['ResourceSlice', ResourceSlices],
  ['StorageClass', StorageClasses],
];

/** Models addAllEventHandlers of pkg/scheduler/eventhandlers.go. */
export function addEventHandlers(informers: Informers, targets: EventTargets): void {
  informers.for(Nodes).onChange((node, old) => nodeChanged(targets, node, old));
  informers.for(Pods).onChange((pod, old) => podChanged(targets, pod, old));
  const awaited = new Set(targets.plugins.flatMap((plugin) => plugin.wakesOn));
  for (const [kind, resource] of otherKinds) {
    if (![...awaited].some((event) => event.startsWith(`${kind}/`))) continue;
    informers.for(resource).onChange((object, old) => {
      const change = otherChange(kind, object, old);
      if (change !== undefined && awaited.has(change.event)) targets.happened(change);
    });
  }
}

function nodeChanged({ cache, happened }: EventTargets, node: Node | undefined, old: Node | undefined): void {
  if (node === undefined) {
    if (old !== undefined) cache.removeNode(old.metadata.name);
    return;
  }
  cache.setNode(node);
  for (const event of nodeEvents(node, old)) happened({ event, object: node, old });
}

function nodeEvents(node: Node, old: Node | undefined): ClusterEvent[] {
  if (old === undefined) return ['Node/Add'];
  const events: ClusterEvent[] = [];
  if (!deepEqual(old.metadata.labels, node.metadata.labels)) events.push('Node/UpdateLabel');
  if (!deepEqual(old.spec.taints, node.spec.taints) || old.spec.unschedulable !== node.spec.unschedulable)
    events.push('Node/UpdateTaint');
  if (!deepEqual(old.status?.allocatable, node.status?.allocatable)) events.push('Node/UpdateAllocatable');
  if (!deepEqual(old.status?.declaredFeatures, node.status?.declaredFeatures))
    events.push('Node/UpdateDeclaredFeature');
  return events;
}

function podChanged(targets: EventTargets, pod: Pod | undefined, old: Pod | undefined): void {
  const { cache, happened, settled } = targets;
  if (pod === undefined) {
    if (old === undefined) return;
    settled(old);
    cache.removePod(old);
    // A pod frees its node when it ends, not when its object goes.
    if (isAssigned(old) && !isPodTerminal(old)) happened({ event: 'AssignedPod/Delete', object: old });
  } else if (isPodTerminal(pod)) {
    settled(pod);
    cache.removePod(pod);
    if (old !== undefined && !isPodTerminal(old)) happened({ event: 'AssignedPod/Delete', object: pod });
  } else if (isAssigned(pod)) {
    settled(pod);
    cache.setPod(pod);
    for (const event of assignedPodEvents(pod, old)) happened({ event, object: pod, old });
  } else {
    targets.pending(pod, old);
  }
}

/** Most updates only report progress and help no other pod. */
function assignedPodEvents(pod: Pod, old: Pod | undefined): ClusterEvent[] {
  if (old === undefined || !isAssigned(old)) return ['AssignedPod/Add'];
  const events: ClusterEvent[] = [];
  if (!deepEqual(old.metadata.labels, pod.metadata.labels)) events.push('AssignedPod/UpdateLabel');
  if (old.spec !== pod.spec && frees(podRequests(old), podRequests(pod))) events.push('AssignedPod/ScaleDown');
  return events;
}

const frees = (before: Resources, after: Resources) =>
  Object.entries(before).some(([name, amount]) => amount > (after[name] ?? 0));

function otherChange(kind: OtherKind, object: KubeObject | undefined, old: KubeObject | undefined): Change | undefined {
  if (object !== undefined) return { event: `${kind}/${old === undefined ? 'Add' : 'Update'}`, object, old };
  return old === undefined ? undefined : { event: `${kind}/Delete`, object: old };
}
