// Models pkg/quota/v1/evaluator/core/resource_claims.go.
import type { DeviceRequest, ResourceClaim } from '../types.gen.ts';
import type { Evaluator, Usage } from './evaluator.ts';
import { ONE, sumOf, wholeAmount } from './evaluator.ts';

const COUNT = 'count/resourceclaims.resource.k8s.io';
const DEVICES_OF_CLASS = '.deviceclass.resource.k8s.io/devices';
/** A request for all devices is charged for as many as one allocation can hold. */
const MAX_ALLOCATED_DEVICES = 32;

export const resourceClaimEvaluator: Evaluator = {
  counts: (resource) => resource === COUNT || resource.endsWith(DEVICES_OF_CLASS),
  // A claim's spec is immutable.
  handles: (operation, subresource) => operation === 'CREATE' && subresource === '',
  usage(object) {
    const requests = (object as ResourceClaim).spec.devices?.requests ?? [];
    return requests.map(usageOf).reduce(sumOf, new Map([[COUNT, ONE]]));
  },
};

/** Any alternative may be chosen, so each DeviceClass is charged for its largest one. */
function usageOf({ exactly, firstAvailable = [] }: DeviceRequest): Usage {
  const counts = new Map<string, number>();
  for (const { deviceClassName, allocationMode, count } of exactly === undefined ? firstAvailable : [exactly]) {
    const devices = allocationMode === 'All' ? MAX_ALLOCATED_DEVICES : Number(count);
    counts.set(deviceClassName, Math.max(devices, counts.get(deviceClassName) ?? 0));
  }
  return new Map([...counts].map(([name, devices]) => [name + DEVICES_OF_CLASS, wholeAmount(devices)]));
}
