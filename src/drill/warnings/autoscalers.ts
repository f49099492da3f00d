import { num, str } from '../../cli/kubectl/object.ts';
import { objectText } from '../application/assumptions.ts';
import { isExported, isNamed, ofKind, type Manifests, type Risk } from './manifests.ts';

export function overriddenAutoscalers(manifests: Manifests): Risk[] {
  return ofKind(manifests, 'HorizontalPodAutoscaler', 'ScaledObject').flatMap((scaler) => {
    const { namespace, object } = scaler;
    const kind = str(object, 'spec', 'scaleTargetRef', 'kind') || 'Deployment';
    const name = str(object, 'spec', 'scaleTargetRef', 'name');
    const source = manifests.workloads.find(
      (workload) => workload.object['kind'] === kind && isNamed(workload, { namespace, name }),
    );
    const replicas = num(source?.object, 'spec', 'replicas');
    const min = num(object, 'spec', 'minReplicas') ?? num(object, 'spec', 'minReplicaCount') ?? 1;
    const max = num(object, 'spec', 'maxReplicas') ?? num(object, 'spec', 'maxReplicaCount') ?? Infinity;
    // Zero switches a workload off on purpose, and the maximum never removes Pods.
    if (source === undefined || isExported(source) || !replicas || replicas >= max) return [];
    const conflict =
      replicas < min
        ? `although ${objectText(scaler)} requires at least ${min}`
        : `even when ${objectText(scaler)} has scaled it up`;
    return {
      source,
      path: ['spec', 'replicas'],
      text: `Every apply resets its replicas to ${replicas}, ${conflict}. Remove spec.replicas.`,
    };
  });
}
