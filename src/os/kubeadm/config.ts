// Models cmd/kubeadm/app/cmd/config.go.
import { ClusterDefaults } from '../../api/ports.ts';
import { runLine } from '../run-line.ts';
import { KubeadmError, type Call, type KubeadmCommand } from './call.ts';

export const CONFIG_COMMANDS: readonly KubeadmCommand[] = [
  {
    name: 'config images list',
    about:
      'Print a list of images kubeadm will use. The configuration file is used in case any images or image repositories are customized',
    run: (call) => call.task.print(`${imagesOf(call).join('\n')}\n`),
  },
  {
    name: 'config images pull',
    about: 'Pull images used by kubeadm',
    async run(call) {
      for (const image of imagesOf(call)) {
        const { code } = await runLine(call.task, `crictl pull ${image}`);
        if (code !== 0) throw new KubeadmError(`failed to pull image "${image}"`);
        await call.task.print(`[config/images] Pulled ${image}\n`);
      }
    },
  },
  {
    name: 'config print init-defaults',
    about: "Print default init configuration, that can be used for 'kubeadm init'",
    run: ({ task }) => task.print(initDefaults()),
  },
  {
    name: 'config print join-defaults',
    about: "Print default join configuration, that can be used for 'kubeadm join'",
    run: ({ task }) => task.print(joinDefaults(task.env.host)),
  },
];

/** The versions of this kubeadm. */
function imagesOf({ flags }: Call): readonly string[] {
  const version = flags.get('kubernetes-version') ?? ClusterDefaults.kubernetesVersion;
  const repository = flags.get('image-repository') ?? 'registry.k8s.io';
  return [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
      (name) => `${name}:${version}`,
    ),
    `coredns/coredns:v${ClusterDefaults.coreDnsVersion}`,
    'pause:3.10.1',
    `etcd:${ClusterDefaults.etcdVersion}-0`,
  ].map((image) => `${repository}/${image}`);
}

const registration = (name: string): string => `nodeRegistration:
  criSocket: unix:///var/run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  imagePullSerial: true
  name: ${name}
  taints: null
timeouts:
  controlPlaneComponentHealthCheck: 4m0s
  discovery: 5m0s
  etcdAPICall: 2m0s
  kubeletHealthCheck: 4m0s
  kubernetesAPICall: 1m0s
  tlsBootstrap: 5m0s
  upgradeManifests: 5m0s
`;

const initDefaults = (): string => `apiVersion: kubeadm.k8s.io/v1beta4
bootstrapTokens:
- groups:
  - system:bootstrappers:kubeadm:default-node-token
  token: abcdef.0123456789abcdef
  ttl: 24h0m0s
  usages:
  - signing
  - authentication
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 1.2.3.4
  bindPort: 6443
${registration('node')}---
apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${ClusterDefaults.kubernetesVersion.slice(1)}
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}
`;

const joinDefaults = (host: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  bootstrapToken:
    apiServerEndpoint: kube-apiserver:6443
    token: abcdef.0123456789abcdef
    unsafeSkipCAVerification: true
  tlsBootstrapToken: abcdef.0123456789abcdef
kind: JoinConfiguration
${registration(host)}`;
