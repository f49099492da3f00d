// Models cluster-autoscaler/core/static_autoscaler.go.
import { imageRelease } from '../../api/releases.ts';
import { nextName, type Instance } from '../../api/protocols/cloud.ts';
import { isConditionTrue } from '../../api/conditions.ts';
import { isPodTerminal, podCondition } from '../../api/pods.ts';
import { TAINT_CONTROL_PLANE, TAINT_TO_BE_DELETED } from '../../api/taints.ts';
import type { ConfigMap, Node, Pod } from '../../api/types.gen.ts';
import { ApiError, type Client } from '../../client/client.ts';
import { createCloudClient, isCloudFailure, type CloudClient } from '../../client/cloud-client.ts';
import { checked } from '../../client/command-line/checked.ts';
import { inClusterClient } from '../../client/component-client.ts';
import type { EventRecorder, Informer } from '../../client/contract.ts';
import { isGone } from '../../client/controller/refusals.ts';
import { createEventRecorder } from '../../client/events.ts';
import { createInformers } from '../../client/informers.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { runLeaderElection } from '../../client/leader-election.ts';
import { recordedClient } from '../../client/recorded-client.ts';
import { ConfigMaps, Nodes, Pods } from '../../client/resources.ts';
import { uuidText } from '../../lib/uuid.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { roomOf } from './capacity.ts';
import { parseOptions, SETTINGS, type Options } from './options.ts';
import { planScaleUp } from './scale-up.ts';
import { unneededNodes, type Unneeded } from './scale-down.ts';
import { statusText } from './status.ts';

const NAMESPACE = 'kube-system';
const STATUS = 'cluster-autoscaler-status';

export const run = checked(SETTINGS, start);

function start(env: Env): void {
  const connection = inClusterClient(env, { userAgent: 'cluster-autoscaler' });
  const client = recordedClient(env, connection, 'cluster-autoscaler');
  const informers = createInformers(env, client);
  const autoscaler = new Autoscaler(env, client, informers.for(Nodes), informers.for(Pods));
  logInfo(env, 'main.go:663', `Cluster Autoscaler ${imageRelease(env).version}.0`);
  runLeaderElection(env, client, {
    lease: 'cluster-autoscaler',
    namespace: NAMESPACE,
    identity: `${env.host}_${uuidText(env.random.hex(32))}`,
    onStartedLeading() {
      informers.whenSynced(() => autoscaler.start());
      informers.start();
    },
    onStoppedLeading: () => env.exit(1),
  });
}

class Autoscaler {
  readonly #env: Env;
  readonly #client: Client;
  readonly #nodes: Informer<Node>;
  readonly #pods: Informer<Pod>;
  readonly #options: Options;
  readonly #cloud: CloudClient;
  readonly #recorder: EventRecorder;
  /** Since when the cluster has not needed each node. */
  readonly #unneeded = new Map<string, Micros>();
  readonly #removing = new Set<string>();
  #lastAdded = -Infinity;

  constructor(env: Env, client: Client, nodes: Informer<Node>, pods: Informer<Pod>) {
    this.#env = env;
    this.#client = client;
    this.#nodes = nodes;
    this.#pods = pods;
    this.#options = parseOptions(env);
    this.#cloud = createCloudClient(env, 'cluster-autoscaler', this.#options.cloudConfig);
    this.#recorder = createEventRecorder(env, client, { component: 'cluster-autoscaler' });
  }

  start(): void {
    const env = this.#env;
    env.spawn(async () => {
      for (;;) {
        try {
          await this.#runOnce();
        } catch (error) {
          if (!isCloudFailure(error) && !(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
          logError(env, 'static_autoscaler.go:393', 'Failed to run the main loop', error);
        }
        await env.sleep(this.#options.scanInterval);
      }
    });
  }

  async #runOnce(): Promise<void> {
    const { items } = await this.#cloud.get<{ readonly items: readonly Instance[] }>('instances');
    const nodes = this.#nodes.list();
    const controlPlane = new Set(nodes.filter(isControlPlane).map(({ metadata }) => metadata.name));
    const machines = items.filter(
      ({ name, state }) => !controlPlane.has(name) && (state === 'starting' || state === 'running'),
    );
    const group = nodes.filter((node) => machines.some(({ name }) => name === node.metadata.name));
    const scalesUp = await this.#scaleUp(items, machines, group);
    const mayShrink = this.#options.scaleDownEnabled && machines.length > this.#options.group.least;
    const unneeded = this.#findUnneeded(mayShrink ? group : []);
    if (!scalesUp) this.#scaleDown(unneeded);
    const text = statusText(
      {
        now: this.#env.now(),
        total: nodes.length,
        ready: nodes.filter(isReady).length,
        group: { total: group.length, ready: group.filter(isReady).length, target: machines.length },
        scalesUp: scalesUp || group.filter(isReady).length < machines.length,
        candidates: unneeded.length,
      },
      this.#options,
    );
    await this.#writeStatus(text);
  }

  async #scaleUp(all: readonly Instance[], machines: readonly Instance[], group: readonly Node[]): Promise<boolean> {
    const waiting = this.#pods.list().filter(isUnschedulable);
    const ready = group.filter((node) => isReady(node) && node.spec.unschedulable !== true);
    const [template] = ready;
    if (waiting.length === 0 || template === undefined) return false;
    const rooms = ready.map((node) => roomOf(node, this.#podsOf(node)));
    const upcoming = machines.length - group.filter(isReady).length;
    const { count, helped, hopeless } = planScaleUp(waiting, rooms, template, upcoming);
    const { name, most } = this.#options.group;
    const size = Math.min(most, machines.length + count);
    for (const pod of hopeless) this.#refuse(pod, 'Insufficient resources');
    if (size <= machines.length) {
      for (const pod of helped) this.#refuse(pod, 'max node group size reached');
      return false;
    }
    const sizes = `size to ${size} instead of ${machines.length} (max: ${most})`;
    logInfo(this.#env, 'executor.go:166', `Scale-up: setting group ${name} ${sizes}`);
    this.#recorder.event(STATUS_REF, 'Normal', 'ScaledUpGroup', `Scale-up: setting group ${name} ${sizes}`);
    const known = [...all];
    for (let i = machines.length; i < size; i++) {
      const machine = nextName(known);
      // The API answers with the Instance.
      known.push((await this.#cloud.send('PUT', `instances/${machine}`, {})) as Instance);
    }
    this.#lastAdded = this.#env.uptime();
    const change = `pod triggered scale-up: [{${name} ${machines.length}->${size} (max: ${most})}]`;
    for (const pod of helped) this.#recorder.event(pod, 'Normal', 'TriggeredScaleUp', change);
    return true;
  }

  #refuse(pod: Pod, reason: string): void {
    const message = `pod didn't trigger scale-up: 1 ${reason}`;
    this.#recorder.event(pod, 'Normal', 'NotTriggerScaleUp', message);
  }

  #findUnneeded(group: readonly Node[]): readonly Unneeded[] {
    const { utilizationThreshold: threshold } = this.#options;
    const able = group.filter((node) => isReady(node) && !this.#removing.has(node.metadata.name));
    const found = unneededNodes(able, able, (node) => this.#podsOf(node), threshold);
    const names = new Set(found.map(({ node }) => node.metadata.name));
    for (const name of [...this.#unneeded.keys()]) if (!names.has(name)) this.#unneeded.delete(name);
    for (const name of names) if (!this.#unneeded.has(name)) this.#unneeded.set(name, this.#env.uptime());
    return found;
  }

  /** Empties one machine at a time, because the pods of two might need the same room. */
  #scaleDown(unneeded: readonly Unneeded[]): void {
    const now = this.#env.uptime();
    const { delayAfterAdd, unneededTime } = this.#options;
    if (now - this.#lastAdded < delayAfterAdd || this.#removing.size > 0) return;
    const due = unneeded.filter(({ node }) => now - (this.#unneeded.get(node.metadata.name) ?? now) >= unneededTime);
    const next = due.find(({ pods }) => pods.length === 0) ?? due[0];
    if (next === undefined) return;
    const { name } = next.node.metadata;
    this.#removing.add(name);
    this.#env.spawn(async () => {
      try {
        await this.#remove(next);
      } catch (error) {
        if (!isCloudFailure(error) && !(error instanceof ApiError)) throw error;
        this.#recorder.event(next.node, 'Warning', 'ScaleDownFailed', `failed to delete the node: ${error.message}`);
      }
      this.#removing.delete(name);
    });
  }

  async #remove({ node, pods }: Unneeded): Promise<void> {
    const { name } = node.metadata;
    const value = String(Math.floor(this.#env.now() / SECOND));
    const taints = [...(node.spec.taints ?? []), { key: TAINT_TO_BE_DELETED, value, effect: 'NoSchedule' }];
    await this.#client.patch(Nodes, name, undefined, 'application/merge-patch+json', { spec: { taints } });
    this.#recorder.event(node, 'Normal', 'ScaleDown', 'marked the node as toBeDeleted/unschedulable');
    const how = pods.length === 0 ? 'removing empty node' : 'removing node';
    const reason = pods.length === 0 ? 'ScaleDownEmpty' : 'ScaleDown';
    this.#recorder.event(STATUS_REF, 'Normal', reason, `Scale-down: ${how} "${name}"`);
    const until = this.#env.uptime() + this.#options.maxGracefulTermination;
    for (const pod of pods) await this.#evict(pod, until);
    const remains = (pod: Pod): boolean =>
      this.#pods.get(`${pod.metadata.namespace ?? ''}/${pod.metadata.name}`) !== undefined;
    while (pods.some(remains) && this.#env.uptime() < until) await this.#env.sleep(5 * SECOND);
    await this.#cloud.send('DELETE', `instances/${name}`);
  }

  /** A disruption budget may delay it. */
  async #evict(pod: Pod, until: Micros): Promise<void> {
    const { name, namespace = '' } = pod.metadata;
    this.#recorder.event(pod, 'Normal', 'ScaleDown', 'deleting pod for node scale down');
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
    for (;;) {
      try {
        await this.#client.createSubresource(Pods, name, namespace, 'eviction', eviction);
        return;
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (isGone(error)) return;
        if (this.#env.uptime() >= until) throw error;
        await this.#env.sleep(10 * SECOND);
      }
    }
  }

  async #writeStatus(status: string): Promise<void> {
    const object: ConfigMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: STATUS, namespace: NAMESPACE },
      data: { status },
    };
    try {
      await this.#client.update(ConfigMaps, object);
    } catch (error) {
      if (!(error instanceof ApiError) || !isGone(error)) throw error;
      await this.#client.create(ConfigMaps, object);
    }
  }

  #podsOf({ metadata }: Node): readonly Pod[] {
    return this.#pods.list().filter((pod) => pod.spec.nodeName === metadata.name && !isPodTerminal(pod));
  }
}

const STATUS_REF = { apiVersion: 'v1', kind: 'ConfigMap', name: STATUS, namespace: NAMESPACE } as const;

function isReady({ status }: Node): boolean {
  return isConditionTrue(status?.conditions, 'Ready');
}

function isControlPlane({ metadata }: Node): boolean {
  return metadata.labels?.[TAINT_CONTROL_PLANE] !== undefined;
}

function isUnschedulable(pod: Pod): boolean {
  return podCondition(pod, 'PodScheduled')?.reason === 'Unschedulable' && pod.metadata.deletionTimestamp === undefined;
}
