// The builder's tray. Its commands continue from the setup of the lesson `build-a-cluster`, which gives cp-1 a
// kubeadm.yaml, certificates and a running kubelet. They never check for other parts, so a missing one shows its real error.
import { controlPlaneMachines, namesOf, workerMachines, type Topology } from '../cluster/topology.ts';
import { hasFile, isUnconfigured } from '../observe/model/setup-files.ts';
import type { World } from '../observe/model/world.ts';
import { nodeKeyOf } from '../observe/model/node-names.ts';
import { partState, type PartName } from '../observe/selectors/installed-parts.ts';
import { objectOf, PREFIX } from '../observe/store/stored.ts';
import { createRandom, shuffled } from '../sim/random.ts';
import { restoreCommands } from './removal.ts';

export interface Part {
  readonly name: PartName;
  readonly label: string;
  readonly place: 'first-control-plane' | 'other-control-plane' | 'worker' | 'cluster';
  install(world: World, machine: string): string[];
}

/** The target of an add-on, which doesn't go on any particular machine. */
export const CLUSTER = 'cluster';

const FIRST = 'cp-1';

const phase = (name: string): string => `ssh ${FIRST} sudo kubeadm init phase ${name} --config kubeadm.yaml`;

/** Repeats the lesson's setup after a `kubeadm reset`. */
const PREPARE_FIRST = [
  ...['certs all', 'kubeconfig all', 'kubelet-start'].map(phase),
  `ssh ${FIRST} sudo cat /etc/kubernetes/super-admin.conf > ~/.kube/config`,
];

const staticPod = (name: PartName, label: string, phaseName: string): Part => ({
  name,
  label,
  place: 'first-control-plane',
  install: (world) => [...(isUnconfigured(world, FIRST) ? PREPARE_FIRST : []), phase(phaseName)],
});

export const PARTS: readonly Part[] = [
  staticPod('etcd', 'etcd', 'etcd local'),
  staticPod('kube-apiserver', 'API server', 'control-plane apiserver'),
  staticPod('kube-controller-manager', 'Controller manager', 'control-plane controller-manager'),
  staticPod('kube-scheduler', 'Scheduler', 'control-plane scheduler'),
  {
    name: 'kubelet',
    label: 'kubelet',
    place: 'worker',
    install: (world, machine) => [...prepareJoin(world, machine), `ssh ${machine} sudo $JOIN`],
  },
  { name: 'pod-network', label: 'Pod network', place: 'cluster', install: () => ['kubectl apply -f kindnet.yaml'] },
  { name: 'kube-proxy', label: 'kube-proxy', place: 'cluster', install: () => [phase('addon kube-proxy')] },
  { name: 'dns', label: 'DNS', place: 'cluster', install: () => [phase('addon coredns')] },
  {
    name: 'cloud-controller-manager',
    label: 'Cloud controller',
    place: 'cluster',
    install: (world) => [...markControlPlane(world), 'kubectl apply -f cloud-controller-manager.yaml'],
  },
  {
    name: 'control-plane',
    label: 'Control plane machine',
    place: 'other-control-plane',
    install: (world, machine) => [
      ...prepareJoin(world, machine),
      `KEY=$(${phase('upload-certs --upload-certs')} | tail -1)`,
      `ssh ${machine} sudo $JOIN --control-plane --certificate-key $KEY`,
    ],
  },
];

/** The tray's order for a seed. The Pod network comes before the API server that installs it, so left to right never works. */
export function trayOrder(seed: number): Part[] {
  const parts = shuffled(PARTS, createRandom(seed, 'tray'));
  const names = parts.map(({ name }) => name);
  return names.indexOf('pod-network') < names.indexOf('kube-apiserver') ? parts : parts.reverse();
}

/** The machines that can still take this part, or `CLUSTER` for an add-on that isn't installed. */
export function openTargets(world: World, topology: Topology, { name, place }: Part): string[] {
  const targets = {
    'first-control-plane': [FIRST],
    'other-control-plane': namesOf(controlPlaneMachines(topology)).slice(1),
    worker: namesOf(workerMachines(topology)),
    cluster: [CLUSTER],
  }[place];
  return targets.filter((target) => partState(world, name, machineOf(target)) !== 'installed');
}

/** Lines for one terminal, to be run until one fails. A removed part is put back, so that it keeps the user's edits. */
export function addCommands(world: World, part: Part, target: string): string[] {
  const install = part.install(world, target);
  const restore = restoreCommands(world, part.name, machineOf(target));
  if (restore.length === 0) return install;
  // A manifest that the user deleted has to be written again.
  return part.place === 'first-control-plane' ? [[...restore, ...install].join(' || ')] : restore;
}

const machineOf = (target: string): string | undefined => (target === CLUSTER ? undefined : target);

/** Runs the init phases that a join depends on, unless their results exist, and leaves the join command in $JOIN. */
function prepareJoin(world: World, machine: string): string[] {
  const lines: string[] = [];
  if (!world.objects.has(`${PREFIX.configmaps}kube-system/kubelet-config`)) lines.push(phase('upload-config all'));
  lines.push(...markControlPlane(world));
  if (!world.objects.has(`${PREFIX.configmaps}kube-public/cluster-info`)) lines.push(phase('bootstrap-token'));
  // An interrupted join leaves files that would fail the preflight checks.
  if (hasFile(world, machine, '/etc/kubernetes/pki/ca.crt')) lines.push(`ssh ${machine} sudo kubeadm reset -f`);
  return [...lines, `JOIN=$(ssh ${FIRST} sudo kubeadm token create --print-join-command)`];
}

function markControlPlane(world: World): string[] {
  const labels = objectOf(world.objects.get(nodeKeyOf(world, FIRST))).metadata?.labels;
  return labels?.['node-role.kubernetes.io/control-plane'] === undefined ? [phase('mark-control-plane')] : [];
}
