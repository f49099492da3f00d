import { isReservedLabel, nodeLabelsProblem } from '../../../api/kubelet-labels.ts';
import type { LocalCluster, LocalNode } from '../../../api/protocols/local-cluster.ts';

/** kind and k3d pass labels to the kubelet, which exits if it may not set one. The real tools then wait for minutes without naming the cause. */
export function labelRefusal({ nodes }: LocalCluster): { readonly node: LocalNode; readonly text: string } | undefined {
  for (const node of nodes) {
    const { name, labels = {} } = node;
    const problem = nodeLabelsProblem(labels);
    if (problem === undefined) continue;
    const reserved = Object.entries(labels).flatMap(([key, value]) => (isReservedLabel(key) ? `${key}=${value}` : []));
    const advice = `\nCreate the cluster without it, and then run: kubectl label node ${name} ${reserved.join(' ')}`;
    const text = `the kubelet of ${name} can't start: failed to validate kubelet flags: ${problem}`;
    return { node, text: reserved.length > 0 ? text + advice : text };
  }
  return undefined;
}
