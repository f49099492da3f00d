import { isPodReady } from '../api/pods.ts';
import { ClusterDefaults } from '../api/ports.ts';
import type { Pod } from '../api/types.gen.ts';
import type { LightSettings } from '../contracts/light-node.ts';
import type { Snapshot } from '../contracts/snapshot.ts';
import { groupBy } from '../lib/group-by.ts';
import type { HostSpec } from '../sim/host-spec.ts';
import { podCidrOf, type Topology } from './topology.ts';

/** Turns a full worker into a light one, which has only sshd and the kubelet in its light mode. */
export function lightHost(full: HostSpec, topology: Topology): HostSpec {
  const { machines, snapshot } = topology;
  const described = machines?.find(({ name }) => name === full.name);
  const light: LightSettings = {
    networks: [podCidrOf(topology), ClusterDefaults.serviceCidr],
    ...(described && { labels: described.labels, taints: described.taints, allocatable: described.allocatable }),
    ...(snapshot && { unready: unreadyOn(full.name, snapshot) }),
  };
  const init = full.init.flatMap((service) => {
    if (service.program === 'kubelet') return { ...service, args: { light } };
    return service.program === 'sshd' ? service : [];
  });
  return { ...full, init };
}

const unreadyPods = new WeakMap<Snapshot, ReadonlyMap<string, readonly Pod[]>>();

/** The UIDs of a Node's Pods that weren't Ready when the snapshot was taken. */
function unreadyOn(node: string, snapshot: Snapshot): string[] {
  let byNode = unreadyPods.get(snapshot);
  if (byNode === undefined) {
    const pods: readonly unknown[] = snapshot.objects.filter(({ kind }) => kind === 'Pod');
    const unready = (pods as Pod[]).filter((pod) => !isPodReady(pod));
    byNode = groupBy(unready, ({ spec }) => spec.nodeName ?? '');
    unreadyPods.set(snapshot, byNode);
  }
  return (byNode.get(node) ?? []).map(({ metadata }) => metadata.uid ?? '');
}
