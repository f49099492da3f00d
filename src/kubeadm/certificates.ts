// The certificates and kubeconfig files of a control plane machine. Models cmd/kubeadm/app/phases/{certs,kubeconfig}.
import { hasFeature } from '../api/features.ts';
import { parseIpv4 } from '../lib/ipv4.ts';
import { controlPlaneEndpoint, localEndpoint, serviceIp, type Configuration } from './configuration.ts';
import type { Holder, Names } from './pki.ts';

export interface CertificateSpec {
  /** The name of its phase. */
  readonly name: string;
  /** The path below certificatesDir, without `.crt` or `.key`. */
  readonly file: string;
  readonly title: string;
  /** Absent for a self-signed CA. */
  readonly authority?: CertificateSpec;
  holder(config: Configuration): Holder;
}

export const client = (name: string, ...groups: readonly string[]): Holder => ({ name, groups, auth: ['client'] });

export const CLUSTER_ADMINS = 'kubeadm:cluster-admins';
export const KUBELET_CLIENT = 'kube-apiserver-kubelet-client';
export const ADMIN = client('kubernetes-admin', CLUSTER_ADMINS);
export const ETCD_HEALTHCHECK = client('kube-etcd-healthcheck-client');

function authority(file: string, name: string, title: string): CertificateSpec {
  return { name: file.replace('/', '-'), file, title: `self-signed ${title}`, holder: () => ({ name, auth: [] }) };
}

function signed(file: string, by: CertificateSpec, title: string, holder: CertificateSpec['holder']): CertificateSpec {
  return { name: file.replace('/', '-'), file, title: `certificate ${title}`, authority: by, holder };
}

export const CA = authority(
  'ca',
  'kubernetes',
  'Kubernetes CA to provision identities for other Kubernetes components',
);
export const ETCD_CA = authority('etcd/ca', 'etcd-ca', 'CA to provision identities for etcd');
const PROXY_CA = authority('front-proxy-ca', 'front-proxy-ca', 'CA to provision identities for front proxy');

export const CERTIFICATES: readonly CertificateSpec[] = [
  CA,
  signed('apiserver', CA, 'for serving the Kubernetes API', apiserver),
  signed('apiserver-kubelet-client', CA, 'for the API server to connect to kubelet', ({ release }) =>
    hasFeature(release, 'KubeadmKubeletAPIAdmin') ? client(KUBELET_CLIENT) : client(KUBELET_CLIENT, CLUSTER_ADMINS),
  ),
  PROXY_CA,
  signed('front-proxy-client', PROXY_CA, 'for the front proxy client', () => client('front-proxy-client')),
  ETCD_CA,
  signed('etcd/server', ETCD_CA, 'for serving etcd', (config) => member(config, 'server')),
  signed('etcd/peer', ETCD_CA, 'for etcd nodes to communicate with each other', (config) => member(config, 'peer')),
  signed('etcd/healthcheck-client', ETCD_CA, 'for liveness probes to healthcheck etcd', () => ETCD_HEALTHCHECK),
  signed('apiserver-etcd-client', ETCD_CA, 'the apiserver uses to access etcd', () =>
    client('kube-apiserver-etcd-client'),
  ),
];

/** Clients reach an API server by its machine, through the control plane endpoint, or through the Service `kubernetes`. */
function apiserver({ cluster, node }: Configuration): Holder {
  const hosts = namesOf([
    node.name,
    ...['', '.default', '.default.svc', `.default.svc.${cluster.networking.dnsDomain}`].map(
      (end) => `kubernetes${end}`,
    ),
    serviceIp(cluster, 'kubernetes'),
    node.advertiseAddress,
    controlPlaneEndpoint({ cluster, node }).replace(/:.*/, ''),
    ...(cluster.apiServer.certSANs ?? []),
  ]);
  return { name: 'kube-apiserver', auth: ['server'], hosts };
}

function member({ cluster, node }: Configuration, use: 'server' | 'peer'): Holder {
  const extra = cluster.etcd.local?.[`${use}CertSANs`] ?? [];
  const hosts = namesOf([node.name, 'localhost', node.advertiseAddress, '127.0.0.1', '::1', ...extra]);
  return { name: node.name, auth: ['server', 'client'], hosts, use: `etcd ${use}` };
}

function namesOf(hosts: readonly string[]): Names {
  const unique = [...new Set(hosts)];
  const ip = unique.filter((host) => host.includes(':') || parseIpv4(host) !== undefined);
  return { dns: unique.filter((host) => !ip.includes(host)).sort(), ip };
}

/** The user and the API server of each `/etc/kubernetes/NAME.conf`. A machine's components use its own API server. */
export function kubeconfigsOf(config: Configuration) {
  const [shared, local] = [controlPlaneEndpoint(config), localEndpoint(config)];
  return {
    admin: { holder: ADMIN, endpoint: shared },
    'super-admin': { holder: client('kubernetes-super-admin', 'system:masters'), endpoint: shared },
    kubelet: { holder: client(`system:node:${config.node.name}`, 'system:nodes'), endpoint: local },
    'controller-manager': { holder: client('system:kube-controller-manager'), endpoint: local },
    scheduler: { holder: client('system:kube-scheduler'), endpoint: local },
  };
}

export type KubeconfigName = keyof ReturnType<typeof kubeconfigsOf>;
