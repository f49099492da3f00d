// Removes the nodes of deleted machines and marks those that are switched off. Models cloud-provider/controllers/nodelifecycle.
import type { Instance } from '../../api/protocols/cloud.ts';
import { isConditionTrue } from '../../api/conditions.ts';
import { isSameTaint, TAINT_SHUTDOWN } from '../../api/taints.ts';
import type { Node, Taint } from '../../api/types.gen.ts';
import { CloudError, isCloudFailure, type CloudClient } from '../../client/cloud-client.ts';
import type { ControllerProgram, Write } from '../../client/controller/controller.ts';
import { event } from '../../client/controller/pod-control.ts';
import { isGone } from '../../client/controller/refusals.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { Nodes } from '../../client/resources.ts';
import { SECOND } from '../../sim/env.ts';

/** --node-monitor-period. */
const PERIOD = 5 * SECOND;
const SHUTDOWN: Taint = { key: TAINT_SHUTDOWN, effect: 'NoSchedule' };

export function cloudNodeLifecycleController(cloud: CloudClient): ControllerProgram {
  return controller({
    name: 'cloud-node-lifecycle-controller',
    reads: [Nodes],
    reconcile: ({ cache }) => ({
      writes: cache.list(Nodes).flatMap((node): readonly Write[] => {
        if (!isConditionTrue(node.status?.conditions, 'Ready'))
          return [{ do: 'call', call: () => checkMachine(cloud, node) }];
        return isShutDown(node) ? [withTaints(node, (taint) => !isSameTaint(taint, SHUTDOWN))] : [];
      }),
      again: PERIOD,
    }),
  });
}

/** While the cloud does not answer, the state of its machines is unknown, so their nodes stay as they are. */
async function checkMachine(cloud: CloudClient, node: Node): Promise<readonly Write[]> {
  const { name } = node.metadata;
  try {
    const { state } = await cloud.get<Instance>(`instances/${name}`);
    return state === 'stopped' && !isShutDown(node) ? [withTaints(node, () => true, SHUTDOWN)] : [];
  } catch (error) {
    if (!isCloudFailure(error)) throw error;
    if (!(error instanceof CloudError) || error.status !== 404) return [];
    return [
      event(node, 'Normal', 'DeletingNode', `Deleting node ${name} because it does not exist in the cloud provider`),
      { do: 'delete', resource: Nodes, name, accepts: isGone },
    ];
  }
}

function isShutDown({ spec }: Node): boolean {
  return spec.taints?.some((taint) => isSameTaint(taint, SHUTDOWN)) === true;
}

function withTaints(node: Node, keep: (taint: Taint) => boolean, ...more: readonly Taint[]): Write {
  const taints = [...(node.spec.taints ?? []).filter(keep), ...more];
  const object: Node = { ...node, spec: { ...node.spec, taints } };
  return { do: 'update', resource: Nodes, object };
}
