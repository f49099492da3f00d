// The phases that follow the control plane's upgrade. Models cmd/kubeadm/app/cmd/phases/upgrade.
import { KUBELET_CONFIG, KUBELET_KUBECONFIG } from '../../../api/node-paths.ts';
import type { RestClient } from '../../../client/contract.ts';
import { connectionIn } from '../../../client/kube-config.ts';
import { controlPlaneEndpoint, localEndpoint } from '../../../kubeadm/configuration.ts';
import { clusterInfoRules } from '../../../kubeadm/objects.ts';
import { createOrUpdate } from '../api.ts';
import { KubeadmError, logWarning, readFile, wrap, writeFile } from '../call.ts';
import { withClient } from '../discovery.ts';
import type { Phase } from '../phases.ts';
import { ADDONS, installAddon } from '../phases/addon.ts';
import { configureBootstrapRules } from '../phases/bootstrap-token.ts';
import { INSTANCE_CONFIG, writeInstanceConfig, writeKubeletConfig } from '../phases/kubelet.ts';
import { uploadClusterConfig, uploadKubeletConfig } from '../phases/upload-config.ts';
import { componentPods, timestampedDirectory, type Upgrade } from './run.ts';

export const COMMON_FLAGS = '?config= dry-run kubeconfig= ?patches=';

export function phase(
  name: string,
  about: string,
  action: (run: Upgrade, client: RestClient) => Promise<void>,
  flags = '',
): Phase<Upgrade> {
  return {
    name,
    about,
    flags: `${COMMON_FLAGS} ${flags}`,
    run: (run) => withClient(run, run.connection, (client) => action(run, client)),
  };
}

export const uploadConfig: Phase<Upgrade> = {
  name: 'upload-config',
  about: 'Upload the kubeadm and kubelet configurations to ConfigMaps',
  phases: [
    phase('kubeadm', 'Upload the kubeadm ClusterConfiguration to a ConfigMap', uploadClusterConfig),
    phase('kubelet', 'Upload the kubelet configuration to a ConfigMap', uploadKubeletConfig),
  ],
};

/** Points the kubelet at its own machine's API server, so that it never talks to an older one. */
export const kubeconfig = phase('kubeconfig', 'Upgrade kubeconfig files for this node', async (run) => {
  const { task } = run;
  if (!run.isControlPlane) return task.print('[upgrade/kubeconfig] Skipping phase. Not a control plane node.\n');
  const { server } = connectionIn(task.env.disk, KUBELET_KUBECONFIG);
  if (server === controlPlaneEndpoint(run) && server !== localEndpoint(run)) {
    writeFile(run, KUBELET_KUBECONFIG, readFile(run, KUBELET_KUBECONFIG).replaceAll(server, localEndpoint(run)));
    if (run.dryRun === undefined) task.env.services.control('kubelet', 'restart');
  }
  await task.print('[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!\n');
});

export const kubeletConfig = phase('kubelet-config', 'Upgrade the kubelet configuration for this node', async (run) => {
  const { task } = run;
  const directory = run.dryRun ?? timestampedDirectory(run, 'kubeadm-kubelet-config');
  const backup = `${directory}/config.yaml`;
  await logWarning(
    run,
    'postupgrade.go:105',
    `Using temporary directory ${directory} for kubelet config. To override it set the environment variable KUBEADM_UPGRADE_DRYRUN_DIR`,
  );
  await task.print(
    `${run.dryRun === undefined ? '[upgrade] Backing' : '[dryrun] Would back'} up kubelet config file to ${backup}\n`,
  );
  await wrap('error backing up the kubelet config file', () => writeFile(run, backup, readFile(run, KUBELET_CONFIG)));
  if (run.dryRun !== undefined || !task.fs.isFile(INSTANCE_CONFIG)) await writeInstanceConfig(run);
  await writeKubeletConfig(run, run.kubeletConfig);
  await task.print('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n');
});

export const bootstrapToken = phase(
  'bootstrap-token',
  'Configures bootstrap token and cluster-info RBAC rules',
  async (run, client) => {
    await run.task.print('[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules\n');
    await configureBootstrapRules(run, client);
    await createOrUpdate(run, client, clusterInfoRules());
  },
);

export const addons: Phase<Upgrade> = {
  name: 'addon',
  about: 'Upgrade the default kubeadm addons',
  phases: ADDONS.map((addon) => {
    const name = addon.title.toLowerCase();
    return phase(name, `Upgrade the ${addon.title} addon`, async (run, client) => {
      const skip = (text: string) => run.task.print(`[upgrade/addon] Skipping ${text}\n`);
      if (!run.isControlPlane) return skip(`the addon/${name} phase. Not a control plane node.`);
      if (run.cluster[addon.field].disabled === true) return skip(`the addon/${name} phase. The addon is disabled.`);
      const pending = await wrap('failed to determine whether all the control plane instances have been upgraded', () =>
        nodesWithOtherApiServer(client, run.node.name),
      );
      if (pending.length === 0) return installAddon(run, client, addon);
      return skip(`upgrade of addons because control plane instances [${pending.join(' ')}] have not been upgraded`);
    });
  }),
};

async function nodesWithOtherApiServer(client: RestClient, nodeName: string): Promise<readonly string[]> {
  const pods = await componentPods(client, 'kube-apiserver');
  const images = new Map(pods.map(({ spec }) => [spec.nodeName ?? '', spec.containers[0]?.image]));
  if (!images.has(nodeName))
    throw new KubeadmError(`cannot find kube-apiserver image for current control plane instance ${nodeName}`);
  return [...images.keys()].filter((name) => images.get(name) !== images.get(nodeName));
}

/** Upstream removes obsolete kubelet flags here, and the simulated releases write none. */
export const postUpgrade: Phase<Upgrade> = {
  name: 'post-upgrade',
  about: 'Run post upgrade tasks',
  flags: COMMON_FLAGS,
};
