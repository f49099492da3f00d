// Replicas for metrics of pods, of other objects and from outside the cluster. Models computeStatusFor{Pods,Object,External}Metric.
import { quantityMilliValue } from '../../../../api/quantity.ts';
import type {
  LabelSelector,
  MetricIdentifier,
  MetricSpec,
  MetricTarget,
  MetricValueStatus,
} from '../../../../api/types.gen.ts';
import { sortedKeys } from '../../../../lib/order.ts';
import { externalValue, objectValue, podValues } from './adapter-client.ts';
import { dividedProposal, MetricError, proposal, sharedProposal, type Calculation } from './calculator.ts';
import { milliText, type MetricProposal, type Failure, type Target } from './answer.ts';

/** Another program, an adapter, knows these metrics. */
export async function adapterAnswer(
  metric: MetricSpec,
  namespace: string,
  target: Target,
): Promise<MetricProposal | Failure> {
  const { pods, object, external } = metric;
  if (pods !== undefined) return ofPods(pods, namespace, target);
  if (object !== undefined) return ofObject(object, namespace, target);
  if (external !== undefined) return ofExternal(external, namespace, target);
  const message = `unknown metric source type "${metric.type}"`;
  return { reason: 'InvalidMetricSourceType', message, error: message };
}

async function ofPods(
  source: NonNullable<MetricSpec['pods']>,
  namespace: string,
  target: Target,
): Promise<MetricProposal | Failure> {
  const { metric } = source;
  const { client, pods, selector, current, now, settings } = target;
  try {
    const usages = await podValues(client, namespace, metric, selector);
    const wanted = quantityMilliValue(source.target.averageValue ?? '0');
    const question = { pods, usages, resource: '', container: '', current, target: wanted, asShare: false, now };
    const { replicas, arithmetic, average } = proposal(question, settings);
    const status = { type: 'Pods', pods: { metric, current: { averageValue: milliText(average) } } };
    return { replicas, arithmetic, metric: `pods metric ${metric.name}`, status };
  } catch (error) {
    const message = `unable to get metric ${metric.name}: ${reasonOf(error)}`;
    return { reason: 'FailedGetPodsMetric', message, error: `failed to get pods metric value: ${message}` };
  }
}

async function ofObject(
  source: NonNullable<MetricSpec['object']>,
  namespace: string,
  target: Target,
): Promise<MetricProposal | Failure> {
  const { metric, describedObject } = source;
  const { kind, name } = describedObject;
  try {
    const plural = await target.resourceOf(describedObject);
    const found = shared(
      await objectValue(target.client, namespace, metric, describedObject, plural),
      source.target,
      target,
    );
    return {
      replicas: found.replicas,
      arithmetic: found.arithmetic,
      metric: source.target.value === undefined ? externalName(metric) : `${kind} metric ${metric.name}`,
      status: { type: 'Object', object: { metric, describedObject, current: found.current } },
    };
  } catch (error) {
    // Upstream passes the values in another order than its text expects.
    const message = `unable to get metric ${metric.name}: ${kind} on ${namespace} ${name}/${reasonOf(error)}`;
    return { reason: 'FailedGetObjectMetric', message, error: `failed to get object metric value: ${message}` };
  }
}

async function ofExternal(
  source: NonNullable<MetricSpec['external']>,
  namespace: string,
  target: Target,
): Promise<MetricProposal | Failure> {
  const { metric } = source;
  try {
    const found = shared(await externalValue(target.client, namespace, metric), source.target, target);
    return {
      replicas: found.replicas,
      arithmetic: found.arithmetic,
      metric: externalName(metric),
      status: { type: 'External', external: { metric, current: found.current } },
    };
  } catch (error) {
    const message = `unable to get external metric ${namespace}/${metric.name}/${shown(metric.selector)}: ${reasonOf(error)}`;
    return {
      reason: 'FailedGetExternalMetric',
      message,
      error: `failed to get ${metric.name} external metric value: failed to get ${metric.name} external metric: ${message}`,
    };
  }
}

const externalName = ({ name, selector }: MetricIdentifier): string => `external metric ${name}(${shown(selector)})`;

function shared(
  value: number,
  { value: whole, averageValue = '0' }: MetricTarget,
  { pods, current, settings }: Target,
): Calculation & { readonly current: MetricValueStatus } {
  if (whole !== undefined) {
    const found = sharedProposal(value, quantityMilliValue(whole), { pods, current }, settings);
    return { ...found, current: { value: milliText(value) } };
  }
  const { average, ...found } = dividedProposal(value, quantityMilliValue(averageValue), current, settings);
  return { ...found, current: { averageValue: milliText(average) } };
}

function reasonOf(error: unknown): string {
  if (error instanceof MetricError) return error.message;
  throw error;
}

/** A selector as Go prints it. */
function shown(selector: LabelSelector | undefined): string {
  if (selector === undefined) return 'nil';
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const labels = sortedKeys(matchLabels).map((key) => `${key}: ${matchLabels[key] ?? ''},`);
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`;
}
