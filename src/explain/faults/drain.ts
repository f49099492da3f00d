// Drain is dragged like a fault, but it is a kubectl command, so it needs a Node and has its own forecast.
import { isConditionTrue } from '../../api/conditions.ts';
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import { drainCommand } from '../../contracts/drain-command.ts';
import { machineOf, nodeKeyOf, nodeNameOf } from '../../observe/model/node-names.ts';
import { podsInApiOn } from '../../observe/model/pods.ts';
import type { Target } from '../../observe/model/target.ts';
import type { World } from '../../observe/model/world.ts';
import { controllerOf, hasEnded } from '../../observe/notices/pods.ts';
import { listed, podsText } from '../../observe/selectors/words.ts';
import { list, readAs } from '../../observe/store/stored.ts';
import type { Aim } from './aim.ts';
import { lacksRoom } from './room.ts';

export interface DrainAim {
  readonly command: string;
  readonly node: string;
}

export function aimDrain(world: World, target: Target): DrainAim | Aim {
  if (target.kind !== 'machine') return { reason: 'Drain needs a node.' };
  if (!world.objects.has(nodeKeyOf(world, target.host))) return { reason: `${target.host} is not a node.` };
  const node = nodeNameOf(world, target.host);
  return { command: drainCommand(node), node };
}

/** The command, and then what it will do. */
export function drainForecast(world: World, { command, node }: DrainAim): string[] {
  return [command, ...effectsOn(world, node)];
}

function effectsOn(world: World, node: string): string[] {
  const host = machineOf(world, node);
  const pods = podsInApiOn(world, host)
    .map(({ key }) => readAs('pods', world.pods.get(key)))
    .filter((pod) => !hasEnded(pod) && !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''));
  if (pods.length === 0) return ['The node is cordoned. It has no Pods to evict.'];
  const bare = pods.filter((pod) => controllerOf(pod) === undefined);
  if (bare.length > 0)
    return [`kubectl cordons the node but evicts nothing, because no controller would replace ${podsText(bare)}.`];

  const effects = [`kubectl cordons the node and evicts ${podsText(pods)}.`];
  const blocking = list(world, 'poddisruptionbudgets').flatMap(({ metadata, spec, status }) => {
    const selector = labelSelector(spec?.selector);
    const protects = pods.some(
      (pod) =>
        pod.metadata?.namespace === metadata?.namespace &&
        isConditionTrue(pod.status?.conditions, 'Ready') &&
        matchesLabels(selector, pod.metadata?.labels),
    );
    return protects && !status?.disruptionsAllowed ? (metadata?.name ?? '') : [];
  });
  if (blocking.length > 0)
    effects.push(`The drain will wait for PodDisruptionBudget ${listed(blocking)}, where no eviction is allowed now.`);
  if (world.machines.get(host)?.state !== 'on')
    effects.push("It can't finish until the machine is back, because only the kubelet can end those Pods.");
  const others = list(world, 'nodes').flatMap(({ metadata }) =>
    metadata?.name === node ? [] : (metadata?.name ?? ''),
  );
  if (lacksRoom(world, pods, others))
    effects.push('Some replacements will stay Pending, because no other node can take them.');
  return effects;
}
