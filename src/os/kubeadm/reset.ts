// Reverts what `kubeadm init` and `kubeadm join` did to the machine. Models cmd/kubeadm/app/cmd/reset.go and cmd/phases/reset.
import { manifestPath, MANIFESTS } from '../../api/node-paths.ts';
import { connectionIn } from '../../client/kube-config.ts';
import { Nodes } from '../../client/resources.ts';
import { DEFAULT_CLUSTER, ETCD_DATA, type ClusterConfiguration } from '../../kubeadm/configuration.ts';
import { KUBELET } from '../../kubeadm/kubelet.ts';
import { makeHostDirectory } from '../../unix/file-system.ts';
import { runLine } from '../run-line.ts';
import { ADMIN_CONFIG, askToProceed, failureOf, KUBERNETES, logWarning, readConfiguration, wrap } from './call.ts';
import type { Call, Run } from './call.ts';
import { nodeNameOf } from './cluster-config.ts';
import { nodeOf, parseClusterConfiguration } from './config-file.ts';
import { withClient } from './discovery.ts';
import { leaveEtcd } from './etcd-membership.ts';
import { workflow } from './phases.ts';
import { checkRoot } from './preflight.ts';
import { callRuntime } from './runtime.ts';

interface Reset extends Omit<Run, 'cluster'> {
  /** Absent on a worker, and when the API is unavailable or the Node has been deleted. */
  cluster?: ClusterConfiguration;
  /** The data directory that remove-etcd-member has emptied. */
  etcdData?: string;
}

/** Disks of the cloud are mounted below it. */
const MOUNTED = `${KUBELET}/plugins/kubernetes.io/csi/`;
const FILES = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `${KUBERNETES}/${name}.conf`,
);

const PHASES = [
  {
    name: 'preflight',
    about: 'Run reset pre-flight checks',
    flags: '!dry-run f,force ignore-preflight-errors=',
    run: confirm,
  },
  {
    name: 'remove-etcd-member',
    about: 'Remove a local etcd member.',
    flags: '!dry-run kubeconfig=',
    run: removeEtcdMember,
  },
  {
    name: 'cleanup-node',
    about: 'Run cleanup node.',
    flags: 'cert-dir= cleanup-tmp-dir cri-socket= !dry-run',
    run: cleanUp,
  },
];

export const RESET_COMMANDS = workflow<Reset>({
  name: 'reset',
  about: "Performs a best effort revert of changes made to this host by 'kubeadm init' or 'kubeadm join'",
  flags: `?config= ${PHASES.map(({ flags }) => flags).join(' ')}`,
  phases: PHASES,
  prepare,
  finish: ({ task }) => task.print(REST),
});

const REST = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;

async function prepare(call: Call): Promise<Reset> {
  const { disk } = call.task.env;
  const reset: Reset = { ...call, node: nodeOf(call) };
  const admin = connectionIn(disk, call.task.path(call.flags.get('kubeconfig') ?? ADMIN_CONFIG));
  if (admin.server === '') return reset;
  const name = nodeNameOf(call);
  const error = await failureOf(() =>
    withClient(call, admin, async (client) => {
      const text = await wrap('failed to get config map', () => readConfiguration(call, client, 'reset'));
      await wrap('failed to get node registration: failed to get corresponding node', () => client.get(Nodes, name));
      reset.cluster = parseClusterConfiguration(text, reset.release);
    }),
  );
  if (error !== undefined)
    await logWarning(
      call,
      'reset.go:141',
      `[reset] Unable to fetch the kubeadm-config ConfigMap from cluster: ${error}`,
    );
  return reset;
}

async function confirm(reset: Reset): Promise<void> {
  const { task, flags } = reset;
  if (!flags.bool('force', false)) {
    await logWarning(
      reset,
      'preflight.go:55',
      "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
    );
    await askToProceed(reset, 'reset');
  }
  await task.print('[preflight] Running pre-flight checks\n');
  await checkRoot(reset);
}

/** Without the cluster's configuration, kubeadm deletes the data but leaves the member in etcd's list. */
async function removeEtcdMember(reset: Reset): Promise<void> {
  const { task, cluster } = reset;
  if (cluster?.etcd.local === undefined) {
    await logWarning(
      reset,
      'removeetcdmember.go:105',
      '[reset] No kubeadm config, using etcd pod spec to get data directory',
    );
    const manifest = task.env.disk.read(manifestPath('etcd')) ?? '';
    reset.etcdData = /path: (\/\S+)\s+(?:type: \w+\s+)?name: etcd-data/.exec(manifest)?.[1] ?? ETCD_DATA;
  } else {
    const error = await failureOf(() => leaveEtcd({ ...reset, cluster }));
    if (error !== undefined)
      await logWarning(
        reset,
        'removeetcdmember.go:67',
        `[reset] Failed to remove etcd member: ${error}, please manually remove this etcd member using etcdctl`,
      );
    reset.etcdData = cluster.etcd.local.dataDir;
  }
  await emptyDirectory(reset, reset.etcdData);
  await task.print(`[reset] Deleted contents of the etcd data directory: ${reset.etcdData}\n`);
}

async function cleanUp(reset: Reset): Promise<void> {
  const { task, flags } = reset;
  await task.print('[reset] Stopping the kubelet service\n');
  await runLine(task, 'systemctl stop kubelet');
  await task.print(`[reset] Unmounting mounted directories in "${KUBELET}"\n`);
  const error = await failureOf(() => callRuntime(reset, 'version', {}));
  if (error === undefined)
    await runLine(task, 'for pod in $(crictl pods -q); do crictl stopp $pod; crictl rmp $pod; done');
  else await logWarning(reset, 'cleanupnode.go:104', `[reset] Failed to remove containers: ${error}`);
  // A real etcd keeps writing to its deleted files, but on the simulated disk those writes create them again.
  if (reset.etcdData !== undefined) await emptyDirectory(reset, reset.etcdData);
  const pki = task.path(flags.get('cert-dir') || DEFAULT_CLUSTER.certificatesDir);
  const directories = [MANIFESTS, KUBELET, pki, ...(flags.bool('cleanup-tmp-dir', false) ? [`${KUBERNETES}/tmp`] : [])];
  await task.print(`[reset] Deleting contents of directories: [${directories.join(' ')}]\n`);
  for (const directory of directories) await emptyDirectory(reset, directory);
  await task.print(`[reset] Deleting files: [${FILES.join(' ')}]\n`);
  for (const path of FILES) if (task.fs.isFile(path)) task.fs.remove(path);
}

async function emptyDirectory({ task }: Call, directory: string): Promise<void> {
  const { disk } = task.env;
  const refreshed = task.env.deferred<void>();
  disk.refresh(() => refreshed.resolve());
  await task.wait(refreshed.promise);
  const paths = disk.list(`${directory}/`);
  for (const path of paths) if (!path.startsWith(MOUNTED)) disk.remove(path);
  if (paths.length > 0) makeHostDirectory(disk, directory);
}
