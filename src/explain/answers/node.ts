import { conditionOf } from '../../api/conditions.ts';
import { formatTaint } from '../../api/taints.ts';
import { PREFIX, readAs } from '../../observe/model/parse.ts';
import type { World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { sentence } from '../../observe/selectors/words.ts';
import { sinceText } from '../../observe/selectors/time-text.ts';
import { leaderBlocker, writeBlocker } from './blockers.ts';
import { missing } from './duties.ts';

/** Why a node is Ready or not: the facts that keep its kubelet from reporting, and the view of the API. */
export function answerOfNode(world: World, name: string): Answer | undefined {
  const stored = world.objects.get(`${PREFIX.nodes}${name}`);
  if (stored === undefined) return undefined;
  const { status, spec } = readAs('nodes', stored);
  const ready = conditionOf(status?.conditions, 'Ready');
  const late = missing(world, name, 'node lease');
  const taints = (spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute').map(formatTaint);
  const details = [
    ...(spec?.unschedulable === true ? ['It gets no new pods, because it is cordoned.'] : []),
    ...(taints.length === 0 ? [] : [`Pods that do not tolerate ${taints.join(', ')} are evicted.`]),
  ];
  if (ready?.status === 'True') {
    const blocker = writeBlocker(world, name, 'kubelet');
    if (late.length === 0 && blocker === undefined)
      return { bad: false, says: 'It is Ready: its kubelet renews its lease every 10 s.', details };
    const frozen = leaderBlocker(world, 'kube-controller-manager');
    const says =
      frozen === undefined
        ? 'The API still calls it Ready. This changes when its lease has not been renewed for 50 s.'
        : `The API still calls it Ready, and no controller can change that now: ${frozen.text}.`;
    if (late.length > 0 || blocker === undefined) return { bad: true, says, missing: late };
    // The next renewal is not due yet.
    return { bad: true, says, details: [`${sentence(blocker.text)}${sinceText(blocker.since)}.`] };
  }
  if (late.length > 0)
    return { bad: true, says: 'It is NotReady because its kubelet does not renew its lease.', details, missing: late };
  return { bad: true, says: `It is NotReady: ${ready?.message ?? 'its kubelet has not reported yet'}`, details };
}
