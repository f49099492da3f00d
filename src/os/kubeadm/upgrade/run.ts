// What an upgrade works from: the configuration stored in the cluster. Models cmd/kubeadm/app/util/config/cluster.go.
import { manifestPath } from '../../../api/node-paths.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { ApiError } from '../../../client/client.ts';
import type { RestClient } from '../../../client/contract.ts';
import { connectionIn, type Connection } from '../../../client/kube-config.ts';
import { ConfigMaps, Nodes, Pods } from '../../../client/resources.ts';
import { clusterConfigurationText } from '../../../kubeadm/objects.ts';
import { isObject } from '../../../lib/json.ts';
import { formatTime } from '../../../lib/time.ts';
import { parseYaml } from '../../../lib/yaml/index.ts';
import { retried } from '../api.ts';
import { ADMIN_CONFIG, KUBERNETES, KubeadmError, logWarning, readFile, wrap, type Call, type Run } from '../call.ts';
import { fetchClusterConfiguration, fetchKubeletConfig, nodeNameOf } from '../cluster-config.ts';
import { nodeOf } from '../config-file.ts';
import { withClient } from '../discovery.ts';

export interface Upgrade extends Run {
  readonly connection: Connection;
  readonly isControlPlane: boolean;
  readonly kubeletConfig: string;
  /** Empty if the cluster has no kube-proxy configuration. */
  readonly kubeProxyOverrides: object;
}

const TMP = `${KUBERNETES}/tmp`;
const API_ENDPOINT = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint';

export const isControlPlaneNode = ({ task }: Call): boolean => task.fs.isFile(manifestPath('kube-apiserver'));

export const timestampedDirectory = ({ task }: Call, name: string): string =>
  `${TMP}/${name}-${formatTime(task.env.now()).replace(/[T:]/g, '-').replace('Z', '')}`;

export const temporaryDirectory = ({ task }: Call, name: string): string =>
  `${TMP}/${name}${task.env.choices.stream(name).below(1e9)}`;

export const withVersion = (run: Upgrade, kubernetesVersion: string): Upgrade => ({
  ...run,
  cluster: { ...run.cluster, kubernetesVersion },
});

export async function componentPods(client: RestClient, component: string): Promise<readonly Pod[]> {
  return (await client.list(Pods, { namespace: 'kube-system', labelSelector: `component=${component}` })).items;
}

export async function loadKubeconfig(call: Call, defaultPath = ADMIN_CONFIG): Promise<Connection> {
  const path = call.flags.get('kubeconfig') || defaultPath;
  await wrap(`couldn't create a Kubernetes client from file "${path}": failed to load admin kubeconfig`, () =>
    readFile(call, path),
  );
  return connectionIn(call.task.env.disk, call.task.path(path));
}

export function fetchUpgrade(
  call: Call,
  connection: Connection,
  prefix: string,
  isControlPlane = isControlPlaneNode(call),
): Promise<Upgrade> {
  return withClient(call, connection, async (client) => {
    const node = { ...nodeOf(call), name: nodeNameOf(call) };
    const run: Upgrade = {
      ...call,
      node,
      connection,
      isControlPlane,
      cluster: await fetchClusterConfiguration({ ...call, node }, client, connection.server, prefix),
      kubeletConfig: await fetchKubeletConfig(client),
      kubeProxyOverrides: await wrap('failed to get component configs', () => fetchKubeProxyConfig(call, client)),
      ...(call.flags.bool('dry-run', false) && { dryRun: temporaryDirectory(call, 'kubeadm-upgrade-dryrun') }),
    };
    await wrap('failed to get node registration: failed to get corresponding node', () => client.get(Nodes, node.name));
    if (!isControlPlane) return run;
    const endpoint = await wrap(
      `failed to getAPIEndpoint: could not retrieve API endpoints for node "${node.name}" using pod annotations`,
      () => retried(run, () => fetchApiEndpoint(client, node.name)),
    );
    return { ...run, node: { ...node, ...endpoint } };
  });
}

async function fetchKubeProxyConfig(call: Call, client: RestClient): Promise<object> {
  try {
    const { data = {} } = await client.get(ConfigMaps, 'kube-proxy', 'kube-system');
    const config = parseYaml(data['config.conf'] ?? '');
    if (isObject(config)) return config;
    throw new KubeadmError('unexpected error when reading kube-proxy ConfigMap: config.conf key value pair missing');
  } catch (error) {
    if (!(error instanceof ApiError && (error.reason === 'NotFound' || error.reason === 'Forbidden'))) throw error;
    await logWarning(
      call,
      'configset.go:77',
      `Warning: No kubeproxy.config.k8s.io/v1alpha1 config is loaded. Continuing without it: ${error.message}`,
    );
    return {};
  }
}

async function fetchApiEndpoint(client: RestClient, nodeName: string) {
  const pod = (await componentPods(client, 'kube-apiserver')).find(({ spec }) => spec.nodeName === nodeName);
  const [, advertiseAddress, port] = /^([\d.]+):(\d+)$/.exec(pod?.metadata.annotations?.[API_ENDPOINT] ?? '') ?? [];
  if (advertiseAddress === undefined) throw new KubeadmError('context deadline exceeded');
  return { advertiseAddress, bindPort: Number(port) };
}

export async function printConfigIfRequested({ task, flags, cluster }: Run): Promise<void> {
  if (!flags.bool('print-config', false)) return;
  await task.print(
    `[upgrade/config] Configuration used:\n${clusterConfigurationText(cluster).replace(/^(?=.)/gm, '\t')}`,
  );
}
