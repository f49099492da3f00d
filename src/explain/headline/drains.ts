import { isConditionTrue } from '../../api/conditions.ts';
import { labelSelector, matchesLabels } from '../../api/selector.ts';
import { controllerOf } from '../../observe/notices/pods.ts';
import { SECOND } from '../../sim/env.ts';
import { PREFIX, readAs, nameIn } from '../../observe/store/stored.ts';
import { userPodsOn } from '../../observe/diagnosis/node-loss.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { podsText } from '../../observe/selectors/words.ts';
import { Rank, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { machineOf } from '../../observe/model/node-names.ts';

/** kubectl repeats a refused eviction every five seconds. */
const RETRY = 7 * SECOND;

/** Cordoned nodes, and drains. */
export const drains: HeadlineRule = (moment) =>
  storedUnder(moment.world, PREFIX.nodes)
    .filter((stored) => readAs('nodes', stored).spec?.unschedulable === true)
    .slice(0, 5)
    .map(({ key }) => ofCordoned(moment, nameIn(key)));

function ofCordoned({ world, history, now, fresh }: Moment, node: string): Headline {
  const base = { bad: false, subject: { kind: 'machine', host: machineOf(world, node) } } as const;
  const pods = userPodsOn(world, [node]).filter(
    (pod) => !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''),
  );
  const evictions = history.requests.items.filter(({ at, path }) => at > now - fresh && path.includes('/eviction'));
  const refused = pods.filter(({ metadata }) => {
    const last = evictions.findLast(({ path }) => path.includes(`/pods/${metadata?.name ?? ''}/`));
    return last?.code === 429 && last.at > now - RETRY;
  });
  if (refused.length > 0) {
    const more = `A PodDisruptionBudget protects ${podsText(refused)} until enough others are Ready.`;
    const { namespace = '', labels } = refused[0]?.metadata ?? {};
    const budget = storedUnder(world, PREFIX.poddisruptionbudgets).find((stored) => {
      const { metadata, spec } = readAs('poddisruptionbudgets', stored);
      return metadata?.namespace === namespace && matchesLabels(labelSelector(spec?.selector), labels);
    });
    return {
      ...base,
      ...(budget && { subject: { kind: 'object', key: budget.key } }),
      topic: 'drain-waits',
      rank: Rank.traffic,
      says: `The drain of ${node} is blocked.`,
      more,
      waits: true,
    };
  }
  if (pods.length === 0) {
    const says = `${node} is drained: its application Pods are gone, and no new ones will be scheduled there.`;
    return { ...base, topic: 'drained', rank: evictions.length > 0 ? Rank.progress : Rank.routine, says };
  }
  if (evictions.length > 0 || pods.some(({ status }) => isConditionTrue(status?.conditions, 'DisruptionTarget'))) {
    const more = `${podsText(pods)} ${pods.length === 1 ? 'is' : 'are'} still on the node.`;
    return { ...base, topic: 'draining', rank: Rank.progress, says: `${node} is being drained.`, more, waits: true };
  }
  const says = `${node} is cordoned, so no new Pods will be scheduled there.`;
  return { ...base, topic: 'cordoned', rank: Rank.routine, says, more: 'Existing Pods are not affected.' };
}
