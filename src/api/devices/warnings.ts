import { hasFeature } from '../features.ts';
import { fieldValues } from '../field-values.ts';
import type { KubeObject } from '../meta.ts';
import type { KubernetesRelease } from '../releases.ts';

/** Fields that the allocator ignores, by feature. The paths start at the spec of a slice, a claim or a class. */
const NOT_SIMULATED = {
  'device taints': [
    'devices.taints',
    'devices.requests.exactly.tolerations',
    'devices.requests.firstAvailable.tolerations',
  ],
  'partitionable devices': ['sharedCounters', 'perDeviceNodeSelection', 'devices.consumesCounters'],
  'consumable capacity': [
    'devices.allowMultipleAllocations',
    'devices.constraints.distinctAttribute',
    'devices.requests.exactly.capacity',
    'devices.requests.firstAvailable.capacity',
  ],
  'binding conditions': ['devices.bindingConditions', 'devices.bindingFailureConditions', 'devices.bindsToNode'],
  'extended resources backed by devices': ['extendedResourceName'],
};

export function deviceWarnings(object: KubeObject, _isNew: boolean, release: KubernetesRelease): string[] {
  if (!hasFeature(release, 'DRABetaFields')) return [];
  const spec = object.kind === 'ResourceClaimTemplate' ? 'spec.spec' : 'spec';
  return Object.entries(NOT_SIMULATED).flatMap(([feature, paths]) => {
    const used = paths.flatMap((path) => fieldValues(object, `${spec}.${path}`)).find(({ value }) => value !== false);
    if (used === undefined) return [];
    return `${used.field}: Kubarium does not simulate ${feature}, so the scheduler ignores this field. Try it on a real cluster.`;
  });
}
