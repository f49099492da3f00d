import { applyMergePatch } from '../api/patch/merge-patch.ts';
import type { ConfigMap, DaemonSet, KubeObject, ServiceAccount } from '../api/types.gen.ts';
import { writeBlockYaml } from '../lib/yaml/block.ts';
import { imagesOf, type ClusterConfiguration, type ClusterRelease } from './configuration.ts';

const NAME = 'kube-proxy';
const LABELS = { 'k8s-app': NAME };
const DIRECTORY = '/var/lib/kube-proxy';
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

/** Writes the rules for Services on every node. Models cmd/kubeadm/app/phases/addons/proxy. */
export function kubeProxyObjects(
  config: ClusterRelease,
  endpoint: string,
  overrides: object = {},
): readonly KubeObject[] {
  return [
    account,
    configMap(kubeProxyConfiguration(config.cluster, overrides), endpoint),
    daemonSet(imagesOf(config).proxy),
  ];
}

export function kubeProxyConfiguration({ networking }: ClusterConfiguration, overrides: object): string {
  const defaults = {
    apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
    kind: 'KubeProxyConfiguration',
    bindAddress: '0.0.0.0',
    clientConnection: { kubeconfig: `${DIRECTORY}/kubeconfig.conf` },
    clusterCIDR: networking.podSubnet ?? '',
    iptables: { minSyncPeriod: '1s', syncPeriod: '30s' },
    mode: 'iptables',
  };
  return writeBlockYaml(applyMergePatch(defaults, overrides));
}

const metadata = { name: NAME, namespace: 'kube-system' };

const account: ServiceAccount = { apiVersion: 'v1', kind: 'ServiceAccount', metadata };

function configMap(config: string, endpoint: string): ConfigMap {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { ...metadata, labels: { app: NAME } },
    data: {
      'config.conf': config,
      'kubeconfig.conf': `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: ${ACCOUNT}/ca.crt
    server: https://${endpoint}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: ${ACCOUNT}/token
`,
    },
  };
}

const daemonSet = (image: string): DaemonSet => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { ...metadata, labels: LABELS },
  spec: {
    selector: { matchLabels: LABELS },
    updateStrategy: { type: 'RollingUpdate' },
    template: {
      metadata: { labels: LABELS },
      spec: {
        priorityClassName: 'system-node-critical',
        containers: [
          {
            name: NAME,
            image,
            imagePullPolicy: 'IfNotPresent',
            command: [
              '/usr/local/bin/kube-proxy',
              `--config=${DIRECTORY}/config.conf`,
              '--hostname-override=$(NODE_NAME)',
            ],
            securityContext: { privileged: true },
            volumeMounts: [
              { name: NAME, mountPath: DIRECTORY },
              { name: 'xtables-lock', mountPath: '/run/xtables.lock', readOnly: false },
              { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
            ],
            env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
          },
        ],
        hostNetwork: true,
        serviceAccountName: NAME,
        volumes: [
          { name: NAME, configMap: { name: NAME } },
          { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
          { name: 'lib-modules', hostPath: { path: '/lib/modules', type: '' } },
        ],
        tolerations: [{ operator: 'Exists' }],
        nodeSelector: { 'kubernetes.io/os': 'linux' },
      },
    },
  },
});
