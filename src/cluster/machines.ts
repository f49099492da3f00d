import { KUBELET_CONFIG, manifestPath } from '../api/node-paths.ts';
import { Cloud, INSTANCES, ZONES, type Instance } from '../api/protocols/cloud.ts';
import { Dashboard, GatewayHost } from '../api/protocols/gateway.ts';
import { DOCKER_NETWORKS } from '../api/protocols/local-cluster.ts';
import { Ports } from '../api/ports.ts';
import { RELEASES } from '../api/releases.ts';
import { MILLISECOND, SECOND, type JsonObject } from '../sim/env.ts';
import type { Machines } from '../sim/machines.ts';
import { CNI_TEMPLATE } from '../node/runtime/cni.ts';
import { Internet } from '../api/visitors.ts';
import { LAPTOP_CONFIG } from '../cli/terminal/home.ts';
import type { HostSpec, InitProcess } from '../sim/host-spec.ts';
import { CONTROL_PLANE_ROLE } from '../kubeadm/configuration.ts';
import { KUBELET_FLAGS, kubeletFlagsText } from '../kubeadm/kubelet.ts';
import { manifestText, type StaticPod } from '../kubeadm/static-pods.ts';
import { POLICY_AGENT, POLICY_AGENT_KUBECONFIG } from './addons/network-policies.ts';
import { componentsOf, etcdFlags, kubeletConfigOf } from './configuration.ts';
import { lightHost } from './light-host.ts';
import { machineList, type ListedMachine } from './machine-list.ts';
import {
  balancerIp,
  controlPlaneMachines,
  Endpoint,
  etcdMachines,
  hasNetworkAgent,
  LAPTOP_IP,
  needsPolicyAgent,
  podCidrOf,
  workerMachines,
  zonesOf,
  type Machine,
  type Topology,
} from './topology.ts';

/** The cloud's router. It knows all machines and the routes that the machine `cloud` sets. */
const GATEWAY = '10.0.0.1';
/** Addresses that people ping to see whether they reach the internet. */
const PUBLIC_RESOLVERS = ['1.0.0.1', '1.1.1.1', '8.8.4.4', '8.8.8.8', '9.9.9.9', '114.114.114.114', '223.5.5.5'];

const ROUTES = [{ to: '0.0.0.0/0', via: GATEWAY }, { to: '10.0.0.0/16' }];

/** The cluster's machines with the files and services that kubeadm and an operator install. Everything else happens after power-on. */
export function machinesOf(topology: Topology): Machines {
  const outside = 5 * MILLISECOND;
  return {
    hosts: machineList(topology).map((machine) => connected(hostOf(machine, topology), topology)),
    defaultLatency: MILLISECOND / 2,
    latencies: [
      { between: ['internet', '*'], latency: outside },
      { between: ['registry', '*'], latency: outside },
    ],
  };
}

function hostOf(machine: ListedMachine, topology: Topology): HostSpec {
  switch (machine.role) {
    case 'laptop':
      return laptopHost(machine, topology);
    case 'etcd':
      return etcdHost(machine, topology);
    case 'control-plane': {
      if (topology.bare) return bareHost(machine, topology);
      const host = controlPlaneHost(machine, topology);
      return isFirstControlPlane(machine, topology) ? withAddons(host) : host;
    }
    case 'balancer':
      return balancerHost(machine, topology);
    case 'worker':
      return topology.bare ? bareHost(machine, topology) : workerHost(machine, topology);
    case 'cloud':
      return cloudHost(machine, topology);
    case 'internet':
      return { ...machine, extraIps: PUBLIC_RESOLVERS, init: [service('internet')] };
    case 'registry':
      return { ...machine, init: [service('registry')] };
    case 'door':
      return { ...machine, init: [service(GatewayHost.program, { argv: [serverFlag(topology)] })] };
  }
}

/** On an empty start, the laptop forwards this port to the cluster that it has at the time. */
const serverFlag = ({ empty }: Topology): string => `--server=${empty ? `${LAPTOP_IP}:${Ports.apiserver}` : Endpoint}`;

/** Without a cloud, the laptop connects Docker's networks with the internet. */
function laptopHost(machine: ListedMachine, topology: Topology): HostSpec {
  const argv = [serverFlag(topology)];
  const dashboard = service(Dashboard.program, {
    argv: [`--kubeconfig=${LAPTOP_CONFIG}`, ...(topology.empty ? ['--follow-context=true'] : [])],
  });
  if (!topology.empty)
    return { ...machine, init: [service('terminal', { argv, machines: machineTable(topology) }), dashboard] };
  const extraIps = Object.values(DOCKER_NETWORKS).map((network) => `${network}.1`);
  return { ...machine, gateway: GATEWAY, extraIps, init: [service('terminal', { argv, empty: true }), dashboard] };
}

export const isFirstControlPlane = ({ name }: Machine, topology: Topology): boolean =>
  name === controlPlaneMachines(topology)[0]?.name;

function service(program: string, args: JsonObject = {}): InitProcess {
  return { program, name: program, args, restartAfter: SECOND };
}

export function balancerHost(machine: Machine, topology: Topology, flags: readonly string[] = []): HostSpec {
  const backends = controlPlaneMachines(topology).map(({ ip }) => `--backend=${ip}:${Ports.apiserver}`);
  const argv = [`--listen=${machine.ip}:${Ports.apiserver}`, ...backends, ...flags];
  return { ...machine, role: 'balancer', init: [sshd, ownWorker('load-balancer', { argv })] };
}

function cloudHost(machine: ListedMachine, topology: Topology): HostSpec {
  const csi = service('csi-controller', { argv: ['--kubeconfig=/etc/kubernetes/csi-controller.conf'] });
  return {
    ...machine,
    files: { ...instanceFiles(topology), [ZONES]: `${zonesOf(topology).join('\n')}\n` },
    gateway: GATEWAY,
    // The cloud controller manager creates better ones.
    routes: hasNetworkAgent(topology) || topology.cloud ? [] : [{ to: podCidrOf(topology) }],
    // kubeadm installs no storage driver.
    init: [service('cloud'), ...(topology.bare ? [] : [csi])],
  };
}

/** The cloud's records of the machines that exist from the start. */
function instanceFiles(topology: Topology): Record<string, string> {
  const machines = [...controlPlaneMachines(topology), ...workerMachines(topology)];
  return Object.fromEntries(
    machines.map(({ name, ip, zone = '' }) => {
      const instance: Instance = { name, ip, zone, type: Cloud.machineType, state: 'running' };
      return [INSTANCES + name, JSON.stringify(instance)];
    }),
  );
}

/** Every machine knows itself, a name server and the way to the others. */
export function connected(host: HostSpec, topology: Topology): HostSpec {
  const balancer = topology.empty || topology.local ? '' : `${balancerIp}\tk8s-api\n`;
  const resolver = {
    '/etc/hostname': `${host.name}\n`,
    '/etc/hosts': `127.0.0.1\tlocalhost\n${host.ip}\t${host.name}\n${neighbours(host, topology)}${balancer}`,
    '/etc/resolv.conf': `nameserver ${Internet.ip}\n`,
  };
  const files = topology.bare || hasNetworkAgent(topology) ? resolver : { ...resolver, ...CNI_TEMPLATE };
  return { routes: ROUTES, ...host, files: { ...files, ...host.files } };
}

/** Larger clusters have no such list. */
const MOST_NAMES = 50;

/** The other machines' names, as most guides write them into /etc/hosts before they install Kubernetes. */
function neighbours(host: HostSpec, topology: Topology): string {
  if (topology.workers > MOST_NAMES) return '';
  const others = [...controlPlaneMachines(topology), ...workerMachines(topology)].filter(
    ({ name }) => name !== host.name,
  );
  return others.length > MOST_NAMES ? '' : others.map(({ name, ip }) => `${ip}\t${name}\n`).join('');
}

const sshd = service('sshd');
const containerd: InitProcess = {
  program: 'containerd',
  name: 'containerd',
  args: {},
  // Guides install upstream's unit file, which expects the program of a release archive that Kubarium can't download.
  otherPath: '/usr/local/bin/containerd',
  restartAfter: 5 * SECOND,
};

const UNITS = '/usr/lib/systemd/system';

/** kubeadm's packages contain these files. */
const KUBELET_UNIT = {
  [`${UNITS}/kubelet.service`]: `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`,
  [`${UNITS}/kubelet.service.d/10-kubeadm.conf`]: `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=${KUBELET_CONFIG}"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
};

function kubeletFiles({ name, ip }: Machine, topology: Topology, flags: readonly string[]): Record<string, string> {
  return {
    [KUBELET_CONFIG]: kubeletConfigOf(topology),
    ...KUBELET_UNIT,
    [KUBELET_FLAGS]: kubeletFlagsText([`--hostname-override=${name}`, `--node-ip=${ip}`, ...flags]),
  };
}

/** Its unit file contains its command line. */
const kubelet: InitProcess = {
  program: 'kubelet',
  name: 'kubelet',
  args: {},
  restartAfter: 10 * SECOND,
  delaysShutdown: true,
};

/** Without a cloud, the operator tells the kubelet in which zone its machine is. */
function placeFlags({ zone = '' }: Machine, { cloud, zones }: Topology): readonly string[] {
  if (!cloud && zones > 1) return [`--node-labels=topology.kubernetes.io/zone=${zone}`];
  return cloud ? ['--cloud-provider=external'] : [];
}

function capacityFlags({ workerSize: size }: Topology): readonly string[] {
  return size ? [`--capacity-cpu=${size.cpus}`, `--capacity-memory=${size.memoryGi}Gi`] : [];
}

/** A machine on which kubeadm has not run yet. Its kubelet knows of no cloud, unless the user tells it. */
function bareHost(machine: ListedMachine, topology: Topology): HostSpec {
  const flags = [
    ...placeFlags(machine, { ...topology, cloud: false }),
    ...(machine.role === 'worker' ? capacityFlags(topology) : []),
  ];
  const files = { ...KUBELET_UNIT, '/etc/default/kubelet': `KUBELET_EXTRA_ARGS="${flags.join(' ')}"\n` };
  return { ...machine, init: [service('sshd', { bare: true }), containerd, kubelet], files };
}

export function workerHost(machine: Machine, topology: Topology): HostSpec {
  const flags = [...placeFlags(machine, topology), ...capacityFlags(topology)];
  const host = connected(nodeHost({ ...machine, role: 'worker' }, topology, flags), topology);
  return topology.nodes === 'light' ? lightHost(host, topology) : host;
}

function ownWorker(program: string, args: JsonObject): InitProcess {
  return { program, name: program, args, ownWorker: true, restartAfter: SECOND };
}

function machineTable(topology: Topology): JsonObject {
  const etcd = topology.etcd === 'external' ? etcdMachines(topology) : [];
  const all = [
    ...etcd,
    ...controlPlaneMachines(topology),
    { name: 'balancer', ip: balancerIp },
    ...workerMachines(topology),
  ];
  return Object.fromEntries(all.map((machine) => [machine.name, machine.ip]));
}

/** A machine of external etcd: systemd runs etcd and restarts it. */
export function etcdHost(machine: Machine, topology: Topology, flags = etcdFlags(machine, topology)): HostSpec {
  const member = {
    ...ownWorker('etcd', { argv: [...flags], version: RELEASES[topology.version].etcd }),
    restartAfter: 5 * SECOND,
  };
  return { ...machine, role: 'etcd', init: [sshd, member] };
}

function controlPlaneHost(machine: Machine, topology: Topology): HostSpec {
  if (!topology.controlPlaneNodes)
    return { ...machine, role: 'control-plane', init: [sshd, ...componentsOf(machine, topology).map(bareProcess)] };
  return nodeHost({ ...machine, role: 'control-plane' }, topology, [
    `--register-with-taints=${CONTROL_PLANE_ROLE}=:NoSchedule`,
    ...placeFlags(machine, topology),
  ]);
}

/** A machine that has joined the cluster. `flags` are for its kubelet. */
export function nodeHost(machine: ListedMachine, topology: Topology, flags: readonly string[]): HostSpec {
  const components = machine.role === 'control-plane' ? componentsOf(machine, topology) : [];
  const manifests = Object.fromEntries(components.map((pod) => [manifestPath(pod.component), manifestText(pod)]));
  const files = { ...manifests, ...kubeletFiles(machine, topology, flags) };
  const policyAgent = service(POLICY_AGENT, { argv: [`--kubeconfig=${POLICY_AGENT_KUBECONFIG}`] });
  const init = [sshd, containerd, kubelet];
  if (needsPolicyAgent(topology)) init.push(policyAgent);
  if (machine.role === 'control-plane')
    init.push(kubeadmPhase('kubeadm-mark', ['mark-control-plane', `--node-name=${machine.name}`]));
  return { ...machine, init, files };
}

/** A service instead of a static pod, for control planes without a kubelet. */
function bareProcess({ component, flags, image }: StaticPod): InitProcess {
  const version = image.replace(/^.*:|-\d+$/g, '');
  return { ...ownWorker(component, { argv: [...flags], version }), restartAfter: 2 * SECOND };
}

function kubeadmPhase(name: string, phase: readonly string[]): InitProcess {
  const argv = ['init', 'phase', ...phase, '--kubeconfig=/etc/kubernetes/super-admin.conf'];
  return { program: 'kubeadm', name, args: { argv }, oneShot: true };
}

export const INSTALL_ADDONS = kubeadmPhase('kubeadm', ['addon', 'all']);

/** The machine on which somebody ran `kubeadm init`. */
export const withAddons = (host: HostSpec): HostSpec => ({ ...host, init: [...host.init, INSTALL_ADDONS] });
