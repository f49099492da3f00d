// What the nodes of minikube, kind and k3d have besides the files of a kubeadm node.
import { gatewayOf, type LocalCluster } from '../api/protocols/local-cluster.ts';
import { DEFAULT_CLUSTER } from '../kubeadm/configuration.ts';
import { DISK_SIZE } from '../sim/disk-space.ts';
import { MEMORY_SIZE } from '../sim/hardware.ts';
import { DIRECTORY_MARK, type Attributes } from '../unix/attributes.ts';
import type { Files } from './pki.ts';

const mount = (path: string, attributes: Attributes): Files => ({
  [`${path}/${DIRECTORY_MARK}`]: JSON.stringify({ '.': attributes }),
});
const TMPFS = mount('/tmp', { mode: 0o1777, tmpfs: MEMORY_SIZE / 2 });
/** minikube binds these folders to the node's disk, so volumes in them survive a restart. */
const KEPT = {
  ...mount('/tmp/hostpath-provisioner', { ext4: DISK_SIZE }),
  ...mount('/tmp/hostpath_pv', { ext4: DISK_SIZE }),
};

/** The line of a hosts file that gives the laptop its name inside the cluster. kind has none on Linux. */
export function laptopHostsLine({ tool, nodes: [first] }: LocalCluster): string | undefined {
  return tool === 'kind' || first === undefined ? undefined : `${gatewayOf(first.ip)} host.${tool}.internal`;
}

/** `files`: those that the node has so far. */
export function localNodeFiles(cluster: LocalCluster, files: Files): Files {
  const line = laptopHostsLine(cluster);
  return {
    ...(line && { '/etc/hosts': `${files['/etc/hosts'] ?? ''}${line}\n` }),
    ...(cluster.tool !== 'k3d' && TMPFS),
    ...(cluster.tool === 'minikube' && { ...KEPT, ...minikubeCertificates(files) }),
  };
}

function minikubeCertificates(files: Files): Files {
  const folder = `${DEFAULT_CLUSTER.certificatesDir}/`;
  const own = Object.entries(files).filter(([path]) => path.startsWith(folder));
  return Object.fromEntries(own.map(([path, text]) => [path.replace(folder, '/var/lib/minikube/certs/'), text]));
}
