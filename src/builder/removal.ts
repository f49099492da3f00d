// The commands that take a part out of any cluster and put it back. Nothing is deleted, so the user's edits survive.
import { manifestPath } from '../api/node-paths.ts';
import { setupFile } from '../observe/model/setup-files.ts';
import type { World } from '../observe/model/world.ts';
import {
  addonOf,
  PART_NAMES,
  partState,
  REMOVED_LABEL,
  type PartName,
  type PartState,
  type StoredAddon,
} from '../observe/selectors/installed-parts.ts';
import { readAs } from '../observe/store/stored.ts';

/** What a part leaves behind, which is why removing it can seem to change nothing. */
export const REMOVAL_NOTES: { readonly [part in PartName]?: string } = {
  etcd: 'Its data stays on disk, and it still counts as a member.',
  kubelet: 'Its containers keep running, but nothing restarts them or reports their status.',
  'cloud-controller-manager': 'Existing load balancers keep working, but new Services get no external IP.',
  'kube-proxy': 'Its iptables rules stay on each node until a reboot, but nothing updates them.',
  'pod-network': 'Its routes stay until a reboot, and a node stays Ready while it has a file in /etc/cni/net.d.',
};

export const nameOf = (part: PartName): string =>
  part === 'dns' ? 'CoreDNS' : part === 'pod-network' ? 'the Pod network' : part;

const REPLICAS_ANNOTATION = 'previous-replicas';

/** Removes a part from one machine, or by default from all that are on. Empty if there is nothing to remove. */
export function removeCommands(world: World, part: PartName, machine?: string): string[] {
  const addon = addonOf(world, part);
  if (addon !== undefined) return addon.state === 'installed' && machine === undefined ? removeAddon(addon) : [];
  const hosts = hostsWith(world, part, 'installed', machine);
  if (isStaticPod(world, part, hosts)) return onEach(hosts, `mv ${manifestPath(part)} /etc/kubernetes/`);
  return onEach(hosts, `systemctl disable --now ${part}`);
}

/** Reverses `removeCommands`. Empty if there is nothing to put back. */
export function restoreCommands(world: World, part: PartName, machine?: string): string[] {
  const addon = addonOf(world, part);
  if (addon !== undefined) return addon.state === 'removed' && machine === undefined ? restoreAddon(addon) : [];
  const hosts = hostsWith(world, part, 'removed', machine);
  if (isStaticPod(world, part, hosts))
    return onEach(hosts, `mv /etc/kubernetes/${part}.yaml /etc/kubernetes/manifests/`);
  return onEach(hosts, `systemctl enable --now ${part}`);
}

/** The parts that can be put back somewhere. */
export const removedParts = (world: World): PartName[] =>
  PART_NAMES.filter((part) => restoreCommands(world, part).length > 0);

function hostsWith(world: World, part: PartName, state: PartState, machine: string | undefined): string[] {
  if (part === 'control-plane') return [];
  const hosts = machine === undefined ? [...world.machines.keys()] : [machine];
  return hosts.filter((host) => world.machines.get(host)?.state === 'on' && partState(world, part, host) === state);
}

const isStaticPod = (world: World, part: PartName, hosts: readonly string[]): boolean =>
  hosts.some((host) => setupFile(world, host, manifestPath(part)) !== undefined);

function onEach(hosts: readonly string[], command: string): string[] {
  if (hosts.length > 1) return [`for machine in ${hosts.join(' ')}; do ssh $machine sudo ${command}; done`];
  return hosts.map((host) => `ssh ${host} sudo ${command}`);
}

function removeAddon(addon: StoredAddon): string[] {
  if (addon.kind === 'daemonset') return [patchNodeSelector(addon, 'true')];
  const replicas = readAs('deployments', addon.stored).spec?.replicas ?? 1;
  return [
    kubectl('annotate', addon, `${REPLICAS_ANNOTATION}=${replicas} --overwrite`),
    kubectl('scale', addon, '--replicas=0'),
  ];
}

function restoreAddon(addon: StoredAddon): string[] {
  const { metadata, spec } = readAs('deployments', addon.stored);
  if (spec?.replicas !== 0) return [patchNodeSelector(addon, null)];
  const previous = metadata?.annotations?.[REPLICAS_ANNOTATION] ?? '';
  return [kubectl('scale', addon, `--replicas=${/^[1-9]\d*$/.test(previous) ? previous : 1}`)];
}

function patchNodeSelector(addon: StoredAddon, value: string | null): string {
  const patch = { spec: { template: { spec: { nodeSelector: { [REMOVED_LABEL]: value } } } } };
  return kubectl('patch', addon, `-p '${JSON.stringify(patch)}'`);
}

const kubectl = (verb: string, { namespace, kind, name }: StoredAddon, flags: string): string =>
  `kubectl -n ${namespace} ${verb} ${kind} ${name} ${flags}`;
