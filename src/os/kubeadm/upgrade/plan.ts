// Models cmd/kubeadm/app/cmd/upgrade/plan.go and phases/upgrade/compute.go.
import type { RestClient } from '../../../client/contract.ts';
import { Deployments, Nodes } from '../../../client/resources.ts';
import { klogLine } from '../../../lib/klog.ts';
import { sortBy } from '../../../lib/order.ts';
import { runLine } from '../../run-line.ts';
import { KubeadmError, logWarning, wrap, type Call, type KubeadmCommand } from '../call.ts';
import { minorOf } from '../config-validation.ts';
import { withClient } from '../discovery.ts';
import { table } from '../table.ts';
import { checkClusterHealth } from './preflight.ts';
import { componentPods, fetchUpgrade, loadKubeconfig, printConfigIfRequested, type Upgrade } from './run.ts';
import { imageTag, isOlder } from './versions.ts';

interface Instance {
  readonly component: string;
  readonly node: string;
  readonly version: string;
}

interface Target {
  readonly description: string;
  readonly version: string;
}

const HEADER = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
const SEPARATOR = `${'_'.repeat(69)}\n\n`;

export const plan: KubeadmCommand = {
  name: 'upgrade plan',
  about: 'Check which versions are available to upgrade to and validate whether your current cluster is upgradeable.',
  flags: `?allow-experimental-upgrades ?allow-missing-template-keys ?allow-release-candidate-upgrades ?config= etcd-upgrade
    ignore-preflight-errors= kubeconfig= ?o,output= print-config ?show-managed-fields`,
  async run(call) {
    const connection = await loadKubeconfig(call);
    await call.task.print('[preflight] Running pre-flight checks.\n');
    const run = await wrap('[upgrade/init config] FATAL', () => fetchUpgrade(call, connection, 'upgrade/config'));
    await withClient(run, connection, async (client) => {
      await wrap('[upgrade/health] FATAL', () => checkClusterHealth(run, client));
      await printConfigIfRequested(run);
      await wrap('[upgrade/versions] FATAL', () => printPlan(run, client));
    });
  },
};

async function printPlan(run: Upgrade, client: RestClient): Promise<void> {
  await run.task.print('[upgrade] Fetching available versions to upgrade to\n');
  const current = await clusterVersion(run, await instancesOf(client, 'kube-apiserver'));
  const targets = await findTargets(run, current);
  await run.task.print('\n');
  for (const target of targets) await run.task.print(await describeUpgrade(run, client, current, target));
  if (targets.length > 0) await run.task.print(componentConfigs(run));
}

async function instancesOf(client: RestClient, component: string): Promise<readonly Instance[]> {
  const pods = await componentPods(client, component);
  return pods.map(({ spec }) => ({
    component,
    node: spec.nodeName ?? '',
    version: imageTag(spec.containers[0]?.image),
  }));
}

/** The newest API server's version, without its `v`. */
async function clusterVersion(call: Call, servers: readonly Instance[]): Promise<string> {
  const versions = [...new Set(servers.map(({ version }) => version))];
  if (versions.length === 0)
    throw new KubeadmError('cannot find kube-apiserver Pod by label selector: component=kube-apiserver');
  if (versions.length > 1) {
    const nodesAt = (version: string) => servers.filter((server) => server.version === version).map(({ node }) => node);
    const found = versions.map((version) => `${version} on nodes [${nodesAt(version).join(' ')}]`).join(', ');
    await logWarning(
      call,
      'compute.go:93',
      `Different API server versions in the cluster were discovered: ${found}. Please upgrade your control plane nodes to the same version of Kubernetes`,
    );
  }
  return versions.reduce((a, b) => (isOlder(a, b) ? b : a)).replace(/^v/, '');
}

async function findTargets(call: Call, current: string): Promise<readonly Target[]> {
  const print = (text: string) => call.task.print(`[upgrade/versions] ${text}\n`);
  await print(`Cluster version: ${current}`);
  await print(`kubeadm version: ${call.release.gitVersion}`);
  const stable = call.args[0] ?? (await fetchRelease(call, 'stable'));
  await print(`Target version: ${stable}`);
  if (isOlder(stable, current)) return [];
  const series = `1.${minorOf(current)}`;
  const description = `version in the v${series} series`;
  const patch = call.args[0] ?? (await fetchRelease(call, `stable-${series}`));
  await print(`Latest ${description}: ${patch}`);
  return [
    ...(isOlder(current, patch) ? [{ description, version: patch }] : []),
    ...(isOlder(patch, stable) ? [{ description: 'stable version', version: stable }] : []),
  ];
}

/** kubeadm never proposes a minor version that is newer than its own. */
async function fetchRelease(call: Call, label: string): Promise<string> {
  const { task, release } = call;
  const url = `https://dl.k8s.io/release/${label}.txt`;
  const { code, output } = await runLine(task, `curl -sfL -m 10 ${url}`);
  if (code !== 0) {
    await logWarning(
      call,
      'version.go:108',
      `could not fetch a Kubernetes version from the internet: unable to get URL "${url}"`,
    );
    await logWarning(call, 'version.go:109', `falling back to the local client version: ${release.gitVersion}`);
    return release.gitVersion;
  }
  const [remote, ownLabel] = [output.trim(), `stable-${release.version}`];
  if (label === ownLabel || minorOf(remote) <= release.minor) return remote;
  const notice = `remote version is much newer: ${remote}; falling back to: ${ownLabel}`;
  await task.printError(klogLine('I', task.env.now(), task.pid, 'version.go:260', notice));
  return fetchRelease(call, ownLabel);
}

async function describeUpgrade(
  { release, flags }: Call,
  client: RestClient,
  current: string,
  target: Target,
): Promise<string> {
  const rows = (instances: readonly Instance[], to = target.version) =>
    sortBy(instances, ({ version }) => version).map(({ component, node, version }) => [component, node, version, to]);
  const kubelets = (await client.list(Nodes)).items.map(({ metadata, status }) => ({
    component: 'kubelet',
    node: metadata.name,
    version: status?.nodeInfo?.kubeletVersion ?? '',
  }));
  const dns = await client.list(Deployments, { namespace: 'kube-system', labelSelector: 'k8s-app=kube-dns' });
  const components = [
    ...rows(await instancesOf(client, 'kube-apiserver')),
    ...rows(await instancesOf(client, 'kube-controller-manager')),
    ...rows(await instancesOf(client, 'kube-scheduler')),
    ['kube-proxy', '', current, target.version],
    ['CoreDNS', '', imageTag(dns.items[0]?.spec.template.spec?.containers[0]?.image), `v${release.coreDns}`],
    ...(flags.bool('etcd-upgrade', true) ? rows(await instancesOf(client, 'etcd'), `${release.etcd}-0`) : []),
  ];
  const note = `Note: Before you can perform this upgrade, you have to update kubeadm to ${target.version}.\n\n`;
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${table([HEADER, ...(kubelets.every(({ version }) => version === target.version) ? [] : rows(kubelets))])}
Upgrade to the latest ${target.description}:

${table([HEADER, ...components])}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target.version}

${isOlder(release.gitVersion, target.version) ? note : ''}${SEPARATOR}`;
}

/** Each of these configurations has only ever had one API version. */
const componentConfigs = ({ kubeProxyOverrides }: Upgrade): string => `
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${table([
  ['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'],
  ['kubeproxy.config.k8s.io', 'apiVersion' in kubeProxyOverrides ? 'v1alpha1' : '-', 'v1alpha1', 'no'],
  ['kubelet.config.k8s.io', 'v1beta1', 'v1beta1', 'no'],
])}${SEPARATOR}`;
