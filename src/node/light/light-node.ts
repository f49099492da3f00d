import type { Node, NodeStatus } from '../../api/types.gen.ts';
import { logError } from '../../client/klog.ts';
import { Nodes } from '../../client/resources.ts';
import { LIGHT_INFO, type LightSettings } from '../../contracts/light-node.ts';
import { uuidText } from '../../lib/uuid.ts';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { registerDriver } from '../kubelet/csi-node.ts';
import { apiReason, isApiFailure } from '../kubelet/format.ts';
import { initialNode, nodeStatus, type NodeFacts } from '../kubelet/node-status.ts';
import { nodePatch, statusChanged } from '../kubelet/node-sync.ts';

const UPDATE_FREQUENCY: Micros = 10 * SECOND;
const REPORT_FREQUENCY: Micros = 5 * MINUTE;
const FIRST_RETRY: Micros = 100 * MILLISECOND;
const LAST_RETRY: Micros = 7 * SECOND;

/** Registers the Node and keeps its status current, at a full kubelet's intervals. */
export class LightNode {
  readonly #agent: NodeAgent;
  readonly #settings: LightSettings;
  readonly #ids: Pick<NodeFacts, 'machineId' | 'bootId'>;
  readonly #volumesInUse: () => readonly string[] | undefined;
  #problems: readonly string[] = [];
  #reportedAt: Micros = -Infinity;

  /** `volumesInUse` returns undefined while the Pods' volumes are still unknown. */
  constructor(
    agent: NodeAgent,
    settings: LightSettings,
    boot: number,
    volumesInUse: () => readonly string[] | undefined,
  ) {
    const idOf = (subject: string): string => agent.env.choices.random(`${subject} of ${agent.env.host}`).hex(32);
    this.#agent = agent;
    this.#settings = settings;
    this.#ids = { machineId: idOf('machine ID'), bootId: uuidText(idOf(`boot ID ${boot}`)) };
    this.#volumesInUse = volumesInUse;
  }

  async keep(): Promise<void> {
    const { env } = this.#agent;
    for (let pause = FIRST_RETRY; !(await this.#register()); pause = Math.min(2 * pause, LAST_RETRY))
      await env.sleep(pause);
    env.spawn(() => registerDriver(this.#agent));
    for (;;) {
      await this.#update();
      await env.sleep(UPDATE_FREQUENCY);
    }
  }

  async shutDown(): Promise<void> {
    this.#problems = ['node is shutting down'];
    await this.#update();
  }

  async #register(): Promise<boolean> {
    const { env, heartbeat } = this.#agent;
    try {
      await heartbeat.create(Nodes, newNode(this.#facts(), this.#settings));
      this.#reportedAt = env.uptime();
      return true;
    } catch (error) {
      if (!isApiFailure(error)) throw error;
      return apiReason(error) === 'AlreadyExists';
    }
  }

  async #update(): Promise<void> {
    const { env, config, heartbeat } = this.#agent;
    try {
      const { status: old } = await heartbeat.get(Nodes, config.nodeName);
      const status = lightStatus(this.#facts(old), old);
      if (!statusChanged(old, status) && env.uptime() - this.#reportedAt < REPORT_FREQUENCY) return;
      const patch = { status: nodePatch(old, status) };
      const type = 'application/strategic-merge-patch+json';
      await heartbeat.patch(Nodes, config.nodeName, undefined, type, patch, { subresource: 'status' });
      this.#reportedAt = env.uptime();
    } catch (error) {
      if (!isApiFailure(error)) throw error;
      logError(env, 'kubelet_node_status.go:474', 'Error updating node status, will retry', error);
    }
  }

  #facts(old?: NodeStatus): NodeFacts {
    const { env, config } = this.#agent;
    const volumes = this.#volumesInUse() ?? old?.volumesInUse ?? [];
    return {
      ...this.#ids,
      config,
      images: [],
      problems: this.#problems,
      pressures: [],
      volumesInUse: volumes.length === 0 ? undefined : volumes,
      now: env.now(),
    };
  }
}

function newNode(facts: NodeFacts, { labels, taints, allocatable }: LightSettings): Node {
  const node = initialNode(facts);
  return {
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata.labels, ...labels } },
    spec: taints === undefined ? node.spec : { taints },
    status: lightStatus(facts, allocatable && { capacity: allocatable, allocatable }),
  };
}

/** There is no hardware to measure, so a Node keeps the size that it has. */
function lightStatus(facts: NodeFacts, old: NodeStatus | undefined): NodeStatus {
  const { images: _, ...status } = nodeStatus(facts, old);
  return {
    ...status,
    ...(old?.allocatable && { capacity: old.capacity ?? old.allocatable, allocatable: old.allocatable }),
    ...(status.nodeInfo && { nodeInfo: { ...status.nodeInfo, ...LIGHT_INFO } }),
  };
}
