import type { Node, NodeStatus } from '../../api/types.gen.ts';
import { Nodes } from '../../client/resources.ts';
import type { LightSettings } from '../../contracts/light-node.ts';
import { uuidText } from '../../lib/uuid.ts';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '../../sim/env.ts';
import type { NodeAgent } from '../kubelet/context.ts';
import { registerDriver } from '../kubelet/csi-node.ts';
import type { Pressure } from '../kubelet/eviction/thresholds.ts';
import { apiReason, isApiFailure } from '../kubelet/format.ts';
import { initialNode, nodeStatus, type NodeFacts } from '../kubelet/node-status.ts';
import { nodePatch, statusChanged } from '../kubelet/node-sync.ts';

const UPDATE_FREQUENCY: Micros = 10 * SECOND;
const REPORT_FREQUENCY: Micros = 5 * MINUTE;
const FIRST_RETRY: Micros = 100 * MILLISECOND;
const LAST_RETRY: Micros = 7 * SECOND;

/** `kubectl get nodes -o wide` and `describe` show these. */
const LIGHT_INFO = { osImage: 'Light node (nothing runs in its Pods)', containerRuntimeVersion: 'light://none' };

/**
 * Registers the Node and keeps its status current, at a full kubelet's intervals. `volumesInUse` returns undefined while the Pods' volumes
 * are still unknown.
 */
export async function keepNode(
  agent: NodeAgent,
  settings: LightSettings,
  boot: number,
  volumesInUse: () => readonly string[] | undefined,
): Promise<void> {
  const { env, config, heartbeat } = agent;
  const machineId = env.choices.random(`machine ID ${env.host}`).hex(32);
  const bootId = uuidText(env.choices.random(`boot ID ${env.host} ${boot}`).hex(32));
  const pressures = (settings.pressures ?? []) as readonly Pressure[];
  const facts = (old?: NodeStatus): NodeFacts => {
    const volumes = volumesInUse() ?? old?.volumesInUse ?? [];
    const constant = { config, machineId, bootId, images: [], problems: [], pressures };
    return { ...constant, volumesInUse: volumes.length === 0 ? undefined : volumes, now: env.now() };
  };
  let reportedAt = (await register(agent, () => newNode(facts(), settings))) ? env.uptime() : -Infinity;
  env.spawn(() => registerDriver(agent));
  for (;;) {
    try {
      const { status: old } = await heartbeat.get(Nodes, config.nodeName);
      const status = lightStatus(facts(old), old);
      if (statusChanged(old, status) || env.uptime() - reportedAt >= REPORT_FREQUENCY) {
        const patch = { status: nodePatch(old, status) };
        const type = 'application/strategic-merge-patch+json';
        await heartbeat.patch(Nodes, config.nodeName, undefined, type, patch, { subresource: 'status' });
        reportedAt = env.uptime();
      }
    } catch (error) {
      if (!isApiFailure(error)) throw error;
    }
    await env.sleep(UPDATE_FREQUENCY);
  }
}

/** Returns false if the Node already exists. */
async function register({ env, heartbeat }: NodeAgent, node: () => Node): Promise<boolean> {
  for (let pause = FIRST_RETRY; ; pause = Math.min(2 * pause, LAST_RETRY)) {
    try {
      await heartbeat.create(Nodes, node());
      return true;
    } catch (error) {
      if (apiReason(error) === 'AlreadyExists') return false;
      if (!isApiFailure(error)) throw error;
    }
    await env.sleep(pause);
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
