// Models cmd/kubeadm/app/cmd/upgrade/node.go.
import { clientWithConfig } from '../../client/component-client.ts';
import type { RestClient } from '../../client/contract.ts';
import { ConfigMaps } from '../../client/resources.ts';
import { KUBERNETES, readConfiguration, type Call, type KubeadmCommand } from './call.ts';

const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';

/** The kubelet gets the configuration that the cluster has for all nodes, after its next restart. */
async function writeKubeletConfig(call: Call, announces: boolean): Promise<void> {
  const { task } = call;
  const client = clientWithConfig(task.env, `${KUBERNETES}/kubelet.conf`, { userAgent: 'kubeadm' });
  try {
    await readConfiguration(call, client, 'upgrade');
    if (announces)
      await task.print(
        `[upgrade/preflight] Running pre-flight checks\n${['preflight] Skipping prepull', 'control-plane] Skipping phase', 'kubeconfig] Skipping phase'].map((text) => `[upgrade/${text}. Not a control plane node.\n`).join('')}`,
      );
    await copyKubeletConfig(call, client);
  } finally {
    client.close();
  }
}

export async function copyKubeletConfig({ task }: Call, client: RestClient): Promise<void> {
  const { data = {} } = await task.wait(client.get(ConfigMaps, 'kubelet-config', 'kube-system'));
  task.env.disk.write(KUBELET_CONFIG, data['kubelet'] ?? '');
  task.env.disk.fsync(() => undefined);
  await task.print(
    `[kubelet-start] Writing kubelet configuration to file "${KUBELET_CONFIG}"\n[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n`,
  );
}

export const UPGRADE_NODE_COMMANDS: readonly KubeadmCommand[] = [
  {
    name: 'upgrade node phase kubelet-config',
    about: 'Upgrade the kubelet configuration for this node',
    run: (call) => writeKubeletConfig(call, false),
  },
  {
    name: 'upgrade node',
    about: 'Upgrade commands for a node in the cluster',
    run: (call) => writeKubeletConfig(call, call.task.env.disk.read(`${KUBERNETES}/admin.conf`) === undefined),
  },
];
