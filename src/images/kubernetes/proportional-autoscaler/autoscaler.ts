// Keeps the replicas of a target in proportion to the cluster's size. Models kubernetes-sigs/cluster-proportional-autoscaler.
import { parseQuantity } from '../../../api/quantity.ts';
import type { ConfigMap, KubeObject, Node } from '../../../api/types.gen.ts';
import { ApiError, type Client } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { createInformer } from '../../../client/create-informer.ts';
import { logText } from '../../../client/klog.ts';
import { errorText } from '../../../client/request-failure.ts';
import { ConfigMaps, Deployments, Nodes, ReplicaSets, StatefulSets, type Resource } from '../../../client/resources.ts';
import { isObject } from '../../../lib/json.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Command } from '../../../unix/task.ts';
import { componentEnv, flag } from '../../common/server.ts';
import { expectedReplicas, type ClusterSize, type Mode } from './replicas.ts';

const TARGETS: Readonly<Record<string, Resource>> = {
  deployment: Deployments,
  replicaset: ReplicaSets,
  statefulset: StatefulSets,
};

type Scale = KubeObject & { readonly spec: { readonly replicas?: number } };

const autoscaler: Command = async (task) => {
  const env = componentEnv(task);
  const client = inClusterClient(env, { userAgent: 'cluster-proportional-autoscaler' });
  const log = (place: string, text: string, level: 'I' | 'E' = 'I'): void => logText(env, level, place, text);
  const namespace = flag(task, 'namespace', 'default');
  const configMap = flag(task, 'configmap', '');
  const target = flag(task, 'target', '');
  const [kind = '', name = ''] = target.split('/');
  const resource = TARGETS[kind.toLowerCase().replace(/s$/, '')];
  log('autoscaler.go:49', `Scaling Namespace: ${namespace}, Target: ${target.toLowerCase()}`);
  if (resource === undefined) {
    log('autoscaler.go:54', `target format error: ${target}`, 'E');
    return 1;
  }
  const nodes = createInformer<Node>(env, client, Nodes);
  nodes.start();
  let version = '';

  async function settings(): Promise<ConfigMap> {
    try {
      return await client.get(ConfigMaps, configMap, namespace);
    } catch (error) {
      const defaults: unknown = JSON.parse(flag(task, 'default-params', 'null'));
      if (!(error instanceof ApiError) || error.code !== 404 || !isObject(defaults)) throw error;
      log('autoscaler_server.go:157', `ConfigMap not found: ${errorText(error)}, will create one with default params`);
      const data = Object.fromEntries(Object.entries(defaults).map(([mode, params]) => [mode, JSON.stringify(params)]));
      const metadata = { name: configMap, namespace };
      const made = await client.create(ConfigMaps, { apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
      log('k8sclient.go:147', `Created ConfigMap ${configMap} in namespace ${namespace}`);
      return made;
    }
  }

  async function sync(to: Resource, on: Client): Promise<void> {
    const { metadata, data = {} } = await settings();
    const mode: Mode = data['ladder'] === undefined ? 'linear' : 'ladder';
    const params: unknown = JSON.parse(data[mode] ?? '{}');
    if (metadata.resourceVersion !== version) {
      if (version === '') log('plugin.go:50', `Set control mode to ${mode}`);
      const change = `ConfigMap version change (old: ${version} new: ${metadata.resourceVersion ?? ''}) - rebuilding params`;
      log(`${mode}_controller.go:60`, change);
      log(`${mode}_controller.go:61`, `Params from apiserver: \n${data[mode] ?? ''}`);
      version = metadata.resourceVersion ?? '';
    }
    const size = sizeOf(nodes.list());
    const wanted = expectedReplicas(mode, params, size);
    const scale = (await on.get(to, `${name}/scale`, namespace)) as Scale;
    const { replicas = 0 } = scale.spec;
    if (replicas === wanted) return;
    log(
      'k8sclient.go:272',
      `Cluster status: SchedulableNodes[${size.schedulable.nodes}], SchedulableCores[${size.schedulable.cores}]`,
    );
    log('k8sclient.go:273', `Replicas are not as expected : updating replicas from ${replicas} to ${wanted}`);
    await on.update(to, { ...scale, spec: { ...scale.spec, replicas: wanted } } as KubeObject, {
      subresource: 'scale',
    });
  }

  const ended = env.deferred<number>();
  task.handlers.set('TERM', () => ended.resolve(0));
  const poll = (): void => {
    env.after(Number(flag(task, 'poll-period-seconds', '10')) * SECOND, poll);
    if (!nodes.synced) return;
    env.spawn(async () => {
      try {
        await sync(resource, client);
      } catch (error) {
        if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
        log('autoscaler_server.go:139', `Update failure: ${errorText(error)}`, 'E');
      }
    });
  };
  nodes.whenSynced(poll);
  return task.wait(ended.promise);
};

function sizeOf(nodes: readonly Node[]): ClusterSize {
  const count = (some: readonly Node[]): ClusterSize['total'] => ({
    nodes: some.length,
    cores: Math.ceil(
      some.reduce((sum, { status }) => sum + Number(parseQuantity(status?.allocatable?.['cpu'] ?? '0').nanos), 0) / 1e9,
    ),
  });
  return { total: count(nodes), schedulable: count(nodes.filter(({ spec }) => spec.unschedulable !== true)) };
}

export const content: ImageContent = { commands: { '/cluster-proportional-autoscaler': autoscaler } };
