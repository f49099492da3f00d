// The words for one workload's or one drain's outcome.
import type { BlockingBudget, DrainOutcome, Misfit, Reason, WorkloadOutcome } from '../../observe/aftermath/types.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { amountText } from '../charts/kinds.ts';

/** Follows the workload's name: `2 of 6 Pods Pending`. It is empty if there is nothing to add. */
export function figuresText({ verdict, desired, ready, pending, downFor }: WorkloadOutcome): string {
  const wasDown = downFor > 0 && verdict !== 'down' && `no Ready Pod for ${duration(Math.max(downFor, 1_000_000))}`;
  const figures = [
    verdict === 'no-room' && `${pending} of ${counted(desired, 'Pod')} Pending`,
    (verdict === 'short' || (verdict === 'kept' && ready < desired)) && `${ready} of ${counted(desired, 'Pod')} Ready`,
    wasDown,
  ];
  return figures.filter(Boolean).join(', ');
}

export function reasonsText(workload: WorkloadOutcome): string {
  return workload.reasons.map((reason) => reasonText(reason, workload)).join(' ');
}

function reasonText(reason: Reason, { kind, readyBefore }: WorkloadOutcome): string {
  switch (reason.kind) {
    case 'volume-pinned':
      return `Its volume is ${reason.isZonal ? 'in' : 'on'} ${reason.place}.`;
    case 'volume-attached':
      return `Its volume is still attached to ${reason.node}.`;
    case 'not-replaced':
      return `The ${kind} won't replace ${reason.pod} while its node is unreachable.`;
    case 'tolerates':
      return 'It tolerates unreachable nodes, so it is never evicted.';
    case 'evictions-paused':
      return 'So many nodes are unreachable that Kubernetes has stopped evicting.';
    case 'control-plane-down':
      return "The control plane is down, so it can't replace Pods.";
    case 'no-room':
      return noRoomText(reason.misfits, reason.nodesLeft);
    case 'preempted':
      return 'It was preempted for a Pod with a higher priority.';
    case 'no-controller':
      return 'It has no controller, so nothing recreates it, even after a heal.';
    case 'job-failed':
      return "The Job has failed, and won't be retried even after a heal.";
    case 'not-ready':
      return `${reason.pod} isn't becoming Ready.`;
    case 'not-created':
      return "Its controller hasn't created a replacement.";
    case 'all-replicas-hit': {
      const replicas = ['Its only replica', 'Both replicas'][readyBefore - 1] ?? `All ${readyBefore} replicas`;
      return `${replicas} ran ${reason.isZonal ? 'in' : 'on'} ${reason.place ?? 'the affected nodes'}.`;
    }
    case 'some-replicas-hit':
      return `It lost ${reason.count} of ${counted(readyBefore, 'Pod')} for a while.`;
    case 'already-short':
      return 'It was short of replicas before, too.';
    case 'operator':
      return "An operator or another controller that isn't simulated manages its Pods.";
    case 'other-scheduler':
      return "It uses another scheduler, which isn't simulated.";
    case 'already-down':
      return 'It had no Ready Pod before the fault.';
    case 'scaled-to-zero':
      return 'It is scaled to zero.';
    case 'lost-with-nodes':
      return 'This DaemonSet only serves the lost nodes.';
    case 'no-budgets':
      return 'Its PodDisruptionBudgets are unknown.';
    case 'forgotten':
      return 'The page no longer remembers all Pods since the fault.';
  }
}

/** Completes "The nodes…". */
const OBJECTIONS = new Map([
  ['NodeUnschedulable', 'are cordoned'],
  ['TaintToleration', "have a taint that it doesn't tolerate"],
  ['NodeAffinity', "don't match its node selector or affinity"],
  ['NodePorts', 'already use its host port'],
  ['NodeResourcesFit', 'have reached their Pod limit'],
  ['NodeVolumeLimits', "can't attach more volumes"],
  ['VolumeRestrictions', "can't share its volume"],
  ['VolumeBinding', "can't use its volume"],
  ['VolumeZone', "aren't in its volume's zone"],
  ['PodTopologySpread', 'would violate its topology spread constraints'],
  ['InterPodAffinity', 'would violate Pod affinity or anti-affinity rules'],
]);

/** These plugins choose the nodes that a Pod may use at all, so they only explain anything if they leave none. */
const SELECTING = ['NodeUnschedulable', 'TaintToleration', 'NodeAffinity'];

function noRoomText(misfits: readonly Misfit[], nodesLeft: number): string {
  if (nodesLeft === 0) return 'No node is left.';
  if (misfits.length === 0) return 'The scheduler finds no node for it.';
  const eligible = misfits.filter(({ plugin }) => !SELECTING.includes(plugin));
  const told = eligible.length > 0 ? eligible : misfits;
  const nodes = told.length < misfits.length ? 'eligible node' : 'remaining node';
  const requests = told.flatMap(({ resource }) => (resource === undefined ? [] : requestText(resource)));
  if (requests.length === told.length) return `No ${nodes} has ${requests.join(' and ')} free.`;
  const objections = told.map(
    ({ plugin, resource }) =>
      (resource && `don't have ${requestText(resource)} free`) ?? OBJECTIONS.get(plugin) ?? `fail the ${plugin} filter`,
  );
  return `The ${nodes}s ${objections.join(', or ')}.`;
}

function requestText({ name, request }: NonNullable<Misfit['resource']>): string {
  if (name === 'cpu') return request % 1000 === 0 ? counted(request / 1000, 'CPU') : `${request}m CPU`;
  if (name === 'memory' || name === 'ephemeral-storage') return `${amountText(request, 'bytes')} of ${name}`;
  return name.endsWith('/gpu') ? counted(request, 'GPU') : `${request} ${name}`;
}

export function drainText({ node, state, left, budgets, barePods }: DrainOutcome): string {
  switch (state) {
    case 'drained':
      return `${node} is drained.`;
    case 'draining':
      return `${node} is being drained.`;
    case 'blocked': {
      const names = listed(budgets.map(({ namespace, name }) => `${namespace}/${name}`));
      return `${budgets.length === 1 ? `PodDisruptionBudget ${names} blocks` : `PodDisruptionBudgets ${names} block`} the drain of ${node}.`;
    }
    case 'stopped':
      if (barePods.length > 0)
        return `kubectl won't drain ${node} without --force, because ${listed(barePods, 3)} ${barePods.length === 1 ? 'has' : 'have'} no controller.`;
      return `The drain of ${node} ended with ${counted(left, 'Pod')} still on the node.`;
    case 'not-judged':
      return `The drain of ${node} gets no verdict, because the snapshot doesn't include PodDisruptionBudgets.`;
  }
}

export function budgetText({ healthy, needed, overlaps }: BlockingBudget): string {
  if (overlaps) return 'Another PodDisruptionBudget selects the same Pod, so the API server never evicts it.';
  return `It requires ${counted(needed, 'Ready Pod')} and has ${healthy}, so it allows no eviction.`;
}
