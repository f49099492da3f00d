// Models pkg/apis/autoscaling/validation.
import { isObject } from '../../../lib/json.ts';
import { dns1123Label, pathSegment } from '../../names.ts';
import { parseQuantity } from '../../quantity.ts';
import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricTarget,
} from '../../types.gen.ts';
import {
  complaints,
  forbiddenField,
  invalid,
  NOT_NEGATIVE,
  notInSet,
  required,
  type FieldErrors,
} from '../../validation/field.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { validateResourceName } from '../../validation/resources.ts';
import { HORIZONTAL_POD_AUTOSCALER } from './kind.ts';

const LONGEST_WINDOW = 3600;
const LONGEST_PERIOD = 1800;

/** The field of each type's source, in the order in which upstream looks at them. */
const SOURCES = {
  Object: 'object',
  External: 'external',
  Pods: 'pods',
  Resource: 'resource',
  ContainerResource: 'containerResource',
} as const;

export function validateAutoscaler(object: HorizontalPodAutoscaler): FieldErrors {
  return [...validateObjectMeta(HORIZONTAL_POD_AUTOSCALER, object), ...validateAutoscalerSpec(object)];
}

export function validateAutoscalerSpec({ spec }: HorizontalPodAutoscaler, old?: HorizontalPodAutoscaler): FieldErrors {
  const { minReplicas, maxReplicas, scaleTargetRef, metrics = [], behavior } = spec;
  const errors: FieldErrors = [];
  if (minReplicas !== undefined && minReplicas < 1)
    errors.push(invalid('spec.minReplicas', minReplicas, 'must be greater than or equal to 1'));
  if (maxReplicas < 1) errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than 0'));
  if (minReplicas !== undefined && maxReplicas < minReplicas)
    errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'));
  errors.push(...validateReference(scaleTargetRef, 'spec.scaleTargetRef'));
  errors.push(...validateTargetVersion(scaleTargetRef, old?.spec.scaleTargetRef));
  for (const [index, metric] of metrics.entries()) errors.push(...validateMetric(metric, `spec.metrics[${index}]`));
  if (minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External')) {
    const problem = 'must specify at least one Object or External metric to support scaling to zero replicas';
    errors.push(forbiddenField('spec.metrics', problem));
  }
  errors.push(...validateRules(behavior?.scaleUp, 'spec.behavior.scaleUp'));
  errors.push(...validateRules(behavior?.scaleDown, 'spec.behavior.scaleDown'));
  return errors;
}

function validateReference(reference: CrossVersionObjectReference, field: string): FieldErrors {
  return (['kind', 'name'] as const).flatMap((name) => {
    const value = reference[name] ?? '';
    return value === '' ? [required(`${field}.${name}`)] : complaints(`${field}.${name}`, value, pathSegment(value));
  });
}

/** An update may keep an invalid apiVersion, unless it changes the kind. */
function validateTargetVersion(
  target: CrossVersionObjectReference,
  old: CrossVersionObjectReference | undefined,
): FieldErrors {
  if (target.apiVersion === old?.apiVersion && target.kind === old?.kind) return [];
  return validateApiVersion(target, 'spec.scaleTargetRef', target.kind !== 'ReplicationController');
}

function validateApiVersion(
  { apiVersion = '' }: CrossVersionObjectReference,
  field: string,
  needsGroup: boolean,
): FieldErrors {
  const at = `${field}.apiVersion`;
  if (apiVersion.split('/').length > 2)
    return [invalid(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`)];
  return needsGroup && apiVersion.indexOf('/') < 1
    ? [invalid(at, apiVersion, 'apiVersion must specify API group')]
    : [];
}

function validateMetric(metric: MetricSpec, field: string): FieldErrors {
  const errors: FieldErrors = [];
  const expected = Object.hasOwn(SOURCES, metric.type) ? SOURCES[metric.type as keyof typeof SOURCES] : undefined;
  if (metric.type === '') errors.push(required(`${field}.type`, 'must specify a metric source type'));
  const unknown = expected === undefined ? [notInSet(`${field}.type`, metric.type, Object.keys(SOURCES))] : [];
  errors.push(...unknown);
  const present = Object.values(SOURCES).filter((source) => metric[source] !== undefined);
  const [first] = present;
  if (first !== undefined) errors.push(...validateSource(metric, first, `${field}.${first}`));
  // Upstream names an unknown type twice.
  errors.push(...unknown);
  if (expected !== undefined && metric[expected] === undefined)
    errors.push(required(`${field}.${expected}`, 'must populate information for the given metric source'));
  if (present.length > 1)
    for (const source of present)
      if (source !== expected)
        errors.push(forbiddenField(`${field}.${source}`, 'must populate the given metric source only'));
  return errors;
}

function validateSource(
  metric: MetricSpec,
  source: (typeof SOURCES)[keyof typeof SOURCES],
  field: string,
): FieldErrors {
  const { target } = metric[source] ?? {};
  const errors: FieldErrors = [];
  if (metric.object !== undefined && source === 'object') {
    errors.push(...validateReference(metric.object.describedObject, `${field}.describedObject`));
    errors.push(...validateApiVersion(metric.object.describedObject, `${field}.describedObject`, false));
  }
  if (source === 'resource' || source === 'containerResource') {
    const name = metric[source]?.name ?? '';
    if (name === '') errors.push(required(`${field}.name`, 'must specify a resource name'));
    else if (source === 'containerResource') errors.push(...validateResourceName(name, `${field}.name`));
    if (source === 'containerResource') {
      const container = metric.containerResource?.container ?? '';
      if (container === '') errors.push(required(`${field}.container`, 'must specify a container'));
      else errors.push(...complaints(`${field}.container`, container, dns1123Label(container)));
    }
  } else {
    const name = metric[source]?.metric.name ?? '';
    if (name === '') errors.push(required(`${field}.metric.name`, 'must specify a metric name'));
    else errors.push(...complaints(`${field}.metric.name`, name, pathSegment(name)));
  }
  if (!isObject(target)) return errors;
  return [...errors, ...validateTarget(target as MetricTarget, source, `${field}.target`)];
}

function validateTarget(target: MetricTarget, source: string, field: string): FieldErrors {
  const { type, value, averageValue, averageUtilization } = target;
  const errors: FieldErrors = [];
  if (type === '') errors.push(required(`${field}.type`, 'must specify a metric target type'));
  if (!['Utilization', 'Value', 'AverageValue'].includes(type))
    errors.push(invalid(`${field}.type`, type, 'must be either Utilization, Value, or AverageValue'));
  for (const [name, quantity] of Object.entries({ value, averageValue }))
    if (quantity !== undefined && parseQuantity(quantity).nanos <= 0n)
      errors.push(invalid(`${field}.${name}`, quantity, 'must be positive'));
  if (averageUtilization !== undefined && averageUtilization < 1)
    errors.push(invalid(`${field}.averageUtilization`, averageUtilization, 'must be greater than 0'));
  if (source === 'resource' || source === 'containerResource') {
    if (averageUtilization === undefined && averageValue === undefined)
      errors.push(
        required(`${field}.averageUtilization`, 'must set either a target raw value or a target utilization'),
      );
    if (averageUtilization !== undefined && averageValue !== undefined)
      errors.push(
        forbiddenField(`${field}.averageValue`, 'may not set both a target raw value and a target utilization'),
      );
  } else if (source === 'pods') {
    if (averageValue === undefined)
      errors.push(required(`${field}.averageValue`, 'must specify a positive target averageValue'));
  } else if (value === undefined && averageValue === undefined) {
    const what = source === 'object' ? 'value or averageValue' : 'value for metric or a per-pod target';
    errors.push(required(`${field}.averageValue`, `must set either a target ${what}`));
  } else if (source === 'external' && value !== undefined && averageValue !== undefined)
    errors.push(forbiddenField(`${field}.value`, 'may not set both a target value for metric and a per-pod target'));
  return errors;
}

function validateRules(rules: HPAScalingRules | undefined, field: string): FieldErrors {
  if (rules === undefined) return [];
  const { stabilizationWindowSeconds: window = 0, selectPolicy, policies = [] } = rules;
  const errors: FieldErrors = [];
  const at = `${field}.stabilizationWindowSeconds`;
  if (window < 0) errors.push(invalid(at, window, 'must be greater than or equal to zero'));
  if (window > LONGEST_WINDOW) errors.push(invalid(at, window, `must be less than or equal to ${LONGEST_WINDOW}`));
  if (selectPolicy !== undefined && !['Disabled', 'Max', 'Min'].includes(selectPolicy))
    errors.push(notInSet(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']));
  if (policies.length === 0) errors.push(required(`${field}.policies`, 'must specify at least one Policy'));
  for (const [index, { type, value, periodSeconds }] of policies.entries()) {
    const path = `${field}.policies[${index}]`;
    if (!['Percent', 'Pods'].includes(type)) errors.push(notInSet(`${path}.type`, type, ['Percent', 'Pods']));
    if (value <= 0) errors.push(invalid(`${path}.value`, value, 'must be greater than zero'));
    if (periodSeconds <= 0) errors.push(invalid(`${path}.periodSeconds`, periodSeconds, 'must be greater than zero'));
    if (periodSeconds > LONGEST_PERIOD)
      errors.push(invalid(`${path}.periodSeconds`, periodSeconds, `must be less than or equal to ${LONGEST_PERIOD}`));
  }
  if (rules.tolerance !== undefined && parseQuantity(rules.tolerance).nanos < 0n)
    errors.push(invalid(`${field}.tolerance`, rules.tolerance, NOT_NEGATIVE));
  return errors;
}
