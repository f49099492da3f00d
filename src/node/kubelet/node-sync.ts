import { uuidText } from '../../lib/uuid.ts';
import type { ContainerImage, Node, NodeStatus } from '../../api/types.gen.ts';
import { conditionOf } from '../../api/conditions.ts';
import { CRI_ENDPOINT, criCheckFailure } from '../../api/protocols/cri.ts';
import { logError, logInfo } from '../../client/klog.ts';
import { Nodes } from '../../client/resources.ts';
import { remembered } from '../../lib/remembered.ts';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import { nodeRefOf, type Kubelet } from './context.ts';
import { registerDriver } from './csi-node.ts';
import { decodeAnswer, RuntimeFailure } from './cri-client.ts';
import { apiReason, isApiFailure } from './format.ts';
import { NodeLease } from './node-lease.ts';
import { sameData } from './same.ts';
import { volumesInUse } from './volumes/persistent.ts';
import { imagesOf, initialNode, nodeStatus, type NodeFacts } from './node-status.ts';

const UPDATE_FREQUENCY: Micros = 10 * SECOND;
const REPORT_FREQUENCY: Micros = 5 * MINUTE;
const RUNTIME_CHECK: Micros = 5 * SECOND;
const FAST_CHECK: Micros = 100 * MILLISECOND;
const READY_GRACE: Micros = 2 * MINUTE;
const RUNTIME_THRESHOLD: Micros = 30 * SECOND;
/** Attempts per update: nodeStatusUpdateRetry. */
const UPDATE_RETRIES = 5;

/** Most machines have the same images, so their statuses share this part. */
const imagesIn = remembered((answer: string) => imagesOf(decodeAnswer<'listImages'>(answer).images));

/** The runtime's state from the last check. */
interface RuntimeHealth {
  lastGood: Micros | undefined;
  network: string | undefined;
  error: string | undefined;
}

/** Registers the node, reports its status and renews its lease. */
export class NodeSync {
  readonly #kubelet: Kubelet;
  readonly #health: RuntimeHealth = {
    lastGood: undefined,
    network:
      'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
    error: undefined,
  };
  readonly #bootId: string;
  readonly #machineId: string;
  #registered = false;
  #images: readonly ContainerImage[] = [];
  #reportedAt: Micros | undefined;
  #lastConditions: NodeStatus['conditions'];
  #podCidr = '';
  readonly #startedAt: Micros;
  #isCordoned = false;

  constructor(kubelet: Kubelet) {
    this.#kubelet = kubelet;
    this.#startedAt = kubelet.env.uptime();
    const { disk } = kubelet.env;
    this.#machineId = disk.read('/etc/machine-id') ?? kubelet.env.random.hex(32);
    if (disk.read('/etc/machine-id') === undefined) disk.write('/etc/machine-id', this.#machineId);
    this.#bootId = bootIdOf(kubelet);
  }

  networkProblem(): string | undefined {
    return this.#health.network;
  }

  /** Reports a sudden change at once. */
  async report(): Promise<void> {
    if (this.#kubelet.config.kubeconfig !== '') await this.#update();
  }

  start(): void {
    const { env, recorder } = this.#kubelet;
    const ref = nodeRefOf(this.#kubelet);
    recorder.event(ref, 'Normal', 'Starting', 'Starting kubelet.');
    env.spawn(() => this.#watchRuntime());
    if (this.#kubelet.config.kubeconfig === '') return;
    env.spawn(() => this.#keepStatus());
    env.spawn(() => new NodeLease(this.#kubelet).keep());
  }

  async #watchRuntime(): Promise<void> {
    const { env, cri } = this.#kubelet;
    let known = this.#problems().join();
    for (let isFirst = true; ; isFirst = false) {
      try {
        const { conditions } = await cri.call('status', {}, RUNTIME_CHECK);
        const network = conditions.find(({ type }) => type === 'NetworkReady');
        this.#health.network =
          network?.status === true
            ? undefined
            : `container runtime network not ready: NetworkReady=false reason:${network?.reason ?? ''} message:${network?.message ?? ''}`;
        this.#health.lastGood = env.uptime();
        this.#health.error = undefined;
        const podCidr = this.#kubelet.node.get(this.#kubelet.config.nodeName)?.spec.podCIDR ?? '';
        if (podCidr !== '' && podCidr !== this.#podCidr) {
          await cri.call('updateRuntimeConfig', { podCidr }, RUNTIME_CHECK);
          this.#podCidr = podCidr;
          continue;
        }
      } catch (error) {
        if (!(error instanceof RuntimeFailure)) throw error;
        // A running kubelet waits for its runtime to return, but a new one doesn't start without it.
        if (isFirst && error.code !== 'DeadlineExceeded') {
          logError(
            env,
            'run.go:72',
            'command failed',
            `failed to run Kubelet: ${criCheckFailure(CRI_ENDPOINT, error)}`,
          );
          return env.exit(1);
        }
        this.#health.error = error.rpcText;
        this.#podCidr = '';
      }
      const before = known;
      known = this.#problems().join();
      if (this.#registered && before !== known) env.spawn(() => this.#update());
      await this.#untilNextCheck();
    }
  }

  /**
   * Until the node has a network, upstream looks for news every 100 ms for two minutes (fastStatusUpdateOnce). Without the node's CIDR, a
   * runtime that answers has none.
   */
  async #untilNextCheck(): Promise<void> {
    const { env, node, config } = this.#kubelet;
    const { network, error } = this.#health;
    if (network === undefined) return env.sleep(RUNTIME_CHECK);
    if (error !== undefined) return env.sleep(FAST_CHECK);
    if (this.#podCidr !== '')
      return env.sleep(env.uptime() - this.#startedAt < READY_GRACE ? FAST_CHECK : RUNTIME_CHECK);
    const news = env.deferred<void>();
    const began = env.uptime();
    const cancel = env.after(RUNTIME_CHECK, () => news.resolve());
    const stop = node.onChange((now) => {
      if (now?.metadata.name === config.nodeName && (now.spec.podCIDR ?? '') !== '') news.resolve();
    });
    await news.promise;
    stop();
    cancel();
    await env.sleep(FAST_CHECK - ((env.uptime() - began) % FAST_CHECK));
  }

  #problems(): readonly string[] {
    const { env, pleg } = this.#kubelet;
    const { lastGood, network } = this.#health;
    const problems: string[] = [];
    if (lastGood === undefined || env.uptime() - lastGood > RUNTIME_THRESHOLD)
      problems.push('container runtime is down');
    if (network !== undefined) problems.push(network);
    const { shutdown } = this.#kubelet;
    if (shutdown.active) problems.push('node is shutting down');
    const unhealthy = pleg.health();
    if (unhealthy !== undefined) problems.push(unhealthy);
    return problems;
  }

  #facts(): NodeFacts {
    const { config, env } = this.#kubelet;
    return {
      config,
      bootId: this.#bootId,
      machineId: this.#machineId,
      images: this.#images,
      problems: this.#problems(),
      pressures: this.#kubelet.eviction.pressures,
      volumesInUse: volumesInUse(this.#kubelet),
      now: env.now(),
    };
  }

  async #keepStatus(): Promise<void> {
    const { env } = this.#kubelet;
    await this.#refreshImages();
    let pause = 100 * MILLISECOND;
    while (!(await this.#register())) {
      await env.sleep(pause);
      pause = Math.min(pause * 2, 7 * SECOND);
    }
    this.#registered = true;
    if (this.#kubelet.config.registerNode) env.spawn(() => registerDriver(this.#kubelet));
    this.#startEvents();
    for (;;) {
      await this.#update();
      await env.sleep(UPDATE_FREQUENCY);
      await this.#refreshImages();
    }
  }

  async #refreshImages(): Promise<void> {
    try {
      this.#images = imagesIn(await this.#kubelet.cri.read('listImages', 10 * SECOND));
    } catch (error) {
      if (!(error instanceof RuntimeFailure)) throw error;
    }
  }

  #startEvents(): void {
    const { recorder, config } = this.#kubelet;
    const ref = nodeRefOf(this.#kubelet);
    for (const reason of ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'])
      recorder.event(ref, 'Normal', reason, `Node ${config.nodeName} status is now: ${reason}`);
    recorder.event(ref, 'Normal', 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
  }

  async #register(): Promise<boolean> {
    const { heartbeat: client, config, env } = this.#kubelet;
    if (!config.registerNode) return true;
    const node = config.nodeName;
    logInfo(env, 'kubelet_node_status.go:75', 'Attempting to register node', { node });
    try {
      await client.create(Nodes, initialNode(this.#facts()));
      logInfo(env, 'kubelet_node_status.go:78', 'Successfully registered node', { node });
      return true;
    } catch (error) {
      if (apiReason(error) !== 'AlreadyExists') {
        logError(env, 'kubelet_node_status.go:106', 'Unable to register node with API server', error, { node });
        return !isApiFailure(error);
      }
      logInfo(env, 'kubelet_node_status.go:124', 'Node was previously registered', { node });
    }
    try {
      const existing = await client.get(Nodes, config.nodeName);
      await this.#reconcileLabels(existing);
      return true;
    } catch (error) {
      return !isApiFailure(error);
    }
  }

  /** Updates the default labels of an existing node. */
  async #reconcileLabels(existing: Node): Promise<void> {
    const wanted = initialNode(this.#facts()).metadata.labels ?? {};
    const wrong = Object.entries(wanted).filter(
      ([name, value]) => existing.metadata.labels?.[name] !== value && existing.metadata.labels?.[name] === undefined,
    );
    if (wrong.length === 0) return;
    await this.#kubelet.client.patch(
      Nodes,
      existing.metadata.name,
      undefined,
      'application/strategic-merge-patch+json',
      { metadata: { labels: Object.fromEntries(wrong) } },
    );
  }

  async #update(): Promise<void> {
    for (let attempt = 0; attempt < UPDATE_RETRIES; attempt++) {
      try {
        return await this.#tryUpdate();
      } catch (error) {
        if (!isApiFailure(error)) throw error;
        logError(this.#kubelet.env, 'kubelet_node_status.go:474', 'Error updating node status, will retry', error);
      }
      await this.#kubelet.env.sleep(100 * MILLISECOND);
    }
  }

  async #tryUpdate(): Promise<void> {
    const { heartbeat: client, config, env, recorder } = this.#kubelet;
    const node = await client.get(Nodes, config.nodeName);
    this.#schedulableEvent(node);
    const status = nodeStatus(this.#facts(), node.status);
    const rebooted =
      node.status?.nodeInfo?.bootID !== undefined &&
      node.status.nodeInfo.bootID !== '' &&
      node.status.nodeInfo.bootID !== this.#bootId;
    if (rebooted)
      recorder.event(
        nodeRefOf(this.#kubelet),
        'Warning',
        'Rebooted',
        `Node ${config.nodeName} has been rebooted, boot id: ${this.#bootId}`,
      );
    const due = this.#reportedAt === undefined || env.uptime() - this.#reportedAt >= REPORT_FREQUENCY;
    if (!due && !statusChanged(node.status, status)) return;
    this.#conditionEvents(node.status, status);
    await client.patch(
      Nodes,
      config.nodeName,
      undefined,
      'application/strategic-merge-patch+json',
      { status: nodePatch(node.status, status) },
      { subresource: 'status' },
    );
    this.#reportedAt = env.uptime();
    this.#lastConditions = status.conditions;
  }

  /** Tells that somebody has cordoned the node, or the opposite. */
  #schedulableEvent({ spec: { unschedulable = false } }: Node): void {
    if (unschedulable === this.#isCordoned) return;
    this.#isCordoned = unschedulable;
    const { recorder, config } = this.#kubelet;
    const reason = unschedulable ? 'NodeNotSchedulable' : 'NodeSchedulable';
    recorder.event(nodeRefOf(this.#kubelet), 'Normal', reason, `Node ${config.nodeName} status is now: ${reason}`);
  }

  #conditionEvents(before: NodeStatus | undefined, after: NodeStatus): void {
    const { recorder, config } = this.#kubelet;
    const tell = (type: string, ifTrue: string, otherwise: string): void => {
      const of = (status: Pick<NodeStatus, 'conditions'> | undefined): string | undefined =>
        conditionOf(status?.conditions, type)?.status;
      const now = of(after);
      // The node controller sets Unknown while the kubelet is unreachable.
      if (of(before) !== 'Unknown' && (of({ conditions: this.#lastConditions }) ?? of(before)) === now) return;
      const reason = now === 'True' ? ifTrue : otherwise;
      recorder.event(nodeRefOf(this.#kubelet), 'Normal', reason, `Node ${config.nodeName} status is now: ${reason}`);
    };
    tell('MemoryPressure', 'NodeHasInsufficientMemory', 'NodeHasSufficientMemory');
    tell('PIDPressure', 'NodeHasInsufficientPID', 'NodeHasSufficientPID');
    tell('DiskPressure', 'NodeHasDiskPressure', 'NodeHasNoDiskPressure');
    tell('Ready', 'NodeReady', 'NodeNotReady');
  }
}

/** Whether anything besides the heartbeat's time has changed. */
export function statusChanged(before: NodeStatus | undefined, after: NodeStatus): boolean {
  const old: Readonly<Record<string, unknown>> = { ...before };
  if (!sameData(before?.volumesInUse, after.volumesInUse)) return true;
  const fields = Object.entries(after).filter(([key]) => key !== 'conditions');
  if (fields.some(([key, value]) => !sameData(old[key], value))) return true;
  return (after.conditions ?? []).some((condition) => {
    const seen = conditionOf(before?.conditions, condition.type);
    return !sameData({ ...seen, lastHeartbeatTime: '' }, { ...condition, lastHeartbeatTime: '' });
  });
}

/** Lists without a merge key are replaced completely. The patch contains only the kubelet's own conditions. */
export function nodePatch(before: NodeStatus | undefined, after: NodeStatus): Readonly<Record<string, unknown>> {
  const own = new Set(['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready']);
  const patch: Record<string, unknown> = {};
  const old: Readonly<Record<string, unknown>> = { ...before };
  for (const [key, value] of Object.entries(after)) if (!sameData(old[key], value)) patch[key] = value;
  const gone = Object.keys(before?.allocatable ?? {}).filter((name) => after.allocatable?.[name] === undefined);
  if (gone.length > 0)
    patch['allocatable'] = { ...after.allocatable, ...Object.fromEntries(gone.map((name) => [name, null])) };
  for (const key of ['volumesInUse', 'declaredFeatures'] as const)
    if (before?.[key] !== undefined && after[key] === undefined) patch[key] = null;
  return { ...patch, conditions: (after.conditions ?? []).filter(({ type }) => own.has(type)) };
}

/** Stays the same until the machine reboots. */
function bootIdOf(kubelet: Kubelet): string {
  const { env } = kubelet;
  const path = '/var/lib/kubelet/boot-id';
  const [id, uptime] = (env.disk.read(path) ?? '').split(' ');
  if (id !== undefined && id !== '' && Number(uptime) < env.uptime()) return id;
  const fresh = uuidText(env.random.hex(32));
  env.disk.write(path, `${fresh} ${env.uptime()}`);
  env.disk.fsync(() => {});
  return fresh;
}
