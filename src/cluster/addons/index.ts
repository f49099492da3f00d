import { RELEASES } from '../../api/releases.ts';
import { metricsServerObjects } from '../../cli/terminal/samples/metrics-server.ts';
import { kubeProxyObjects } from '../../kubeadm/kube-proxy.ts';
import { kubeletApiRules } from '../../kubeadm/objects.ts';
import { clusterRelease } from '../configuration.ts';
import { endpointOf, type Topology } from '../topology.ts';
import type { Addon } from './addon.ts';
import { coreDns } from './coredns.ts';
import { kindnet } from './kindnet.ts';
import { networkPolicies } from './network-policies.ts';
import { storage } from './storage.ts';

export const kubeProxy: Addon = {
  name: 'kube-proxy',
  objects: (topology) => kubeProxyObjects(clusterRelease(topology), endpointOf(topology)),
};

const kubeletAccess: Addon = {
  name: 'apiserver-kubelet-client',
  objects: ({ version }) => kubeletApiRules(RELEASES[version]),
};

const metricsServer: Addon = {
  name: 'metrics-server',
  objects: ({ controlPlaneNodes }) => metricsServerObjects({ onControlPlane: controlPlaneNodes }),
};

const ADDONS: readonly Addon[] = [coreDns, kindnet, kubeProxy, metricsServer, storage];

/** The manifests that `kubeadm` creates on the first control-plane machine, by path. A snapshot brings its own add-ons. */
export function addonManifests(topology: Topology, own = topology.snapshot ? [] : ADDONS): Record<string, string> {
  const permissions = [kubeletAccess, networkPolicies].filter(({ objects }) => objects(topology).length > 0);
  return Object.fromEntries(
    [...permissions, ...own].map(({ name, objects, later }) => [
      `/etc/kubernetes/addons/${name}.yaml`,
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects(topology), later: later?.(topology) }, null, 2),
    ]),
  );
}
