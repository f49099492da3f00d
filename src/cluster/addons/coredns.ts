import type { NodeAffinity } from '../../api/types.gen.ts';
import { CONTROL_PLANE_ROLE } from '../../kubeadm/configuration.ts';
import { coreDnsObjects, DNS_REPLICAS as REPLICAS } from '../../kubeadm/coredns.ts';
import { clusterRelease } from '../configuration.ts';
import { controlPlaneMachines, namesOf, workerMachines, type Machine, type Topology } from '../topology.ts';
import type { Addon } from './addon.ts';

const NAME = 'coredns';
const metadata = { name: NAME, namespace: 'kube-system' };

/**
 * Under kubeadm, both pods start on the first Ready node, and an administrator
 * spreads them later. Here the Deployment gets its full size when two nodes are there, so that the scheduler can keep the pods apart.
 */
export const coreDns: Addon = {
  name: NAME,
  objects(topology) {
    const cluster = clusterRelease(topology);
    if (needsControlPlanes(topology)) return coreDnsObjects(cluster, 1, onlyControlPlanes);
    // Any node suits the first pod, except a single control plane.
    return prefersControlPlanes(topology) ? coreDnsObjects(cluster, 1, onControlPlanes) : coreDnsObjects(cluster, 0);
  },
  later: (topology) => ({ nodes: namesOf(candidatesOf(topology).slice(0, REPLICAS)), patches: [fullSize] }),
};

const fullSize = { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: REPLICAS } };

/** Workers come before a single control plane: after its loss, no controller removes its pod from the Service. */
function candidatesOf(topology: Topology): readonly Machine[] {
  const controlPlanes = topology.controlPlaneNodes ? controlPlaneMachines(topology) : [];
  if (needsControlPlanes(topology) || prefersControlPlanes(topology)) return controlPlanes;
  return [...workerMachines(topology), ...controlPlanes];
}

/** The workers belong to users if the control plane has a node for each pod. */
function prefersControlPlanes({ controlPlaneNodes, controlPlanes }: Topology): boolean {
  return controlPlaneNodes && controlPlanes >= REPLICAS;
}

/** CoreDNS wouldn't run on a light worker. */
const needsControlPlanes = ({ controlPlaneNodes, nodes }: Topology): boolean => controlPlaneNodes && nodes === 'light';

const isControlPlane = { matchExpressions: [{ key: CONTROL_PLANE_ROLE, operator: 'Exists' }] };

const onControlPlanes: NodeAffinity = {
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: isControlPlane }],
};

const onlyControlPlanes: NodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [isControlPlane] },
};
