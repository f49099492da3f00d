import { Cloud } from '../api/protocols/cloud.ts';
import { localEndpoint, type LocalCluster, type LocalNode } from '../api/protocols/local-cluster.ts';
import { ClusterDefaults, Ports } from '../api/ports.ts';
import { IMPLIED_VERSION, parseMinorVersion, type MinorVersion } from '../api/releases.ts';
import type { DescribedMachine, Snapshot } from '../contracts/snapshot.ts';
import { isObject } from '../lib/json.ts';
import type { JsonObject } from '../sim/env.ts';
import { parseMachines, parseSnapshot } from './parse-snapshot.ts';

/** The user's choices about a cluster. Recordings and share links contain them. */
export interface Topology {
  /** The Kubernetes version that the machines start with. */
  readonly version: MinorVersion;
  readonly controlPlanes: number;
  readonly workers: number;
  /** Names of workers: prefix and first number. Default: `worker-`, 1. */
  readonly workerPrefix: string;
  readonly firstWorker: number;
  /**
   * True: control-plane machines run a kubelet and are nodes, as with kubeadm. False: init starts their processes, and only workers are
   * nodes.
   */
  readonly controlPlaneNodes: boolean;
  /** Stacked: a member on each control-plane machine. External: members on separate machines, which are not nodes. */
  readonly etcd: 'stacked' | 'external';
  /** Number of machines of external etcd. */
  readonly etcdMembers: number;
  /**
   * True: a cloud controller manager knows the machines and gives Services load balancers. False: as on machines of one's own, Services of
   * type LoadBalancer stay without an address.
   */
  readonly cloud: boolean;
  /** True: the machines have containerd, a kubelet and kubeadm, but no cluster until the user builds one. */
  readonly bare: boolean;
  /** Number of zones. The machines take turns in them. */
  readonly zones: number;
  /** Adds a machine for clients from outside the run (cli/gateway). */
  readonly door: boolean;
  /**
   * 32 bytes in hexadecimal, from which the cluster's private keys are derived. Empty: the keys come from the seed, so anyone who knows it
   * can forge them.
   */
  readonly secret: string;
  /** The capacity that workers report to the scheduler. It does not change the simulated hardware. */
  readonly workerSize?: { readonly cpus: number; readonly memoryGi: number };
  /** Light workers only register, renew their Lease and report their Pods' status. Default: full nodes, with a kubelet and a runtime. */
  readonly nodes?: 'light';
  /** Light workers that are described one by one. They replace the numbered workers, and `workers` is their count. */
  readonly machines?: readonly DescribedMachine[];
  /** The objects of a real cluster, which are on etcd's disks before the start. */
  readonly snapshot?: Snapshot;
  /** The run starts with the laptop alone, where minikube, kind or k3d can create a cluster. Of the other choices, only `version` applies. */
  readonly empty?: true;
  /** The cluster that one of those tools has described. It arises during a run, so recordings never contain it. */
  readonly local?: LocalCluster;
}

export const defaultTopology: Topology = {
  version: IMPLIED_VERSION,
  controlPlanes: 3,
  workers: 3,
  workerPrefix: 'worker-',
  firstWorker: 1,
  controlPlaneNodes: true,
  etcd: 'stacked',
  etcdMembers: 3,
  cloud: false,
  bare: false,
  zones: 1,
  door: false,
  secret: '',
};

export const limits = {
  controlPlanes: [1, 3, 5, 7],
  workers: { least: 0, most: 5000 },
  etcdMembers: [1, 3, 5],
  zones: [1, 2, 3],
} as const;

/** Reads a topology from a recording or a URL. Throws an error with a message for the user. */
export function parseTopology(value: JsonObject): Topology {
  const controlPlanes = oneOfNumbers(value, 'controlPlanes');
  const workers = numberOr(value['workers'], defaultTopology.workers, 'workers');
  if (workers < limits.workers.least || workers > limits.workers.most)
    throw new Error(`workers must be between ${limits.workers.least} and ${limits.workers.most}: got ${workers}`);
  const prefix = value['workerPrefix'] ?? defaultTopology.workerPrefix;
  if (typeof prefix !== 'string' || !/^[a-z0-9]([-a-z0-9]{0,40})?$/.test(prefix))
    throw new Error(`workerPrefix must be lower case letters, digits and '-': got ${JSON.stringify(prefix)}`);
  const clash = ['cp-', 'etcd-'].find((taken) => taken === prefix);
  if (clash !== undefined) throw new Error(`workerPrefix ${JSON.stringify(clash)} names other machines`);
  const etcd = value['etcd'] ?? defaultTopology.etcd;
  if (etcd !== 'stacked' && etcd !== 'external')
    throw new Error(`etcd must be stacked or external: got ${JSON.stringify(etcd)}`);
  const bare = booleanOr(value, 'bare');
  const empty = booleanOr(value, 'empty');
  if (bare && empty) throw new Error('An empty start has no machines, so it cannot be bare. Choose one of the two.');
  if (bare && etcd === 'external') throw new Error("External etcd isn't simulated on bare machines. Use stacked etcd.");
  if (bare && !booleanOr(value, 'controlPlaneNodes'))
    throw new Error('Bare machines need controlPlaneNodes, because kubeadm runs the control plane on nodes.');
  const secret = value['secret'] ?? '';
  if (typeof secret !== 'string' || !/^([0-9a-f]{64})?$/.test(secret))
    throw new Error('secret must be 64 hexadecimal digits');
  return {
    version: parseMinorVersion(value['version'] ?? defaultTopology.version, 'version'),
    controlPlanes,
    workers,
    workerPrefix: prefix,
    firstWorker: numberOr(value['firstWorker'], defaultTopology.firstWorker, 'firstWorker'),
    controlPlaneNodes: booleanOr(value, 'controlPlaneNodes'),
    etcd,
    etcdMembers: oneOfNumbers(value, 'etcdMembers'),
    cloud: booleanOr(value, 'cloud'),
    bare,
    zones: oneOfNumbers(value, 'zones'),
    door: booleanOr(value, 'door'),
    secret,
    ...(value['workerSize'] !== undefined && { workerSize: parseWorkerSize(value['workerSize']) }),
    ...(empty && NO_CLUSTER),
    ...describedCluster(value),
    ...nodeKind(value),
  };
}

/** Described machines get a managed control plane, and no cloud controller manager, which would change their Nodes. */
function describedCluster({ machines: given, snapshot, bare, empty }: JsonObject): Partial<Topology> {
  if (given === undefined && snapshot === undefined) return {};
  if (bare === true || empty === true) throw new Error('A snapshot has a cluster, so it cannot be bare or empty.');
  const machines = parseMachines(given);
  if (machines.length > limits.workers.most) throw new Error(`a cluster has at most ${limits.workers.most} machines`);
  const managed = { controlPlaneNodes: false, etcd: 'stacked', cloud: false, nodes: 'light' } as const;
  const restored = snapshot !== undefined && { snapshot: parseSnapshot(snapshot) };
  return { ...managed, workers: machines.length, machines, ...restored };
}

function nodeKind({ nodes = 'full', bare, empty }: JsonObject): Pick<Topology, 'nodes'> {
  if (nodes === 'full') return {};
  if (nodes !== 'light') throw new Error(`nodes must be full or light: got ${JSON.stringify(nodes)}`);
  if (bare === true || empty === true)
    throw new Error('Light nodes need a ready-made cluster, so the start cannot be bare or empty.');
  return { nodes };
}

const NO_CLUSTER = { empty: true, controlPlanes: 1, workers: 0, etcd: 'stacked', cloud: false, zones: 1 } as const;

function parseWorkerSize(value: unknown): NonNullable<Topology['workerSize']> {
  const given = isObject(value) ? value : {};
  const cpus = numberOr(given['cpus'], 0, 'workerSize.cpus');
  const memoryGi = numberOr(given['memoryGi'], 0, 'workerSize.memoryGi');
  if (cpus === 0 || memoryGi === 0) throw new Error('workerSize needs cpus and memoryGi of at least 1');
  return { cpus, memoryGi };
}

function oneOfNumbers(value: JsonObject, name: 'controlPlanes' | 'etcdMembers' | 'zones'): number {
  const number = numberOr(value[name], defaultTopology[name], name);
  if (!limits[name].some((allowed) => allowed === number))
    throw new Error(`${name} must be one of ${limits[name].join(', ')}: got ${number}`);
  return number;
}

function booleanOr(value: JsonObject, name: 'controlPlaneNodes' | 'cloud' | 'bare' | 'door' | 'empty'): boolean {
  const given = value[name] ?? defaultTopology[name] ?? false;
  if (typeof given !== 'boolean') throw new Error(`${name} must be true or false`);
  return given;
}

function numberOr(value: unknown, fallback: number, name: string): number {
  if (value === undefined) return fallback;
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0)
    throw new Error(`${name} must be a whole number`);
  return value;
}

export function topologyJson({ local: _local, ...topology }: Topology): JsonObject {
  return { ...topology };
}

/** kubeadm's pod network has room for 256 nodes. Its controllers' limit of 20 requests per second also fits this size. */
const MOST_NODES_OF_DEFAULTS = 250;

export function isLarge({ controlPlanes, workers }: Topology): boolean {
  return controlPlanes + workers > MOST_NODES_OF_DEFAULTS;
}

/** Each agent watches all nodes, so their work grows with the square of the cluster's size. */
const MOST_NODES_WITH_AGENT = 50;

/**
 * As with kubeadm, an agent on each node connects the pods (kindnet). Large clusters and those without control-plane nodes are like managed
 * ones: the cloud's network brings packets to pods.
 */
export function hasNetworkAgent({ controlPlaneNodes, controlPlanes, workers }: Topology): boolean {
  return controlPlaneNodes && controlPlanes + workers <= MOST_NODES_WITH_AGENT;
}

/** A ready-made cluster without kindnet still enforces NetworkPolicies, with a service on each node. */
export const needsPolicyAgent = (topology: Topology): boolean => !topology.bare && !hasNetworkAgent(topology);

/** Does not overlap with the networks of machines and Services. */
const LARGE_POD_CIDR = '10.128.0.0/9';

export function podCidrOf(topology: Topology): string {
  return topology.local?.podCidr ?? (isLarge(topology) ? LARGE_POD_CIDR : ClusterDefaults.podCidr);
}

export const balancerIp = '10.0.0.10';
export const Endpoint = `${balancerIp}:${Ports.apiserver}`;
export const LAPTOP_IP = '10.0.0.2';

/** The control plane endpoint. A local cluster without a load balancer uses its control plane node. */
export function endpointOf({ local }: Topology): string {
  return local === undefined ? Endpoint : localEndpoint(local);
}

const localNodes = ({ nodes }: LocalCluster, role: LocalNode['role']): Machine[] =>
  nodes.filter((node) => node.role === role).map(({ name, ip }) => ({ name, ip }));

export interface Machine {
  readonly name: string;
  readonly ip: string;
  readonly zone?: string;
}

export function namesOf(machines: readonly Machine[]): string[] {
  return machines.map(({ name }) => name);
}

/** `central-1a`, `central-1b`, …, or the zones of the described machines. */
export function zonesOf({ zones, machines }: Topology): readonly string[] {
  if (machines !== undefined) return [...new Set(machines.flatMap(({ zone }) => zone ?? []))].sort();
  return Array.from({ length: zones }, (_, i) => `${Cloud.region}${'abc'.charAt(i)}`);
}

function zoneAt(topology: Topology, index: number): string {
  const zones = zonesOf(topology);
  return zones[index % zones.length] ?? '';
}

export function controlPlaneMachines(topology: Topology): Machine[] {
  if (topology.local !== undefined) return localNodes(topology.local, 'control-plane');
  if (topology.empty) return [];
  const { machines } = topology;
  return Array.from({ length: topology.controlPlanes }, (_, i) => {
    let name = `cp-${i + 1}`;
    // The Nodes of a snapshot keep their names.
    while (machines?.some((machine) => machine.name === name)) name += '-managed';
    return { name, ip: `10.0.0.${11 + i}`, ...(machines === undefined && { zone: zoneAt(topology, i) }) };
  });
}
/** Machines with etcd: separate ones or the control plane's. */
export function etcdMachines(topology: Topology): Machine[] {
  if (topology.etcd === 'stacked') return controlPlaneMachines(topology);
  return Array.from({ length: topology.etcdMembers }, (_, i) => ({
    name: `etcd-${i + 1}`,
    ip: `10.0.0.${4 + i}`,
    zone: zoneAt(topology, i),
  }));
}
/** Workers have the addresses from 10.0.0.21 in 10.0.0.0/16. */
export function workerMachines(topology: Topology): Machine[] {
  if (topology.local !== undefined) return localNodes(topology.local, 'worker');
  if (topology.empty) return [];
  return Array.from({ length: topology.workers }, (_, i) => {
    const number = 21 + i;
    const { name, zone } = topology.machines?.[i] ?? {
      name: `${topology.workerPrefix}${topology.firstWorker + i}`,
      zone: zoneAt(topology, i),
    };
    return { name, ip: `10.0.${Math.floor(number / 250)}.${number % 250}`, ...(zone !== undefined && { zone }) };
  });
}
