// The control plane's static Pods. Models cmd/kubeadm/app/phases/{controlplane,etcd}.
import { hasFeature } from '../api/features.ts';
import { Ports } from '../api/ports.ts';
import type { KubernetesRelease } from '../api/releases.ts';
import { sortBy } from '../lib/order.ts';
import { writeBlockYaml } from '../lib/yaml/block.ts';
import { ETCD_DATA, imagesOf, KUBERNETES, localEndpoint, withExtraArgs } from './configuration.ts';
import type { ComponentOptions, Configuration, HostPathMount } from './configuration.ts';

const ETCD_METRICS = 2381;
const CONTROLLER_MANAGER = `${KUBERNETES}/controller-manager.conf`;
const SCHEDULER = `${KUBERNETES}/scheduler.conf`;

export interface StaticPod {
  readonly component: string;
  readonly image: string;
  readonly flags: readonly string[];
  readonly cpu: string;
  readonly memory?: string;
  readonly probes: {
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
  readonly mounts: readonly HostPathMount[];
}

export const manifestText = (pod: StaticPod): string => writeBlockYaml(manifest(pod));

export function mount(name: string, path: string, readOnly = true): HostPathMount {
  const pathType = path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate';
  return { name, hostPath: path, mountPath: path, readOnly, pathType };
}

/** The folders where distributions keep the certificates of public CAs. */
const PUBLIC_CAS = [
  mount('ca-certs', '/etc/ssl/certs'),
  mount('etc-ca-certificates', '/etc/ca-certificates'),
  mount('usr-local-share-ca-certificates', '/usr/local/share/ca-certificates'),
  mount('usr-share-ca-certificates', '/usr/share/ca-certificates'),
];

function customized(
  release: KubernetesRelease,
  { extraArgs, extraVolumes = [] }: ComponentOptions,
  pod: StaticPod,
): StaticPod {
  const mounts = new Map([...pod.mounts, ...extraVolumes].map((volume) => [volume.name, volume]));
  return {
    ...pod,
    flags: withExtraArgs(release, pod.flags, extraArgs),
    mounts: sortBy([...mounts.values()], ({ name }) => name),
  };
}

/** `members`: those of the existing cluster that this one joins, including itself. */
export function etcdPod(
  { release, cluster, node }: Configuration,
  members?: readonly { readonly name: string; readonly peerUrl: string }[],
): StaticPod {
  const { dataDir = ETCD_DATA, extraArgs } = cluster.etcd.local ?? {};
  const pki = `${cluster.certificatesDir}/etcd`;
  const clientUrl = `https://${node.advertiseAddress}:${Ports.etcdClient}`;
  const peerUrl = `https://${node.advertiseAddress}:${Ports.etcdPeer}`;
  const peers = (members ?? [{ name: node.name, peerUrl }]).map((member) => `${member.name}=${member.peerUrl}`);
  const flags = [
    `--advertise-client-urls=${clientUrl}`,
    `--cert-file=${pki}/server.crt`,
    '--client-cert-auth=true',
    `--data-dir=${dataDir}`,
    '--feature-gates=InitialCorruptCheck=true',
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--initial-cluster=${peers.join(',')}`,
    ...(members === undefined ? [] : ['--initial-cluster-state=existing']),
    `--key-file=${pki}/server.key`,
    `--listen-client-urls=https://127.0.0.1:${Ports.etcdClient},${clientUrl}`,
    `--listen-metrics-urls=http://127.0.0.1:${ETCD_METRICS}`,
    `--listen-peer-urls=${peerUrl}`,
    `--name=${node.name}`,
    `--peer-cert-file=${pki}/peer.crt`,
    '--peer-client-cert-auth=true',
    `--peer-key-file=${pki}/peer.key`,
    `--peer-trusted-ca-file=${pki}/ca.crt`,
    '--snapshot-count=10000',
    `--trusted-ca-file=${pki}/ca.crt`,
    '--watch-progress-notify-interval=5s',
  ];
  return {
    component: 'etcd',
    image: imagesOf({ release, cluster }).etcd,
    flags: withExtraArgs(release, flags, extraArgs),
    cpu: '100m',
    memory: '100Mi',
    mounts: [mount('etcd-data', dataDir, false), mount('etcd-certs', pki, false)],
    annotations: { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': clientUrl },
    probes: { port: ETCD_METRICS, liveness: '/livez', readiness: '/readyz', startup: '/readyz', scheme: 'HTTP' },
  };
}

/** How an API server reaches the etcd member on its own machine. */
export const localEtcdClient = (pki: string) => ({
  endpoints: [`https://127.0.0.1:${Ports.etcdClient}`],
  caFile: `${pki}/etcd/ca.crt`,
  certFile: `${pki}/apiserver-etcd-client.crt`,
  keyFile: `${pki}/apiserver-etcd-client.key`,
});

export function apiserverPod({ release, cluster, node }: Configuration): StaticPod {
  const { certificatesDir: pki, networking } = cluster;
  const etcd = { ...localEtcdClient(pki), ...cluster.etcd.external };
  return customized(release, cluster.apiServer, {
    component: 'kube-apiserver',
    image: imagesOf({ release, cluster }).apiserver,
    flags: [
      `--advertise-address=${node.advertiseAddress}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      `--client-ca-file=${pki}/ca.crt`,
      '--enable-admission-plugins=NodeRestriction',
      '--enable-bootstrap-token-auth=true',
      `--etcd-cafile=${etcd.caFile}`,
      `--etcd-certfile=${etcd.certFile}`,
      `--etcd-keyfile=${etcd.keyFile}`,
      `--etcd-servers=${etcd.endpoints.join(',')}`,
      `--kubelet-client-certificate=${pki}/apiserver-kubelet-client.crt`,
      `--kubelet-client-key=${pki}/apiserver-kubelet-client.key`,
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      `--proxy-client-cert-file=${pki}/front-proxy-client.crt`,
      `--proxy-client-key-file=${pki}/front-proxy-client.key`,
      '--requestheader-allowed-names=front-proxy-client',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      '--requestheader-extra-headers-prefix=X-Remote-Extra-',
      '--requestheader-group-headers=X-Remote-Group',
      '--requestheader-username-headers=X-Remote-User',
      `--secure-port=${node.bindPort}`,
      `--service-account-issuer=https://kubernetes.default.svc.${networking.dnsDomain}`,
      `--service-account-key-file=${pki}/sa.pub`,
      `--service-account-signing-key-file=${pki}/sa.key`,
      `--service-cluster-ip-range=${networking.serviceSubnet}`,
      `--tls-cert-file=${pki}/apiserver.crt`,
      `--tls-private-key-file=${pki}/apiserver.key`,
    ],
    cpu: '250m',
    mounts: [...PUBLIC_CAS, mount('k8s-certs', pki)],
    probes: { port: node.bindPort, liveness: '/livez', readiness: '/readyz', host: node.advertiseAddress },
    annotations: {
      'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': localEndpoint({ node }),
    },
  });
}

export function controllerManagerPod({ release, cluster }: Configuration): StaticPod {
  const pki = cluster.certificatesDir;
  const { podSubnet, serviceSubnet } = cluster.networking;
  return customized(release, cluster.controllerManager, {
    component: 'kube-controller-manager',
    image: imagesOf({ release, cluster }).controllerManager,
    flags: [
      ...(podSubnet === undefined
        ? []
        : ['--allocate-node-cidrs=true', `--cluster-cidr=${podSubnet}`, `--service-cluster-ip-range=${serviceSubnet}`]),
      `--authentication-kubeconfig=${CONTROLLER_MANAGER}`,
      `--authorization-kubeconfig=${CONTROLLER_MANAGER}`,
      '--bind-address=127.0.0.1',
      `--client-ca-file=${pki}/ca.crt`,
      `--cluster-name=${cluster.clusterName}`,
      `--cluster-signing-cert-file=${pki}/ca.crt`,
      `--cluster-signing-key-file=${pki}/ca.key`,
      '--controllers=*,bootstrapsigner,tokencleaner',
      `--kubeconfig=${CONTROLLER_MANAGER}`,
      '--leader-elect=true',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      `--root-ca-file=${pki}/ca.crt`,
      `--service-account-private-key-file=${pki}/sa.key`,
      '--use-service-account-credentials=true',
    ],
    cpu: '200m',
    mounts: [
      ...PUBLIC_CAS,
      ...(hasFeature(release, 'KubeadmFlexVolumeRemoved')
        ? []
        : [mount('flexvolume-dir', '/usr/libexec/kubernetes/kubelet-plugins/volume/exec', false)]),
      mount('k8s-certs', pki),
      mount('kubeconfig', CONTROLLER_MANAGER),
    ],
    probes: { port: Ports.controllerManager, liveness: '/healthz' },
  });
}

export function schedulerPod({ release, cluster }: Configuration): StaticPod {
  return customized(release, cluster.scheduler, {
    component: 'kube-scheduler',
    image: imagesOf({ release, cluster }).scheduler,
    flags: [
      `--authentication-kubeconfig=${SCHEDULER}`,
      `--authorization-kubeconfig=${SCHEDULER}`,
      '--bind-address=127.0.0.1',
      `--kubeconfig=${SCHEDULER}`,
      '--leader-elect=true',
    ],
    cpu: '100m',
    mounts: [mount('kubeconfig', SCHEDULER)],
    probes: { port: Ports.scheduler, liveness: '/livez', readiness: '/readyz' },
  });
}

export const controlPlanePods = (config: Configuration): readonly StaticPod[] =>
  [apiserverPod, controllerManagerPod, schedulerPod].map((podOf) => podOf(config));

function manifest({ component, image, flags, cpu, memory, probes, mounts, annotations }: StaticPod): object {
  const probe = (path: string, failureThreshold: number, initialDelaySeconds?: number) => ({
    failureThreshold,
    httpGet: { host: probes.host ?? '127.0.0.1', path, port: 'probe-port', scheme: probes.scheme ?? 'HTTPS' },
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
          livenessProbe: probe(probes.liveness, 8, 10),
          name: component,
          ports: [{ containerPort: probes.port, name: 'probe-port', protocol: 'TCP' }],
          ...(probes.readiness === undefined ? {} : { readinessProbe: probe(probes.readiness, 3) }),
          resources: { requests: { cpu, ...(memory === undefined ? {} : { memory }) } },
          startupProbe: probe(probes.startup ?? probes.liveness, 24, 10),
          volumeMounts: mounts.map(({ name, mountPath, readOnly }) => ({
            mountPath,
            name,
            ...(readOnly === true && { readOnly }),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: sortBy(mounts, ({ name }) => name).map(({ name, hostPath, pathType = '' }) => ({
        hostPath: { path: hostPath, type: pathType },
        name,
      })),
    },
    status: {},
  };
}
