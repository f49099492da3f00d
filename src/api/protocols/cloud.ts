// The contract of the cloud that rents out the machines: its addresses and the objects of its API.
import type { JsonObject } from '../../lib/json.ts';

/** The cloud's host, the address of its API, and the driver of its disks. The disks follow pods to other machines. */
export const Cloud = {
  host: 'cloud',
  ip: '203.0.113.30',
  api: '203.0.113.30:443',
  /** The prefix of a node's providerID. */
  provider: 'kubarium',
  region: 'central-1',
  machineType: 'standard-4',
  driver: 'disk.csi.kubarium',
} as const;

export const MINIKUBE_PROVISIONER = 'k8s.io/minikube-hostpath';
/** Tutorials name the provisioners of minikube and of their cloud, so this cloud answers to these names, too. */
export const PROVISIONERS: readonly string[] = [
  Cloud.driver,
  'disk.csi.azure.com',
  'dobs.csi.digitalocean.com',
  'ebs.csi.aws.com',
  MINIKUBE_PROVISIONER,
  'pd.csi.storage.gke.io',
];

/** The file in which clients of the cloud's API find their token. */
export const CLOUD_CONFIG = '/etc/kubernetes/cloud.conf';

export function cloudConfigText(token: string): string {
  return `[Global]\nendpoint = ${Cloud.api}\ntoken = ${token}\n`;
}

/** The folder of the cloud's disk with a file for each Instance. */
export const INSTANCES = '/instances/';

/** The folder of the cloud's disk with a file for each attached disk, which contains the name of its machine. */
export const ATTACHED_DISKS = '/attached/';

/** The folder of the cloud's disk that describes new machines. Each Kubernetes version has a HostSpec with `$(NAME)`, `$(IP)` and `$(ZONE)`. */
export const MACHINE_TEMPLATES = '/etc/cloud/machines/';
/** The file of the cloud's disk with the addresses of the API servers, one a line. */
export const API_SERVERS = '/etc/cloud/api-servers';

/** The file of the cloud's disk with the names of its zones, one a line. */
export const ZONES = '/etc/cloud/zones';

/** The name of the next worker: `worker-4` after `worker-1` to `worker-3`. */
export function nextName(instances: readonly Instance[]): string {
  const numbered = instances.flatMap(({ name }) => {
    const [, prefix = '', number = ''] = /^(.*\D)(\d+)$/.exec(name) ?? [];
    return prefix === '' || prefix === 'cp-' ? [] : [{ prefix, number: Number(number) }];
  });
  const last = numbered.reduce((best, each) => (each.number > best.number ? each : best), {
    prefix: 'worker-',
    number: 0,
  });
  return `${last.prefix}${last.number + 1}`;
}

/** A machine that the cloud rents out. */
export interface Instance extends JsonObject {
  readonly name: string;
  readonly ip: string;
  readonly zone: string;
  readonly type: string;
  readonly state: 'starting' | 'running' | 'stopping' | 'stopped' | 'deleting';
}

/** The cloud's network brings packets for `destination` to a machine. */
export interface Route extends JsonObject {
  readonly name: string;
  readonly destination: string;
  readonly instance: string;
  /** The machine's address. */
  readonly via: string;
}

/** Forwards TCP and UDP from a public address to ports of machines. The cloud chooses the address if the request contains none. */
export interface LoadBalancer extends JsonObject {
  readonly name: string;
  readonly ip: string;
  readonly ports: readonly BalancedPort[];
  /** Addresses of the machines. */
  readonly hosts: readonly string[];
  /** Networks of its clients. Empty: everybody may use it. */
  readonly sourceRanges: readonly string[];
  /** It asks each machine on this port whether it can take traffic. */
  readonly healthCheck: { readonly port: number; readonly path: string };
  /** All connections of a client go to the same machine. */
  readonly sticky: boolean;
}

export interface BalancedPort extends JsonObject {
  readonly protocol: 'TCP' | 'UDP';
  readonly port: number;
  readonly nodePort: number;
}

/** Answer of the API to a request that it does not carry out. */
export interface CloudFailure extends JsonObject {
  readonly error: string;
}

/** Most disks of one machine. */
export const MOST_DISKS = 16;
