import { machineList } from '../../cluster/machine-list.ts';
import type { Topology } from '../../cluster/topology.ts';
import type { PlacementName } from '../../sim/session.ts';

/** A browser slows down with more workers than this. */
const MOST_WORKERS = 61;

/** Small clusters have one worker for each machine and each program of the control plane. In large clusters, machines share workers. */
export function placementFor(topology: Topology, usesWorkers: boolean): PlacementName {
  // Light nodes have too little work for Web Workers, which would only add a second copy of the control plane.
  if (!usesWorkers || topology.nodes === 'light') return 'in-thread';
  return isLarge(topology) ? 'pool' : 'workers';
}

export function isLarge(topology: Topology): boolean {
  const { controlPlanes, etcd, etcdMembers } = topology;
  const programs = controlPlanes * 3 + (etcd === 'external' ? etcdMembers : controlPlanes);
  return machineList(topology).length + programs > MOST_WORKERS;
}
