import { conditionOf } from '../api/conditions.ts';
import { ZONE_LABEL } from '../api/kubelet-labels.ts';
import { TAINT_UNSCHEDULABLE } from '../api/taints.ts';
import type { DescribedMachine } from '../contracts/snapshot.ts';
import type { Inventory, Item } from './inventory.ts';

const BETA_ZONE = 'failure-domain.beta.kubernetes.io/zone';
/** The node lifecycle controller derives these taints from a Node's conditions and its cordon. */
const DERIVED_TAINT =
  /^node\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable|network-unavailable|\w+-pressure)$/;

/** Labels that show what else acts on the cluster, with the note for each. */
const SIGNS: readonly (readonly [label: RegExp, text: string])[] = [
  [
    /^node-role\.kubernetes\.io\/(?:control-plane|master)$/,
    "Kubarium's own control plane runs the cluster, so losing these control plane nodes affects only their Pods",
  ],
  [
    /^(?:karpenter\.sh|eks\.amazonaws\.com|cloud\.google\.com|kubernetes\.azure\.com)\/.*(?:pool|nodegroup|provisioner)/,
    'No node autoscaler or node pool replaces or adds to these nodes',
  ],
];

/** Prepares the Nodes, and returns the machine of each. */
export function settleNodes(inventory: Inventory): DescribedMachine[] {
  const { notes } = inventory;
  return inventory.list('Node').map((node) => {
    const { name, labels = {} } = node.metadata;
    const zone = labels[ZONE_LABEL] || labels[BETA_ZONE] || undefined;
    if (zone === undefined) notes.add('missing', 'Nodes without a zone label', name);
    else node.metadata.labels = { ...labels, [ZONE_LABEL]: zone };
    for (const [label, text] of SIGNS)
      if (Object.keys(labels).some((key) => label.test(key))) notes.add('not-simulated', text, name);
    // Every simulated machine starts healthy, so a cordon keeps new Pods away from one that wasn't.
    if (isUnhealthy(node)) {
      notes.add('broken', "Nodes that weren't Ready or were under pressure, and are cordoned here instead", name);
      node.spec.unschedulable = true;
    } else if (node.spec.unschedulable === true) notes.add('broken', 'Nodes that were cordoned', name);
    const taints = (node.spec.taints ?? []).filter(({ key }) => !DERIVED_TAINT.test(key));
    const cordon = node.spec.unschedulable === true ? [{ key: TAINT_UNSCHEDULABLE, effect: 'NoSchedule' }] : [];
    if (taints.length + cordon.length > 0) node.spec.taints = [...taints, ...cordon];
    else delete node.spec.taints;
    const { allocatable = {}, capacity = allocatable } = node.status ?? {};
    if (allocatable['pods'] === undefined) notes.add('missing', 'Nodes without allocatable resources', name);
    node.status = { capacity, allocatable, conditions: [{ type: 'Ready', status: 'True' }] };
    return { name, ...(zone !== undefined && { zone }), labels: node.metadata.labels ?? {}, taints, allocatable };
  });
}

function isUnhealthy({ spec, status }: Item<'Node'>): boolean {
  const isReady = (conditionOf(status?.conditions, 'Ready')?.status ?? 'True') === 'True';
  return !isReady || (spec.taints ?? []).some(({ key }) => key !== TAINT_UNSCHEDULABLE && DERIVED_TAINT.test(key));
}
