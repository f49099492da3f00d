import { isRestarting } from '../../observe/diagnosis/pod.ts';
import { preemptionsOf } from '../../observe/diagnosis/preemption.ts';
import { conditionOf, type Condition } from '../../api/conditions.ts';
import type { History } from '../../observe/model/history.ts';
import { objectOf, partsOfKey, readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { membersOf } from '../../observe/selectors/members.ts';
import { counted, podsText } from '../../observe/selectors/words.ts';
import type { Answer } from './answer.ts';
import { missingWork } from './duties.ts';
import { whyUnresponsive } from './endpoint.ts';
import { answerOfQueue } from './load.ts';
import { answerOfPod } from './pod.ts';

interface Workload {
  readonly metadata?: { readonly generation?: unknown };
  readonly spec?: { readonly replicas?: number; readonly paused?: boolean };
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
  const answer = answerOfPods(world, history, stored, epoch);
  const own = new Set(membersOf(world, stored.key).map(({ uid }) => uid));
  const victims = preemptionsOf({ world, history }).flatMap(({ preemptor, victim }) =>
    own.has(preemptor.metadata?.uid ?? '') ? [victim] : [],
  );
  if (victims.length === 0 || answer.bad) return answer;
  return { ...answer, says: `The scheduler preempted ${podsText(victims)} to make room for it. ${answer.says}` };
}

function answerOfPods(world: World, history: History, stored: StoredObject, epoch: number): Answer {
  const { metadata, spec, status } = objectOf(stored) as Workload;
  const late = missingWork(world, '', 'reconcile');
  if (metadata?.generation !== status?.observedGeneration)
    return { bad: late.length > 0, says: 'Its controller has not yet acted on the last change.', missing: late };
  const perNode = partsOfKey(stored.key).resource === 'daemonsets';
  const desired = (perNode ? status?.desiredNumberScheduled : spec?.replicas) ?? 0;
  const ready = (perNode ? status?.numberReady : status?.readyReplicas) ?? 0;
  const hiddenProblem =
    rolloutOf(world, history, stored, desired, epoch) ??
    (ready >= desired ? deadPodsOf(world, stored.key, ready) : undefined);
  if (hiddenProblem !== undefined) return { ...hiddenProblem, missing: late };
  const restarts =
    ready >= desired && membersOf(world, stored.key).some((pod) => isRestarting(world, pod.key, epoch + world.now));
  if (restarts)
    return {
      bad: true,
      says: 'Its Pods are Ready now, but they keep restarting.',
      details: reasonsOfPods(world, history, stored.key, epoch),
    };
  if (ready >= desired)
    return (
      answerOfQueue({ world, history }, membersOf(world, stored.key)) ?? {
        bad: false,
        says: allReadyText(desired, perNode),
      }
    );
  const refused = conditionOf(status?.conditions, 'ReplicaFailure') ?? conditionOf(status?.conditions, 'Progressing');
  const details = reasonsOfPods(world, history, stored.key, epoch);
  if (refused?.type === 'ReplicaFailure' || (details.length === 0 && refused?.status !== 'True'))
    details.push(...(refused?.message === undefined ? [] : [refused.message]));
  return {
    bad: true,
    says: `${ready} of ${desired} Pods are Ready.`,
    details,
    image: unknownImage(world, history, stored.key, epoch),
    missing: late,
  };
}

function allReadyText(desired: number, perNode: boolean): string {
  if (perNode && desired === 0) return 'No node is eligible for it, so it has no Pods.';
  if (perNode) return `Its Pods are Ready on all ${desired} eligible nodes.`;
  if (desired > 1) return `All ${desired} desired Pods are Ready.`;
  return desired === 1 ? 'Its Pod is Ready.' : 'It is scaled to 0 replicas.';
}

/** Old pods can keep a workload's numbers fine while its new pods fail. */
function rolloutOf(
  world: World,
  history: History,
  stored: StoredObject,
  desired: number,
  epoch: number,
): Answer | undefined {
  if (partsOfKey(stored.key).resource === 'replicasets') return undefined;
  const pods = membersOf(world, stored.key).filter(({ shape }) => shape !== 'done');
  const old = pods.filter((pod) => pod.old).length;
  if (old === 0) return undefined;
  const { spec, status } = objectOf(stored) as Workload;
  const ready = pods.filter((pod) => !pod.old && pod.shape === 'running').length;
  const numbers = `${ready} of ${desired} new Pods ${ready === 1 ? 'is' : 'are'} Ready, and ${counted(old, 'old Pod')} ${old === 1 ? 'remains' : 'remain'}`;
  if (spec?.paused === true) return { bad: false, says: `Its rollout is paused: ${numbers}.` };
  const refusal = conditionOf(status?.conditions, 'ReplicaFailure')?.message;
  const details = [...reasonsOfPods(world, history, stored.key, epoch), ...(refusal === undefined ? [] : [refusal])];
  return {
    bad: details.length > 0,
    says: `Its rollout is not finished: ${numbers}.`,
    details,
    image: unknownImage(world, history, stored.key, epoch),
  };
}

/** The API's replica counts are stale while a node is unreachable. */
function deadPodsOf(world: World, key: string, ready: number): Answer | undefined {
  const deadPods = membersOf(world, key).flatMap((pod) => {
    const stored = world.pods.get(pod.key);
    const isReady =
      stored !== undefined && conditionOf(readAs('pods', stored).status?.conditions, 'Ready')?.status === 'True';
    const reason =
      isReady && objectOf(stored).metadata?.deletionTimestamp === undefined
        ? whyUnresponsive(world, pod.uid, pod.node)
        : undefined;
    return reason === undefined ? [] : [`${pod.name}: ${reason}.`];
  });
  if (deadPods.length === 0) return undefined;
  const says = `The API still counts ${counted(ready, 'Ready Pod')}, but ${deadPods.length} of them can't respond.`;
  return { bad: true, says, details: deadPods.slice(0, MAX_REASONS) };
}

function unknownImage(world: World, history: History, key: string, epoch: number): string | undefined {
  const stored = world.pods.get(membersOf(world, key).find(({ shape }) => shape === 'pull')?.key ?? '');
  return stored && answerOfPod(world, history, stored, epoch).image;
}

const MAX_REASONS = 3;

/** The bad states of the pods that belong to an object. */
export function reasonsOfPods(world: World, history: History, key: string, epoch: number): string[] {
  const reasons = membersOf(world, key).flatMap((pod) => {
    const stored = world.pods.get(pod.key);
    if (stored === undefined) return [];
    const { bad, says, image, details: [detail] = [] } = answerOfPod(world, history, stored, epoch);
    return bad ? [`${pod.name}: ${says}${detail && !image ? ` (${detail})` : ''}`] : [];
  });
  return [...new Set(reasons)].slice(0, MAX_REASONS);
}
