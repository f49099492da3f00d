// `minikube start` and `kind create cluster`. The page has started the cluster already, so their options can't apply.
import { MINOR_VERSIONS, packageRelease } from '../../api/releases.ts';
import { refuse, warnOfMissing } from '../../unix/commands/refuse.ts';
import type { Task } from '../../unix/task.ts';
import { LAPTOP_CONFIG } from './home.ts';

const NEW_CLUSTER =
  'To choose other machines, select New cluster in the menu, or add a worker with: cloud machine create';

/** What to do instead of an option. Others, such as `--driver`, only concern the computer that minikube runs on. */
const WAYS_OUT: readonly (readonly [options: string, advice: string])[] = [
  ['--addons', 'Enable an addon with: minikube addons enable NAME'],
  ['--config --ha --nodes -n --profile -p', NEW_CLUSTER],
  [
    '--extra-config',
    'Change a component as on a kubeadm cluster: ssh to its machine, and edit /etc/kubernetes/manifests or /var/lib/kubelet/config.yaml.',
  ],
  ['--cni --network-plugin', 'The network plugin is always kindnet, which enforces NetworkPolicies.'],
  ['--container-runtime', 'The container runtime is always containerd.'],
  [
    '--cpus --disk-size --memory',
    'All machines have the same size. For more capacity, add a worker with: cloud machine create',
  ],
  ['--feature-gates', 'The cluster has its default feature gates. For others, use a real cluster.'],
];

export async function startCluster(task: Task, words: readonly string[]): Promise<number> {
  if (!task.fs.isFile(LAPTOP_CONFIG))
    return refuse(
      task,
      'creating a cluster or its kubeconfig. Use kubeadm on cp-1, and copy its admin.conf to ~/.kube/config.',
    );
  const options = words.flatMap((word) => /^(?:--[\w-]+|-[a-z])/.exec(word) ?? []);
  for (const option of new Set(options)) {
    if (option === '-h' || option === '--help') continue;
    await warnOfMissing(task, `the option ${option}`);
    const advice = WAYS_OUT.find(([names]) => names.split(' ').includes(option))?.[1];
    if (advice !== undefined) await task.printError(`${advice}\n`);
    if (option === '--image' || option === '--kubernetes-version') await task.printError(versionAdvice(task));
  }
  await task.print('The cluster is already running, and kubectl is configured to use it.\n');
  return 0;
}

function versionAdvice({ env }: Task): string {
  const { gitVersion } = packageRelease(env.disk, 'kubectl');
  return `The cluster was created with Kubernetes ${gitVersion}. To choose ${MINOR_VERSIONS.join(' or ')}, select New cluster in the menu.\n`;
}
