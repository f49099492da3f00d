// HorizontalPodAutoscalers and KEDA's ScaledObjects.
import { at, list, num, str } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import type { ValidatedObject } from './objects.ts';
import type { Assumptions } from './assumptions.ts';
import type { InputNotes } from './notes.ts';
import { variableProblem } from './variables.ts';

const KEDA_MAX_REPLICAS = 100;

const targetOf = ({ value }: ValidatedObject) => ({
  kind: str(value, 'spec', 'scaleTargetRef', 'kind') || 'Deployment',
  name: str(value, 'spec', 'scaleTargetRef', 'name'),
});

/** KEDA can scale to zero, but a workload that is in use has at least one Pod. */
const minimumOf = ({ kind, value }: ValidatedObject): number =>
  Math.max(1, num(value, 'spec', kind === 'ScaledObject' ? 'minReplicaCount' : 'minReplicas') ?? 1);

/** An autoscaler brings a quiet workload to its minimum, whatever `replicas` says. */
export function autoscaledReplicas(
  { kind, namespace, name, value }: ValidatedObject,
  objects: readonly ValidatedObject[],
  assumptions: Assumptions,
): number | undefined {
  const scaler = objects.find(
    (object) => object.namespace === namespace && targetOf(object).kind === kind && targetOf(object).name === name,
  );
  if (scaler === undefined) return undefined;
  const isKeda = scaler.kind === 'ScaledObject';
  const replicas = num(value, 'spec', 'replicas') ?? 1;
  const least = minimumOf(scaler);
  if (!isKeda && (replicas === 0 || replicas === least)) return undefined;
  const statement = isKeda
    ? 'Workloads that KEDA scales start at minReplicaCount, with at least one Pod, and only a CPU utilization trigger adds more'
    : 'Autoscaled workloads start at minReplicas, as they would under low traffic';
  assumptions.add('cluster', statement, `${name} (${least})`);
  return least;
}

/** The HorizontalPodAutoscaler that KEDA would create for a CPU utilization trigger. */
export function kedaAutoscaler(scaler: ValidatedObject, notes: InputNotes): JsonObject | undefined {
  const { namespace, name, value } = scaler;
  for (const field of ['minReplicaCount', 'maxReplicaCount'])
    if (!Number.isInteger(at(value, 'spec', field) ?? 0))
      throw notes.error(
        scaler,
        `spec.${field}: ${variableProblem(str(value, 'spec', field)) ?? 'expected a whole number'}`,
        ['spec', field],
      );
  const trigger = list(value, 'spec', 'triggers').find(
    (trigger) =>
      str(trigger, 'type') === 'cpu' &&
      (str(trigger, 'metricType') || str(trigger, 'metadata', 'type')) === 'Utilization',
  );
  const averageUtilization = Number(str(trigger, 'metadata', 'value'));
  if (!averageUtilization) return undefined;
  const behavior = at(value, 'spec', 'advanced', 'horizontalPodAutoscalerConfig', 'behavior');
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { namespace, name: `keda-hpa-${name}` },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', ...targetOf(scaler) },
      minReplicas: minimumOf(scaler),
      maxReplicas: num(value, 'spec', 'maxReplicaCount') ?? KEDA_MAX_REPLICAS,
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } }],
      ...(behavior ? { behavior } : {}),
    },
  };
}
