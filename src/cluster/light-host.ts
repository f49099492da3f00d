import { isConditionTrue } from '../api/conditions.ts';
import { isPodReady } from '../api/pods.ts';
import { ClusterDefaults } from '../api/ports.ts';
import type { Node, Pod } from '../api/types.gen.ts';
import type { LightSettings } from '../contracts/light-node.ts';
import type { Snapshot } from '../contracts/snapshot.ts';
import type { HostSpec } from '../sim/host-spec.ts';
import { podCidrOf, type Topology } from './topology.ts';

/** Turns a full worker into a light one, which has only sshd and the kubelet in its light mode. */
export function lightHost(full: HostSpec, topology: Topology): HostSpec {
  const { machines, snapshot } = topology;
  const described = machines?.find(({ name }) => name === full.name);
  const health = snapshot && healthIn(snapshot).get(full.name);
  const light: LightSettings = {
    networks: [podCidrOf(topology), ClusterDefaults.serviceCidr],
    ...(described && { labels: described.labels, taints: described.taints, allocatable: described.allocatable }),
    ...(health && { unready: health.unready }),
  };
  const init = full.init.flatMap((service) => {
    if (service.program === 'kubelet') return health?.isDown ? [] : { ...service, args: { light } };
    return service.program === 'sshd' ? service : [];
  });
  return { ...full, init };
}

interface Health {
  readonly isDown: boolean;
  readonly unready: string[];
}

const healths = new WeakMap<Snapshot, ReadonlyMap<string, Health>>();

/** What was wrong on each Node when the snapshot was taken. */
function healthIn(snapshot: Snapshot): ReadonlyMap<string, Health> {
  const known = healths.get(snapshot);
  if (known !== undefined) return known;
  const ofKind = (name: string): unknown[] => snapshot.objects.filter(({ kind }) => kind === name);
  const byNode = new Map<string, Health>();
  for (const { metadata, status } of ofKind('Node') as Node[]) {
    const conditions = status?.conditions ?? [];
    const isDown = conditions.length > 0 && !isConditionTrue(conditions, 'Ready');
    byNode.set(metadata.name, { isDown, unready: [] });
  }
  for (const pod of ofKind('Pod') as Pod[])
    if (!isPodReady(pod)) byNode.get(pod.spec.nodeName ?? '')?.unready.push(pod.metadata.uid ?? '');
  healths.set(snapshot, byNode);
  return byNode;
}
