// What kubeadm generates a cluster from. Models cmd/kubeadm/app/apis/kubeadm/v1beta4.
import { hasFeature } from '../api/features.ts';
import { ClusterDefaults, Ports } from '../api/ports.ts';
import type { KubernetesRelease } from '../api/releases.ts';
import type { Taint } from '../api/types.gen.ts';
import { formatIpv4, parseCidr } from '../lib/ipv4.ts';
import { sortBy } from '../lib/order.ts';
import { MINUTE } from '../lib/time.ts';

export const API_VERSION = 'kubeadm.k8s.io/v1beta4';
export const KUBERNETES = '/etc/kubernetes';
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
export const CONTROL_PLANE_LABELS = [CONTROL_PLANE_ROLE, 'node.kubernetes.io/exclude-from-external-load-balancers'];

export interface Arg {
  readonly name: string;
  readonly value: string;
}

export interface HostPathMount {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly?: boolean;
  readonly pathType?: string;
}

export interface ComponentOptions {
  readonly extraArgs?: readonly Arg[];
  readonly extraVolumes?: readonly HostPathMount[];
}

interface ImageOptions {
  readonly imageRepository?: string;
  readonly imageTag?: string;
}

interface LocalEtcd extends ComponentOptions, ImageOptions {
  readonly dataDir: string;
  readonly serverCertSANs?: readonly string[];
  readonly peerCertSANs?: readonly string[];
}

interface ExternalEtcd {
  readonly endpoints: readonly string[];
  readonly caFile: string;
  readonly certFile: string;
  readonly keyFile: string;
}

export interface ClusterConfiguration {
  readonly apiServer: ComponentOptions & { readonly certSANs?: readonly string[] };
  readonly caCertificateValidityPeriod: string;
  readonly certificateValidityPeriod: string;
  readonly certificatesDir: string;
  readonly clusterName: string;
  readonly controlPlaneEndpoint?: string;
  readonly controllerManager: ComponentOptions;
  readonly dns: ImageOptions & { readonly disabled?: boolean };
  readonly encryptionAlgorithm: string;
  readonly etcd: { readonly local?: LocalEtcd; readonly external?: ExternalEtcd };
  readonly imageRepository: string;
  readonly kubernetesVersion: string;
  readonly networking: { readonly dnsDomain: string; readonly podSubnet?: string; readonly serviceSubnet: string };
  readonly proxy: { readonly disabled?: boolean };
  readonly scheduler: ComponentOptions;
}

/** The parts of an InitConfiguration or JoinConfiguration that describe one machine. */
export interface NodeConfiguration {
  readonly name: string;
  readonly advertiseAddress: string;
  readonly bindPort: number;
  readonly criSocket: string;
  readonly imagePullPolicy: string;
  /** Absent: a control plane node gets the usual taint. */
  readonly taints?: readonly Taint[];
  readonly kubeletExtraArgs: readonly Arg[];
  readonly ignorePreflightErrors: readonly string[];
  readonly timeouts: Readonly<typeof DEFAULT_TIMEOUTS>;
}

export interface ClusterRelease {
  /** kubeadm's own release, which decides the manifests' form and the versions of etcd and CoreDNS. */
  readonly release: KubernetesRelease;
  readonly cluster: ClusterConfiguration;
}

export interface Configuration extends ClusterRelease {
  readonly node: NodeConfiguration;
}

export const ETCD_DATA = '/var/lib/etcd';

export const DEFAULT_CLUSTER: ClusterConfiguration = {
  apiServer: {},
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  certificatesDir: `${KUBERNETES}/pki`,
  clusterName: ClusterDefaults.clusterName,
  controllerManager: {},
  dns: {},
  // kubeadm's default is RSA-2048, whose keys take too long to generate in a browser.
  encryptionAlgorithm: 'ECDSA-P256',
  etcd: { local: { dataDir: ETCD_DATA } },
  imageRepository: 'registry.k8s.io',
  kubernetesVersion: 'stable-1',
  networking: { dnsDomain: ClusterDefaults.dnsDomain, serviceSubnet: ClusterDefaults.serviceCidr },
  proxy: {},
  scheduler: {},
};

export const DEFAULT_TIMEOUTS = {
  controlPlaneComponentHealthCheck: 4 * MINUTE,
  discovery: 5 * MINUTE,
  etcdAPICall: 2 * MINUTE,
  kubeletHealthCheck: 4 * MINUTE,
  kubernetesAPICall: 1 * MINUTE,
  tlsBootstrap: 5 * MINUTE,
  upgradeManifests: 5 * MINUTE,
};

export const defaultNode = (name: string, advertiseAddress: string): NodeConfiguration => ({
  name,
  advertiseAddress,
  bindPort: Ports.apiserver,
  criSocket: 'unix:///var/run/containerd/containerd.sock',
  imagePullPolicy: 'IfNotPresent',
  kubeletExtraArgs: [],
  ignorePreflightErrors: [],
  timeouts: DEFAULT_TIMEOUTS,
});

/** `host:port` of this machine's API server. */
export const localEndpoint = ({ node }: Pick<Configuration, 'node'>): string =>
  `${node.advertiseAddress}:${node.bindPort}`;

/** `host:port` at which the rest of the cluster reaches the API. */
export function controlPlaneEndpoint({ cluster, node }: Omit<Configuration, 'release'>): string {
  const endpoint = cluster.controlPlaneEndpoint ?? node.advertiseAddress;
  return endpoint.includes(':') ? endpoint : `${endpoint}:${node.bindPort}`;
}

/** Two Services have fixed places in the Service range. */
export function serviceIp({ networking }: ClusterConfiguration, service: 'kubernetes' | 'kube-dns'): string {
  return formatIpv4((parseCidr(networking.serviceSubnet)?.base ?? 0) + (service === 'kubernetes' ? 1 : 10));
}

/** The user's flags replace kubeadm's of the same name. */
export function withExtraArgs(
  release: KubernetesRelease,
  flags: readonly string[],
  extraArgs: readonly Arg[] = [],
): readonly string[] {
  const nameOf = (flag: string): string => flag.slice(2, flag.indexOf('='));
  const kept = flags.filter((flag) => !extraArgs.some(({ name }) => name === nameOf(flag)));
  const extra = extraArgs.map(({ name, value }) => `--${name}=${value}`);
  if (hasFeature(release, 'KubeadmOrderedExtraArgs')) return [...sortBy(kept, nameOf), ...extra];
  return sortBy([...kept, ...extra], nameOf);
}

/** In the order in which kubeadm pulls them. */
export function imagesOf({ release, cluster }: ClusterRelease) {
  const { imageRepository: repository, kubernetesVersion, dns, etcd } = cluster;
  const dnsRepository = repository === DEFAULT_CLUSTER.imageRepository ? `${repository}/coredns` : repository;
  return {
    apiserver: `${repository}/kube-apiserver:${kubernetesVersion}`,
    controllerManager: `${repository}/kube-controller-manager:${kubernetesVersion}`,
    scheduler: `${repository}/kube-scheduler:${kubernetesVersion}`,
    proxy: `${repository}/kube-proxy:${kubernetesVersion}`,
    dns: `${dns.imageRepository ?? dnsRepository}/coredns:${dns.imageTag ?? `v${release.coreDns}`}`,
    pause: `${repository}/pause:${release.pause}`,
    etcd: `${etcd.local?.imageRepository ?? repository}/etcd:${etcd.local?.imageTag ?? `${release.etcd}-0`}`,
  };
}
