import { conditionOf } from '../../api/conditions.ts';
import type { HorizontalPodAutoscaler, Pod } from '../../api/types.gen.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { MINUTE } from '../../sim/env.ts';
import { list, nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted } from '../../observe/selectors/words.ts';
import { object, Rank, sentences, type Headline, type Moment, type HeadlineRule } from './headline.ts';

/** Autoscalers between their changes. `news` tells of a change. */
export const autoscalers: HeadlineRule = ({ world, history }) =>
  storedUnder(world, PREFIX.horizontalpodautoscalers).map((stored): Headline => {
    const autoscaler = readAs('horizontalpodautoscalers', stored);
    const { spec, status } = autoscaler;
    const name = spec?.scaleTargetRef.name ?? '';
    const base = { rank: Rank.routine, bad: false, subject: object(stored.key) };
    const active = conditionOf(status?.conditions, 'ScalingActive');
    const use = usageText(autoscaler);
    const able = conditionOf(status?.conditions, 'AbleToScale');
    if (able?.reason === 'FailedGetScale') {
      const says = `Autoscaler ${nameIn(stored.key)} can't read its target, ${spec?.scaleTargetRef.kind ?? ''} ${name}.`;
      return { ...base, topic: 'no-target', rank: Rank.lasting, bad: true, says };
    }
    if (active?.reason === 'ScalingDisabled')
      return { ...base, topic: 'no-replicas', says: `The autoscaler is inactive while ${name} has 0 replicas.` };
    if (active?.status !== 'True') {
      const lacksRequest = active?.message?.includes('missing request') === true;
      const says = `The autoscaler for ${name} has no metrics${lacksRequest ? '' : ' yet'}.`;
      return lacksRequest
        ? {
            ...base,
            topic: 'no-request',
            rank: Rank.lasting,
            bad: true,
            says,
            more: 'A utilization target only works if the Pods have resource requests.',
          }
        : { ...base, topic: 'no-metrics', says, waits: true };
    }
    const pods = counted(status?.desiredReplicas ?? 0, 'replica');
    if (able?.reason === 'ScaleDownStabilized') {
      const seconds = spec?.behavior?.scaleDown?.stabilizationWindowSeconds ?? 300;
      const more = sentences(use, `It will scale down once usage has stayed low for ${seconds} s.`);
      return {
        ...base,
        topic: 'stabilized',
        says: `The autoscaler is still holding ${name} at ${pods}.`,
        more,
        waits: true,
      };
    }
    const limit = conditionOf(status?.conditions, 'ScalingLimited')?.reason;
    const { guessed = 0 } = history.autoscalings.get(autoscaler.metadata?.uid ?? '')?.at(-1)?.metric?.arithmetic ?? {};
    const end = limit === 'TooManyReplicas' ? ', its maximum' : limit === 'TooFewReplicas' ? ', its minimum' : '';
    return {
      ...base,
      topic: 'autoscaler',
      says: `The autoscaler is holding ${name} at ${pods}${end}.`,
      more: sentences(use, guessed > 0 ? 'It is waiting for metrics from the new Pods.' : undefined),
      waits: true,
    };
  });

/** Undefined: no autoscaler has enlarged this pod's workload in the last minute. */
export function scaleUpText({ world, history, now }: Moment, pod: Partial<Pod>): string | undefined {
  const autoscaler = list(world, 'horizontalpodautoscalers', pod.metadata?.namespace).find(
    ({ spec }) => spec?.scaleTargetRef.name === applicationOf(pod),
  );
  const change = history.autoscalings
    .get(autoscaler?.metadata?.uid ?? '')
    ?.findLast(({ at, current, replicas }) => at <= now && replicas !== current);
  if (change === undefined || change.replicas < change.current || now - change.at > MINUTE) return undefined;
  return `The autoscaler added ${counted(change.replicas - change.current, 'replica')}.`;
}

/** The first metric of a resource against its target. */
export function usageText({ spec, status }: Partial<HorizontalPodAutoscaler>): string | undefined {
  const { name, current } = status?.currentMetrics?.find(({ resource }) => resource !== undefined)?.resource ?? {};
  const target = spec?.metrics?.find(({ resource }) => resource !== undefined && resource.name === name)?.resource
    ?.target;
  if (target === undefined || current === undefined) return undefined;
  const what = name === 'cpu' ? 'CPU' : name;
  return target.averageUtilization === undefined
    ? `Average ${what} usage is ${current.averageValue ?? 0} per Pod, and the target is ${target.averageValue ?? 0}.`
    : `The Pods are using ${current.averageUtilization ?? 0}% of their ${what} request, and the target is ${target.averageUtilization}%.`;
}
