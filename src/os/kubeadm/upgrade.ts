// Models cmd/kubeadm/app/cmd/upgrade/plan.go.
import { ClusterDefaults } from '../../api/ports.ts';
import { klogLine } from '../../lib/klog.ts';
import { runLine } from '../run-line.ts';
import { asAdmin, readConfiguration, type Call, type KubeadmCommand } from './call.ts';

const STABLE = 'https://dl.k8s.io/release/stable-1.txt';

export const upgradePlan: KubeadmCommand = {
  name: 'upgrade plan',
  about: 'Check which versions are available to upgrade to and validate whether your current cluster is upgradeable.',
  async run(call) {
    const { task } = call;
    const { kubernetesVersion: own } = ClusterDefaults;
    await task.print('[preflight] Running pre-flight checks.\n');
    const configuration = await asAdmin(call, (client) => readConfiguration(call, client, 'upgrade/config'));
    const cluster = /^kubernetesVersion: v?(\S+)$/m.exec(configuration)?.[1] ?? '';
    await task.print(
      `[upgrade] Running cluster health checks\n[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${cluster}\n[upgrade/versions] kubeadm version: ${own}\n`,
    );
    const target = (await newest(call)) ?? own;
    const series = own.replace(/\.\d+$/, '');
    await task.print(
      `[upgrade/versions] Target version: ${target}\n[upgrade/versions] Latest version in the ${series} series: ${target}\n\n[upgrade/plan] Awesome, you're up-to-date! Enjoy!\n`,
    );
  },
};

/** Asks the internet. Undefined: it does not answer. */
async function newest({ task }: Call): Promise<string | undefined> {
  const { code, output } = await runLine(task, `curl -sSfL ${STABLE}`);
  if (code === 0) return output.trim();
  const warn = (source: string, text: string): Promise<void> =>
    task.printError(klogLine('W', task.env.now(), task.pid, source, text));
  await warn('version.go:108', `could not fetch a Kubernetes version from the internet: unable to get URL "${STABLE}"`);
  await warn('version.go:109', `falling back to the local client version: ${ClusterDefaults.kubernetesVersion}`);
  return undefined;
}
