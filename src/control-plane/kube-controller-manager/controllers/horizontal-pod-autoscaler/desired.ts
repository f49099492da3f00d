// Asks each metric for its number of replicas. Models computeReplicasForMetrics of pkg/controller/podautoscaler/horizontal.go.
import { quantityMilliValue } from '../../../../api/quantity.ts';
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus, MetricTarget } from '../../../../api/types.gen.ts';
import { adapterAnswer } from './adapter-metrics.ts';
import { milliText, type MetricProposal, type Failure, type Target } from './answer.ts';
import { MetricError, proposal, type Calculation } from './calculator.ts';
import { usagesOf } from './metrics.ts';

export interface Desired {
  readonly replicas: number;
  readonly metric: string;
  readonly arithmetic: Calculation['arithmetic'] | undefined;
  readonly statuses: readonly MetricStatus[];
  readonly failures: readonly Failure[];
}

export async function desiredReplicas(autoscaler: HorizontalPodAutoscaler, target: Target): Promise<Desired> {
  const { spec, metadata } = autoscaler;
  const statuses: MetricStatus[] = [];
  const failures: Failure[] = [];
  let best: MetricProposal | undefined;
  for (const metric of spec.metrics ?? []) {
    const answer = await answerOf(metric, metadata.namespace ?? '', target);
    if ('reason' in answer) {
      failures.push(answer);
      statuses.push({ type: '' });
      continue;
    }
    statuses.push(answer.status);
    if (best === undefined || answer.replicas > best.replicas) best = answer;
  }
  return {
    replicas: best?.replicas ?? 0,
    metric: best?.metric ?? '',
    arithmetic: best?.arithmetic,
    statuses,
    failures,
  };
}

async function answerOf(metric: MetricSpec, namespace: string, target: Target): Promise<MetricProposal | Failure> {
  const { resource, containerResource } = metric;
  const source = metric.type === 'ContainerResource' ? containerResource : resource;
  if (source === undefined || !metric.type.endsWith('Resource')) return adapterAnswer(metric, namespace, target);
  const { name } = source;
  const container = containerResource?.container ?? '';
  try {
    const { replicas, arithmetic, current } = await resourceReplicas(name, container, source.target, namespace, target);
    const shared = source.target.averageUtilization !== undefined;
    const what = container === '' ? `${name} resource` : `${name} container resource`;
    return {
      replicas,
      arithmetic,
      metric: shared ? `${what} utilization (percentage of request)` : `${name} resource`,
      status:
        container === ''
          ? { type: 'Resource', resource: { name, current } }
          : { type: 'ContainerResource', containerResource: { name, container, current } },
    };
  } catch (error) {
    if (!(error instanceof MetricError)) throw error;
    const message = `failed to get ${name} ${source.target.averageValue === undefined ? 'utilization' : 'usage'}: ${error.message}`;
    const which = container === '' ? `${name} resource` : `${container} container`;
    return {
      reason: `FailedGet${container === '' ? '' : 'Container'}ResourceMetric`,
      message,
      error: `failed to get ${which} metric value: ${message}`,
    };
  }
}

async function resourceReplicas(
  resource: string,
  container: string,
  { averageValue, averageUtilization }: MetricTarget,
  namespace: string,
  { client, pods, selector, current, now, settings }: Target,
): Promise<Calculation & { readonly current: { averageValue: string; averageUtilization?: number } }> {
  const usages = await usagesOf(client, namespace, selector, resource, container);
  const asShare = averageValue === undefined;
  const target = asShare ? (averageUtilization ?? 0) : quantityMilliValue(averageValue);
  const found = proposal({ pods, usages, resource, container, current, target, asShare, now }, settings);
  const format = resource === 'memory' ? 'binary' : 'decimal';
  const average = milliText(found.average, format);
  return {
    replicas: found.replicas,
    arithmetic: found.arithmetic,
    current: { averageValue: average, ...(found.share === undefined ? {} : { averageUtilization: found.share }) },
  };
}
