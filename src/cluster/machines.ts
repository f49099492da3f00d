import { Cloud, INSTANCES, ZONES, type Instance } from '../api/protocols/cloud.ts';
import { Dashboard, GatewayHost } from '../api/protocols/gateway.ts';
import { ClusterDefaults, Ports } from '../api/ports.ts';
import { MILLISECOND, SECOND, type JsonObject } from '../sim/env.ts';
import type { Machines } from '../sim/session.ts';
import { CNI_TEMPLATE } from '../node/runtime/cni.ts';
import { Internet } from '../api/visitors.ts';
import { LAPTOP_CONFIG } from '../cli/terminal/home.ts';
import type { HostSpec, InitProcess } from '../sim/host-spec.ts';
import { componentsOf, etcdFlags, manifestsOf, type Component } from './static-pods.ts';
import {
  balancerIp,
  controlPlaneMachines,
  Endpoint,
  etcdMachines,
  hasNetworkAgent,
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
  const controlPlanes = controlPlaneMachines(topology);
  const hosts: HostSpec[] = [
    {
      name: 'laptop',
      ip: '10.0.0.2',
      role: 'laptop',
      init: [
        {
          program: 'terminal',
          name: 'terminal',
          args: { argv: [`--server=${Endpoint}`], machines: machineTable(topology) },
          restartAfter: SECOND,
        },
        {
          program: Dashboard.program,
          name: 'dashboard',
          args: { argv: [`--kubeconfig=${LAPTOP_CONFIG}`] },
          restartAfter: SECOND,
        },
      ],
    },
    ...(topology.etcd === 'external' ? etcdMachines(topology).map((machine) => etcdHost(machine, topology)) : []),
    ...controlPlanes.map((machine, index) => {
      const host = controlPlaneHost(machine, topology);
      return index === 0 && !topology.bare ? withAddons(host) : host;
    }),
    {
      name: 'balancer',
      ip: balancerIp,
      role: 'balancer',
      init: [
        sshd,
        ownWorker('load-balancer', {
          argv: [
            `--listen=${Endpoint}`,
            ...controlPlanes.map((backend) => `--backend=${backend.ip}:${Ports.apiserver}`),
          ],
        }),
      ],
    },
    ...workerMachines(topology).map((machine) => workerHost(machine, topology)),
    {
      name: Cloud.host,
      ip: Cloud.ip,
      role: 'cloud',
      files: { ...instanceFiles(topology), [ZONES]: `${zonesOf(topology).join('\n')}\n` },
      gateway: GATEWAY,
      // The cloud controller manager creates better ones.
      routes: hasNetworkAgent(topology) || topology.cloud ? [] : [{ to: podCidrOf(topology) }],
      init: [
        { program: 'cloud', name: 'cloud', args: {}, restartAfter: SECOND },
        {
          program: 'csi-controller',
          name: 'csi-controller',
          args: { argv: ['--kubeconfig=/etc/kubernetes/csi-controller.conf'] },
          restartAfter: SECOND,
        },
      ],
    },
    {
      name: Internet.host,
      ip: Internet.ip,
      extraIps: PUBLIC_RESOLVERS,
      role: 'internet',
      init: [{ program: 'internet', name: 'internet', args: {}, restartAfter: SECOND }],
    },
    {
      name: 'registry',
      ip: '203.0.113.20',
      role: 'registry',
      init: [{ program: 'registry', name: 'registry', args: {}, restartAfter: SECOND }],
    },
    ...(topology.door ? [gatewayHost] : []),
  ];
  const outside = 5 * MILLISECOND;
  return {
    hosts: hosts.map((host) => connected(topology.bare ? unconfigured(host) : host, topology)),
    defaultLatency: MILLISECOND / 2,
    latencies: [
      { between: ['internet', '*'], latency: outside },
      { between: ['registry', '*'], latency: outside },
    ],
  };
}

/** A machine without the files that kubeadm writes. */
function unconfigured(host: HostSpec): HostSpec {
  const files = Object.entries(host.files ?? {}).filter(
    ([path]) => !/^\/(etc\/kubernetes|var\/lib\/kubelet)\//.test(path),
  );
  return { ...host, files: Object.fromEntries(files) };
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
function connected(host: HostSpec, topology: Topology): HostSpec {
  const resolver = {
    '/etc/hostname': `${host.name}\n`,
    '/etc/hosts': `127.0.0.1\tlocalhost\n${host.ip}\t${host.name}\n${neighbours(host, topology)}${topology.bare ? `${balancerIp}\tk8s-api\n` : ''}`,
    '/etc/resolv.conf': `nameserver ${Internet.ip}\n`,
  };
  const files = hasNetworkAgent(topology) ? resolver : { ...resolver, ...CNI_TEMPLATE };
  return { routes: ROUTES, ...host, files: { ...files, ...host.files } };
}

/** Larger clusters have no such list. */
const MOST_NAMES = 50;

/** The other machines' names, as most guides write them into /etc/hosts before they install Kubernetes. */
function neighbours(host: HostSpec, topology: Topology): string {
  const others = [...controlPlaneMachines(topology), ...workerMachines(topology)].filter(
    ({ name }) => name !== host.name,
  );
  return others.length > MOST_NAMES ? '' : others.map(({ name, ip }) => `${ip}\t${name}\n`).join('');
}

const gatewayHost: HostSpec = {
  name: GatewayHost.host,
  ip: GatewayHost.ip,
  role: 'door',
  init: [
    { program: GatewayHost.program, name: 'door', args: { argv: [`--server=${Endpoint}`] }, restartAfter: SECOND },
  ],
};

const sshd: InitProcess = { program: 'sshd', name: 'sshd', args: {}, restartAfter: SECOND };
const containerd: InitProcess = { program: 'containerd', name: 'containerd', args: {}, restartAfter: 5 * SECOND };

const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';

/** The kubelet's configuration from kubeadm. It has only fields that this kubelet reads. Preemptible machines of a cloud give pods 25 s to end. */
export function kubeletConfiguration({ cloud }: Topology): string {
  return `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: true
  x509:
    clientCAFile: /etc/kubernetes/pki/ca.crt
authorization:
  mode: Webhook
clusterDNS:
- ${ClusterDefaults.dnsServiceIp}
clusterDomain: ${ClusterDefaults.dnsDomain}
kind: KubeletConfiguration
shutdownGracePeriod: ${cloud ? '25s' : '0s'}
shutdownGracePeriodCriticalPods: ${cloud ? '5s' : '0s'}
staticPodPath: /etc/kubernetes/manifests
`;
}

const UNITS = '/usr/lib/systemd/system';

/** kubeadm's packages contain these files. `kubeadm join` writes the last one. */
function kubeletUnit(machine: Machine, flags: readonly string[]): Readonly<Record<string, string>> {
  const own = [`--hostname-override=${machine.name}`, `--node-ip=${machine.ip}`, ...flags];
  return {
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
    '/var/lib/kubelet/kubeadm-flags.env': `KUBELET_KUBEADM_ARGS="${own.join(' ')}"\n`,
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

export function workerHost(machine: Machine, topology: Topology): HostSpec {
  const size = topology.workerSize;
  const capacity = size ? [`--capacity-cpu=${size.cpus}`, `--capacity-memory=${size.memoryGi}Gi`] : [];
  const files = {
    [KUBELET_CONFIG]: kubeletConfiguration(topology),
    ...kubeletUnit(machine, [...placeFlags(machine, topology), ...capacity]),
  };
  return connected({ ...machine, role: 'worker', init: [sshd, containerd, kubelet], files }, topology);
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
  const service = { ...ownWorker('etcd', { argv: [...flags] }), restartAfter: 5 * SECOND };
  return { ...machine, role: 'etcd', init: [sshd, service] };
}

function controlPlaneHost(machine: Machine, topology: Topology): HostSpec {
  const components = componentsOf(machine, topology);
  if (topology.controlPlaneNodes) {
    const flags = [
      '--node-labels=node-role.kubernetes.io/control-plane=,node.kubernetes.io/exclude-from-external-load-balancers=',
      '--register-with-taints=node-role.kubernetes.io/control-plane=:NoSchedule',
      ...placeFlags(machine, topology),
    ];
    return {
      ...machine,
      role: 'control-plane',
      init: [sshd, containerd, kubelet],
      files: {
        ...manifestsOf(components),
        [KUBELET_CONFIG]: kubeletConfiguration(topology),
        ...kubeletUnit(machine, flags),
      },
    };
  }
  return { ...machine, role: 'control-plane', init: [sshd, ...components.map(bareProcess)] };
}

/** A service instead of a static pod, for control planes without a kubelet. */
function bareProcess({ component, flags }: Component): InitProcess {
  return { ...ownWorker(component, { argv: [...flags] }), restartAfter: 2 * SECOND };
}

/** The machine on which somebody ran `kubeadm init`. */
function withAddons(host: HostSpec): HostSpec {
  const argv = ['init', 'phase', 'addon', 'all', '--kubeconfig=/etc/kubernetes/super-admin.conf'];
  const init: InitProcess = { program: 'kubeadm', name: 'kubeadm', args: { argv }, oneShot: true };
  return { ...host, init: [...host.init, init] };
}
