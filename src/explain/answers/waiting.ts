import { formatTaint, untoleratedTaint } from '../../api/taints.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { SchedulerVerdict } from '../../sim/trace.ts';
import type { History } from '../../observe/model/history.ts';
import { PREFIX, readAs } from '../../observe/model/parse.ts';
import { podsInApiOn } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import { otherScheduler } from '../../observe/selectors/other-scheduler.ts';
import type { Answer } from './answer.ts';
import { missing } from './duties.ts';
import { claimsOf } from './users.ts';

/** Why a pod has no machine yet. */
export function answerOfWaitingPod(world: World, history: History, pod: Partial<Pod>): Answer {
  const gates = (pod.spec?.schedulingGates ?? []).map(({ name }) => name);
  if (gates.length > 0)
    return { bad: false, says: `It is gated: the scheduler ignores it until somebody removes ${gates.join(', ')}.` };
  const late = missing(world, '', 'schedule');
  const last = history.schedules.get(pod.metadata?.uid ?? '')?.at(-1);
  const other = otherScheduler(pod.spec);
  if (last === undefined && other !== undefined)
    return { bad: false, says: `It waits for the scheduler ${other}. The default scheduler ignores it.` };
  if (last === undefined || last.node !== undefined) {
    const claims = unboundClaims(world, pod);
    const says =
      claims.length === 0
        ? 'It waits for a node.'
        : `It waits for its volume: the claim ${claims.join(', ')} is not bound yet.`;
    return { bad: late.length > 0, says, missing: late };
  }
  const counted = countReasons(last.verdicts, (verdict) => reasonOf(world, pod, verdict));
  const says = counted.length === 0 ? (last.message ?? 'No node fits.') : `No node fits. ${counted.join(', ')}.`;
  return { bad: true, says, missing: late };
}

const MOST_NAMES = 3;

/** All pods without a machine, by their reasons. */
export function answerOfWaitingPods(world: World, history: History): Answer {
  const reasons = new Map<string, string[]>();
  let bad = false;
  for (const { key, name } of podsInApiOn(world, '')) {
    const stored = world.objects.get(key);
    if (stored === undefined) continue;
    const answer = answerOfWaitingPod(world, history, readAs('pods', stored));
    bad ||= answer.bad;
    reasons.set(answer.says, [...(reasons.get(answer.says) ?? []), name]);
  }
  if (reasons.size === 0) return { bad, says: 'Every pod has a machine.' };
  const details = [...reasons].map(([says, names]) => {
    const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
    return `${names.slice(0, MOST_NAMES).join(', ')}${more}: ${says}`;
  });
  return { bad, says: 'These pods have no machine yet.', details };
}

/** The scheduler binds a pod only after its volumes exist. */
function unboundClaims({ objects }: World, pod: Partial<Pod>): string[] {
  return claimsOf(pod).flatMap((claim) => {
    const stored = objects.get(`${PREFIX.persistentvolumeclaims}${pod.metadata?.namespace ?? ''}/${claim}`);
    const phase = stored === undefined ? undefined : readAs('persistentvolumeclaims', stored).status?.phase;
    return phase === 'Bound' ? [] : [claim];
  });
}

/** `2 nodes: insufficient cpu`, the most frequent first. The usual taint of control planes is last, because it is seldom the problem. */
function countReasons(verdicts: readonly SchedulerVerdict[], reason: (verdict: SchedulerVerdict) => string): string[] {
  const counts = new Map<string, number>();
  for (const verdict of verdicts)
    if (verdict.rejectedBy !== undefined) counts.set(reason(verdict), (counts.get(reason(verdict)) ?? 0) + 1);
  return [...counts]
    .sort(([one, a], [other, b]) => Number(isUsual(one)) - Number(isUsual(other)) || b - a)
    .map(([text, count]) => `${count} ${count === 1 ? 'node' : 'nodes'}: ${text}`);
}

const isUsual = (reason: string): boolean => reason.includes('node-role.kubernetes.io/control-plane');

function reasonOf(world: World, pod: Partial<Pod>, { node, rejectedBy }: SchedulerVerdict): string {
  const stored = world.objects.get(`${PREFIX.nodes}${node}`);
  const taints = stored === undefined ? [] : readAs('nodes', stored).spec?.taints;
  const taint =
    rejectedBy?.plugin === 'TaintToleration'
      ? untoleratedTaint(taints, pod.spec?.tolerations, ({ effect }) => effect !== 'PreferNoSchedule')
      : undefined;
  if (taint !== undefined) return `untolerated taint ${formatTaint(taint)}`;
  return (rejectedBy?.reason ?? '')
    .replace(/^node\(s\) (were )?/, '')
    .replace(/^unschedulable$/, 'unschedulable (cordoned)')
    .replace(/^Insufficient/, 'insufficient');
}
