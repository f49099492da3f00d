/** Ports as kubeadm configures them. */
export const Ports = {
  etcdClient: 2379,
  etcdPeer: 2380,
  apiserver: 6443,
  kubelet: 10250,
  kubeletHealthz: 10248,
  kubeProxyHealthz: 10256,
  kubeProxyMetrics: 10249,
  scheduler: 10259,
  controllerManager: 10257,
  cloudControllerManager: 10258,
  registry: 5000,
  /** The machine's ssh server. It runs the terminal's command lines on that machine: crictl, iptables-save, … */
  ssh: 22,
} as const;

export const ClusterDefaults = {
  clusterName: 'kubernetes',
  podCidr: '10.244.0.0/16',
  nodeCidrMask: 24,
  serviceCidr: '10.96.0.0/12',
  kubernetesServiceIp: '10.96.0.1',
  dnsServiceIp: '10.96.0.10',
  nodePortRange: { from: 30000, to: 32767 },
  dnsDomain: 'cluster.local',
} as const;

/** The machine that stands for all registries of the internet. */
export const registryAddress = `203.0.113.20:${Ports.registry}`;
