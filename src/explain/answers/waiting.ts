import { counted } from '../../observe/selectors/words.ts';
import { formatTaint, TAINT_CONTROL_PLANE, untoleratedTaint } from '../../api/taints.ts';
import type { Node, Pod, Taint } from '../../api/types.gen.ts';
import type { SchedulerVerdict } from '../../sim/trace.ts';
import type { History } from '../../observe/model/history.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { podsInApiOn } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import { otherScheduler } from '../../observe/selectors/other-scheduler.ts';
import type { Answer } from './answer.ts';
import { missing } from './duties.ts';
import { claimsOf } from './users.ts';

/** Why a pod has no machine yet. `misfits`: the scheduler's reasons, each with its number of nodes. */
export function answerOfWaitingPod(
  world: World,
  history: History,
  pod: Partial<Pod>,
): Answer & { readonly misfits?: readonly Misfit[] } {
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
  const misfits = misfitsOf(world, pod, last.verdicts);
  const says = misfits.length === 0 ? (last.message ?? 'No node fits.') : `No node fits. ${misfitsText(misfits)}.`;
  return { bad: true, says, missing: late, misfits };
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

interface Misfit {
  readonly text: string;
  readonly count: number;
  /** It is the taint of control planes, which is seldom the problem. */
  readonly isUsual: boolean;
}

/** `2 nodes: insufficient cpu` */
export const misfitsText = (misfits: readonly Misfit[]): string =>
  misfits.map(({ text, count }) => `${counted(count, 'node')}: ${text}`).join(', ');

/** The most frequent comes first, and the usual one last. */
function misfitsOf(world: World, pod: Partial<Pod>, verdicts: readonly SchedulerVerdict[]): Misfit[] {
  const misfits = new Map<string, Misfit>();
  for (const { node, rejectedBy } of verdicts) {
    if (rejectedBy === undefined) continue;
    const taint =
      rejectedBy.plugin === 'TaintToleration'
        ? barringTaint(readAs('nodes', world.objects.get(PREFIX.nodes + node)), pod)
        : undefined;
    const text = taint === undefined ? reasonOf(rejectedBy.reason) : `untolerated taint ${formatTaint(taint)}`;
    misfits.set(text, {
      text,
      count: (misfits.get(text)?.count ?? 0) + 1,
      isUsual: taint?.key === TAINT_CONTROL_PLANE,
    });
  }
  return [...misfits.values()].sort((a, b) => Number(a.isUsual) - Number(b.isUsual) || b.count - a.count);
}

export function barringTaint(node: Partial<Node>, pod: Partial<Pod>): Taint | undefined {
  return untoleratedTaint(node.spec?.taints, pod.spec?.tolerations, ({ effect }) => effect !== 'PreferNoSchedule');
}

function reasonOf(reason: string): string {
  return reason
    .replace(/^node\(s\) (were )?/, '')
    .replace(/^unschedulable$/, 'unschedulable (cordoned)')
    .replace(/^Insufficient/, 'insufficient');
}
