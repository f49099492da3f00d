// What is installed on a machine, according to its disk. `SETUP_FILE` in sim/trace.ts says which files are known.
import type { FileState, World } from './world.ts';

export const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
export const KUBELET_KUBECONFIG = '/etc/kubernetes/kubelet.conf';

export const manifestPath = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`;

/** Undefined: the machine has never had the file. */
export function setupFile({ files }: World, host: string, path: string): FileState | undefined {
  return files.get(host)?.get(path);
}

export function hasFile(world: World, host: string, path: string): boolean {
  return setupFile(world, host, path)?.exists === true;
}

export function hasManifest(world: World, host: string, component: string): boolean {
  return hasFile(world, host, manifestPath(component));
}

/** kubeadm hasn't configured this machine's kubelet yet, or has reset it. A node that has lost only its config.yaml is broken instead. */
export function isUnconfigured(world: World, host: string): boolean {
  if (!world.processes.has(`${host}/kubelet`)) return false;
  const config = setupFile(world, host, KUBELET_CONFIG);
  return config === undefined || (!config.exists && !hasFile(world, host, KUBELET_KUBECONFIG));
}
