import { Cloud, CLOUD_CONFIG } from '../api/protocols/cloud.ts';
import { APISERVER_ETCD_CLIENT, ETCD_PKI_DIRECTORY } from '../api/etcd-pki.ts';
import { ClusterDefaults, Ports } from '../api/ports.ts';
import { writeBlockYaml } from '../lib/yaml/block.ts';
import { sortBy } from '../lib/order.ts';
import { etcdMachines, hasNetworkAgent, isLarge, podCidrOf, type Machine, type Topology } from './topology.ts';

/** The control plane's components on a machine. Models cmd/kubeadm/app/phases/{controlplane,etcd}. */
export function componentsOf(machine: Machine, topology: Topology): readonly Component[] {
  return [
    ...(topology.etcd === 'stacked' ? [etcd(machine, topology)] : []),
    apiserver(machine, topology),
    controllerManager(topology),
    scheduler(topology),
    ...(topology.cloud ? [cloudControllerManager(topology)] : []),
  ];
}

/** The files of their static pods, by path. */
export function manifestsOf(components: readonly Component[]): Record<string, string> {
  return Object.fromEntries(
    components.map((each) => [`/etc/kubernetes/manifests/${each.component}.yaml`, writeBlockYaml(manifest(each))]),
  );
}

const PKI = '/etc/kubernetes/pki';
/** Adds the folders where distributions keep the certificates of the internet's authorities. */
const withCertificates = (...files: Component['files']): Component['files'] =>
  sortBy(
    [
      ...files,
      ['ca-certs', '/etc/ssl/certs'],
      ['etc-ca-certificates', '/etc/ca-certificates'],
      ['usr-local-share-ca-certificates', '/usr/local/share/ca-certificates'],
      ['usr-share-ca-certificates', '/usr/share/ca-certificates'],
    ],
    ([name]) => name,
  );
const ETCD_METRICS = 2381;
const CONTROLLER_MANAGER = '/etc/kubernetes/controller-manager.conf';
const SCHEDULER = '/etc/kubernetes/scheduler.conf';

export interface Component {
  readonly component: string;
  readonly image: string;
  readonly flags: readonly string[];
  readonly cpu: string;
  readonly memory?: string;
  readonly probes?: {
    readonly port: number;
    readonly liveness: string;
    readonly readiness?: string;
    /** Default: the liveness path. */
    readonly startup?: string;
    /** Default: 127.0.0.1. */
    readonly host?: string;
    /** Default: HTTPS. */
    readonly scheme?: 'HTTP';
  };
  readonly annotations?: Readonly<Record<string, string>>;
  /** Files of the machine that it reads or writes: name of the volume, path. */
  readonly files: readonly (readonly [name: string, path: string])[];
}

function etcd(machine: Machine, topology: Topology): Component {
  return {
    component: 'etcd',
    image: 'registry.k8s.io/etcd:3.6.6-0',
    flags: etcdFlags(machine, topology),
    cpu: '100m',
    memory: '100Mi',
    files: [
      ['etcd-data', '/var/lib/etcd'],
      ['etcd-certs', ETCD_PKI_DIRECTORY],
    ],
    annotations: {
      'kubeadm.kubernetes.io/etcd.advertise-client-urls': `https://${machine.ip}:${Ports.etcdClient}`,
    },
    probes: {
      port: ETCD_METRICS,
      liveness: '/livez',
      scheme: 'HTTP',
      ...(topology.wiring === 'local' && { readiness: '/readyz', startup: '/readyz' }),
    },
  };
}

export function etcdFlags(machine: Machine, topology: Topology): readonly string[] {
  const members = etcdMachines(topology);
  return [
    `--advertise-client-urls=https://${machine.ip}:${Ports.etcdClient}`,
    `--cert-file=${ETCD_PKI_DIRECTORY}/server.crt`,
    '--client-cert-auth=true',
    '--data-dir=/var/lib/etcd',
    '--feature-gates=InitialCorruptCheck=true',
    `--initial-advertise-peer-urls=https://${machine.ip}:${Ports.etcdPeer}`,
    `--initial-cluster=${members.map((m) => `${m.name}=https://${m.ip}:${Ports.etcdPeer}`).join(',')}`,
    '--initial-cluster-state=new',
    `--key-file=${ETCD_PKI_DIRECTORY}/server.key`,
    `--listen-client-urls=https://127.0.0.1:${Ports.etcdClient},https://${machine.ip}:${Ports.etcdClient}`,
    `--listen-metrics-urls=http://127.0.0.1:${ETCD_METRICS}`,
    `--listen-peer-urls=https://${machine.ip}:${Ports.etcdPeer}`,
    `--name=${machine.name}`,
    `--peer-cert-file=${ETCD_PKI_DIRECTORY}/peer.crt`,
    '--peer-client-cert-auth=true',
    `--peer-key-file=${ETCD_PKI_DIRECTORY}/peer.key`,
    `--peer-trusted-ca-file=${ETCD_PKI_DIRECTORY}/ca.crt`,
    '--snapshot-count=10000',
    `--trusted-ca-file=${ETCD_PKI_DIRECTORY}/ca.crt`,
  ];
}

/** Lists the machine's own member first, if it has one. */
function etcdServers(machine: Machine, topology: Topology): string {
  if (topology.wiring === 'local' && topology.etcd === 'stacked') return `https://127.0.0.1:${Ports.etcdClient}`;
  const members = etcdMachines(topology);
  const near = members.filter((member) => member.name === machine.name);
  const others = members.filter((member) => member.name !== machine.name);
  return [...near, ...others].map(({ ip }) => `https://${ip}:${Ports.etcdClient}`).join(',');
}

function apiserver(machine: Machine, topology: Topology): Component {
  return {
    component: 'kube-apiserver',
    image: `registry.k8s.io/kube-apiserver:${ClusterDefaults.kubernetesVersion}`,
    flags: [
      `--advertise-address=${machine.ip}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      `--client-ca-file=${PKI}/ca.crt`,
      '--enable-admission-plugins=NodeRestriction',
      ...(topology.controlPlaneNodes ? [] : ['--enable-aggregator-routing=true']),
      '--enable-bootstrap-token-auth=true',
      `--etcd-cafile=${ETCD_PKI_DIRECTORY}/ca.crt`,
      `--etcd-certfile=${APISERVER_ETCD_CLIENT}.crt`,
      `--etcd-keyfile=${APISERVER_ETCD_CLIENT}.key`,
      `--etcd-servers=${etcdServers(machine, topology)}`,
      `--kubelet-client-certificate=${PKI}/apiserver-kubelet-client.crt`,
      `--kubelet-client-key=${PKI}/apiserver-kubelet-client.key`,
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      `--proxy-client-cert-file=${PKI}/front-proxy-client.crt`,
      `--proxy-client-key-file=${PKI}/front-proxy-client.key`,
      '--requestheader-allowed-names=front-proxy-client',
      `--requestheader-client-ca-file=${PKI}/front-proxy-ca.crt`,
      '--requestheader-extra-headers-prefix=X-Remote-Extra-',
      '--requestheader-group-headers=X-Remote-Group',
      '--requestheader-username-headers=X-Remote-User',
      `--secure-port=${Ports.apiserver}`,
      '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
      `--service-account-key-file=${PKI}/sa.pub`,
      `--service-account-signing-key-file=${PKI}/sa.key`,
      `--service-cluster-ip-range=${ClusterDefaults.serviceCidr}`,
      `--tls-cert-file=${PKI}/apiserver.crt`,
      `--tls-private-key-file=${PKI}/apiserver.key`,
    ],
    cpu: '250m',
    files: withCertificates(['k8s-certs', PKI]),
    probes: { port: Ports.apiserver, liveness: '/livez', readiness: '/readyz', host: machine.ip },
    annotations: {
      'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${machine.ip}:${Ports.apiserver}`,
    },
  };
}

function controllerManager(topology: Topology): Component {
  return {
    component: 'kube-controller-manager',
    image: `registry.k8s.io/kube-controller-manager:${ClusterDefaults.kubernetesVersion}`,
    flags: [
      '--allocate-node-cidrs=true',
      `--authentication-kubeconfig=${CONTROLLER_MANAGER}`,
      `--authorization-kubeconfig=${CONTROLLER_MANAGER}`,
      '--bind-address=127.0.0.1',
      `--client-ca-file=${PKI}/ca.crt`,
      `--cluster-cidr=${podCidrOf(topology)}`,
      `--cluster-name=${ClusterDefaults.clusterName}`,
      `--cluster-signing-cert-file=${PKI}/ca.crt`,
      `--cluster-signing-key-file=${PKI}/ca.key`,
      '--controllers=*,bootstrapsigner,tokencleaner',
      '--enable-hostpath-provisioner=true',
      ...(isLarge(topology) ? ['--kube-api-qps=100', '--kube-api-burst=100'] : []),
      `--kubeconfig=${CONTROLLER_MANAGER}`,
      '--leader-elect=true',
      `--requestheader-client-ca-file=${PKI}/front-proxy-ca.crt`,
      `--root-ca-file=${PKI}/ca.crt`,
      `--service-account-private-key-file=${PKI}/sa.key`,
      `--service-cluster-ip-range=${ClusterDefaults.serviceCidr}`,
      '--use-service-account-credentials=true',
    ],
    cpu: '200m',
    files: withCertificates(['k8s-certs', PKI], ['kubeconfig', CONTROLLER_MANAGER]),
    probes: { port: Ports.controllerManager, liveness: '/healthz' },
  };
}

function scheduler(topology: Topology): Component {
  return {
    component: 'kube-scheduler',
    image: `registry.k8s.io/kube-scheduler:${ClusterDefaults.kubernetesVersion}`,
    flags: [
      `--authentication-kubeconfig=${SCHEDULER}`,
      `--authorization-kubeconfig=${SCHEDULER}`,
      '--bind-address=127.0.0.1',
      `--kubeconfig=${SCHEDULER}`,
      ...(isLarge(topology) ? ['--kube-api-qps=1000', '--kube-api-burst=1000'] : []),
      '--leader-elect=true',
    ],
    cpu: '100m',
    files: [['kubeconfig', SCHEDULER]],
    probes: { port: Ports.scheduler, liveness: '/livez', ...(topology.wiring === 'local' && { readiness: '/readyz' }) },
  };
}

/** Not part of kubeadm. The cloud's documentation says how to add it. */
function cloudControllerManager(topology: Topology): Component {
  const kubeconfig = '/etc/kubernetes/cloud-controller-manager.conf';
  return {
    component: 'cloud-controller-manager',
    image: `registry.k8s.io/cloud-controller-manager:${ClusterDefaults.kubernetesVersion}`,
    flags: [
      '--bind-address=127.0.0.1',
      `--cloud-config=${CLOUD_CONFIG}`,
      `--cloud-provider=${Cloud.provider}`,
      `--cluster-name=${ClusterDefaults.clusterName}`,
      `--configure-cloud-routes=${!hasNetworkAgent(topology)}`,
      `--kubeconfig=${kubeconfig}`,
      '--leader-elect=true',
      '--use-service-account-credentials=true',
    ],
    cpu: '100m',
    files: [
      ['kubeconfig', kubeconfig],
      ['cloud-config', CLOUD_CONFIG],
    ],
    probes: { port: Ports.cloudControllerManager, liveness: '/healthz' },
  };
}

function manifest({ component, image, flags, cpu, memory, probes, files, annotations }: Component): object {
  const probe = (path: string, failureThreshold: number, initialDelaySeconds?: number) => ({
    failureThreshold,
    httpGet: { host: probes?.host ?? '127.0.0.1', path, port: 'probe-port', scheme: probes?.scheme ?? 'HTTPS' },
    ...(initialDelaySeconds === undefined ? {} : { initialDelaySeconds }),
    periodSeconds: initialDelaySeconds === undefined ? 1 : 10,
    timeoutSeconds: 15,
  });
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(annotations === undefined ? {} : { annotations }),
      labels: { component, tier: 'control-plane' },
      name: component,
      namespace: 'kube-system',
    },
    spec: {
      containers: [
        {
          command: [component, ...flags],
          image,
          imagePullPolicy: 'IfNotPresent',
          ...(probes === undefined ? {} : { livenessProbe: probe(probes.liveness, 8, 10) }),
          name: component,
          ...(probes === undefined
            ? {}
            : { ports: [{ containerPort: probes.port, name: 'probe-port', protocol: 'TCP' }] }),
          ...(probes?.readiness === undefined ? {} : { readinessProbe: probe(probes.readiness, 3) }),
          resources: { requests: { cpu, ...(memory === undefined ? {} : { memory }) } },
          ...(probes === undefined ? {} : { startupProbe: probe(probes.startup ?? probes.liveness, 24, 10) }),
          volumeMounts: files.map(([name, mountPath]) => ({
            mountPath,
            name,
            ...(component === 'etcd' ? {} : { readOnly: true }),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: sortBy(files, ([name]) => name).map(([name, path]) => ({
        hostPath: { path, type: /\.conf$/.test(path) ? 'FileOrCreate' : 'DirectoryOrCreate' },
        name,
      })),
    },
    status: {},
  };
}
