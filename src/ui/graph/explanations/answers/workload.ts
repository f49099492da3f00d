import { conditionOf, type Condition } from '../../../../api/conditions.ts';
import type { History } from '../../../stores/history.ts';
import { objectOf, partsOfKey } from '../../../stores/parse.ts';
import type { StoredObject, World } from '../../../stores/world.ts';
import { membersOf } from '../../selectors/members.ts';
import type { Answer } from './answer.ts';
import { missing } from './duties.ts';
import { answerOfPod } from './pod.ts';

interface Counted {
  readonly metadata?: { readonly generation?: unknown };
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly observedGeneration?: unknown;
    readonly readyReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly numberReady?: number;
    readonly conditions?: readonly Condition[];
  };
}

/** Why a Deployment, ReplicaSet, StatefulSet, DaemonSet or ReplicationController has the pods that it has. */
export function answerOfWorkload(world: World, history: History, stored: StoredObject, epoch: number): Answer {
  const { metadata, spec, status } = objectOf(stored) as Counted;
  const late = missing(world, '', 'reconcile');
  if (metadata?.generation !== status?.observedGeneration)
    return { bad: late.length > 0, says: 'Its controller has not yet acted on the last change.', missing: late };
  const perNode = partsOfKey(stored.key).resource === 'daemonsets';
  const wanted = (perNode ? status?.desiredNumberScheduled : spec?.replicas) ?? 0;
  const ready = (perNode ? status?.numberReady : status?.readyReplicas) ?? 0;
  if (ready >= wanted)
    return {
      bad: false,
      says: perNode
        ? `Its pods are Ready on all ${wanted} nodes that fit.`
        : wanted > 1
          ? `All ${wanted} pods that it asks for are Ready.`
          : wanted === 1
            ? 'Its pod is Ready.'
            : 'It asks for no pods.',
    };
  const refused = conditionOf(status?.conditions, 'ReplicaFailure') ?? conditionOf(status?.conditions, 'Progressing');
  const details = reasonsOfPods(world, history, stored.key, epoch);
  if (details.length === 0 && refused?.status !== 'True' && refused?.message !== undefined)
    details.push(refused.message);
  return { bad: true, says: `${ready} of ${wanted} pods are Ready.`, details, missing: late };
}

const MOST_REASONS = 3;

/** The bad states of the pods that belong to an object. */
export function reasonsOfPods(world: World, history: History, key: string, epoch: number): string[] {
  const reasons = membersOf(world, key).flatMap((pod) => {
    const stored = world.pods.get(pod.key);
    if (stored === undefined) return [];
    const { bad, says } = answerOfPod(world, history, stored, epoch);
    return bad ? [`${pod.name}: ${says}`] : [];
  });
  return [...new Set(reasons)].slice(0, MOST_REASONS);
}
