// The kubelet's files. Models cmd/kubeadm/app/componentconfigs and phases/kubelet.
import { MANIFESTS } from '../api/node-paths.ts';
import { applyMergePatch } from '../api/patch/merge-patch.ts';
import { writeBlockYaml } from '../lib/yaml/block.ts';
import { serviceIp, type ClusterConfiguration } from './configuration.ts';

export const KUBELET = '/var/lib/kubelet';
export const KUBELET_FLAGS = `${KUBELET}/kubeadm-flags.env`;

export const kubeletFlagsText = (flags: readonly string[]): string => `KUBELET_KUBEADM_ARGS="${flags.join(' ')}"\n`;

/** Leaves out most of the fields that kubeadm writes with a zero value, which stands for the default. */
export function kubeletConfiguration(cluster: ClusterConfiguration, overrides: object): string {
  const defaults = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    authentication: {
      anonymous: { enabled: false },
      webhook: { enabled: true },
      x509: { clientCAFile: `${cluster.certificatesDir}/ca.crt` },
    },
    authorization: { mode: 'Webhook' },
    clusterDNS: [serviceIp(cluster, 'kube-dns')],
    clusterDomain: cluster.networking.dnsDomain,
    shutdownGracePeriod: '0s',
    shutdownGracePeriodCriticalPods: '0s',
    staticPodPath: MANIFESTS,
  };
  return writeBlockYaml(applyMergePatch(defaults, overrides));
}
