// Models ValidateContainerResourceRequirements of pkg/apis/core/validation.
import { compareStrings, sortedKeys } from '../../lib/order.ts';
import { qualifiedName } from '../names.ts';
import { containerRequestAmounts } from '../pods.ts';
import { compareQuantities, formatQuantity, parseQuantity } from '../quantity.ts';
import { isExtendedResource } from '../resource-names.ts';
import type { ContainerResourceClaim, PodSpec, ResourceRequirements } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { complaints, forbiddenField, invalid, NOT_NEGATIVE, notFoundValue, notSupported, required } from './field.ts';

const STANDARD = ['cpu', 'memory', 'ephemeral-storage'];

export function validateResources(
  resources: ResourceRequirements | undefined,
  path: string,
  claims: readonly string[] = [],
): FieldErrors {
  const limits = resources?.limits ?? {};
  const requests = resources?.requests ?? {};
  const errors: FieldErrors = [];
  for (const name of sortedKeys(limits)) {
    const at = `${path}.limits[${name}]`;
    errors.push(...validateResourceName(name, at), ...validateAmount(name, limits[name] ?? '0', at));
  }
  for (const name of sortedKeys(requests)) {
    const request = requests[name] ?? '0';
    errors.push(...validateResourceName(name, `${path}.requests[${name}]`));
    errors.push(...validateAmount(name, request, `${path}.requests[${name}]`));
    const limit = limits[name];
    if (limit === undefined) {
      if (!isOvercommittable(name)) {
        errors.push(required(`${path}.limits`, 'Limit must be set for non overcommitable resources'));
      }
    } else if (!isOvercommittable(name) && compareQuantities(request, limit) !== 0) {
      errors.push(invalid(`${path}.requests`, request, `must be equal to ${name} limit of ${limit}`));
    } else if (compareQuantities(request, limit) > 0) {
      errors.push(invalid(`${path}.requests`, request, `must be less than or equal to ${name} limit of ${limit}`));
    }
  }
  const names = [...sortedKeys(limits), ...sortedKeys(requests)];
  if (names.some((name) => name.startsWith('hugepages-')) && !names.includes('cpu') && !names.includes('memory'))
    errors.push(forbiddenField(path, 'HugePages require cpu or memory'));
  return [...errors, ...validateClaimNames(resources?.claims ?? [], claims, `${path}.claims`)];
}

/** Containers use only claims of their pod. */
function validateClaimNames(
  used: readonly ContainerResourceClaim[],
  claims: readonly string[],
  path: string,
): FieldErrors {
  return used.flatMap(({ name }, i) => {
    const at = `${path}[${i}]`;
    if (name === '') return [required(at)];
    if (claims.includes(name)) return [];
    const known = claims.length === 0 ? ' which is empty' : `: ${[...claims].sort(compareStrings).join(', ')}`;
    const error = notFoundValue(at, name);
    return [{ ...error, message: `${error.message}: must be one of the names in pod.spec.resourceClaims${known}` }];
  });
}

const POD_RESOURCES = ['cpu', 'memory'];

/** Models validatePodResources: the pod's resources must suffice for its containers. */
export function validatePodResources(spec: PodSpec, path: string): FieldErrors {
  const { resources } = spec;
  if (resources === undefined) return [];
  const errors: FieldErrors = [];
  if (spec.os?.name === 'windows') errors.push(forbiddenField(path, 'may not be set for a windows pod'));
  if (resources.claims !== undefined)
    errors.push(forbiddenField(`${path}.claims`, 'claims may not be set for Resources at pod-level'));
  for (const list of ['limits', 'requests'] as const)
    for (const name of sortedKeys(resources[list] ?? {}))
      if (!POD_RESOURCES.includes(name) && !name.startsWith('hugepages-') && qualifiedName(name).length === 0)
        errors.push(notSupported(`${path}.${list}[${name}]`, name, POD_RESOURCES));
  errors.push(...validateResources(resources, path));
  for (const [name, amount] of containerRequestAmounts(spec)) {
    const request = resources.requests?.[name];
    if (request === undefined || amount.nanos <= parseQuantity(request).nanos) continue;
    const text = `must be greater than or equal to aggregate container requests of ${formatQuantity(amount)}`;
    errors.push(invalid(`${path}.requests[${name}]`, request, text));
  }
  spec.containers.forEach((container, i) => {
    for (const name of sortedKeys(container.resources?.limits ?? {})) {
      const [limit = '0', all] = [container.resources?.limits?.[name], resources.limits?.[name]];
      if (all === undefined || compareQuantities(limit, all) <= 0) continue;
      const at = `${path}.containers[${i}][${name}].limits`;
      errors.push(invalid(at, limit, `must be less than or equal to pod limits of ${all}`));
    }
  });
  return errors;
}

export function validateAmount(name: string, amount: string, path: string): FieldErrors {
  const { nanos } = parseQuantity(amount);
  if (nanos < 0n) return [invalid(path, amount, NOT_NEGATIVE)];
  const whole = isExtendedResource(name) || name === 'pods' || name === 'services';
  return whole && nanos % 1_000_000_000n !== 0n ? [invalid(path, amount, 'must be an integer')] : [];
}

/** Models validateContainerResourceName. */
export function validateResourceName(name: string, path: string): FieldErrors {
  const isStandard = name.includes('/') || STANDARD.includes(name) || name.startsWith('hugepages-');
  const errors = validateLimitName(name, path);
  return isStandard ? errors : [...errors, invalid(path, name, 'must be a standard resource for containers')];
}

/** Resources that a namespace can limit. */
const LIMITED = [
  ...STANDARD.flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
  ...['pods', 'services', 'secrets', 'configmaps', 'resourcequotas', 'replicationcontrollers', 'storage'],
  ...['persistentvolumeclaims', 'requests.storage', 'services.nodeports', 'services.loadbalancers'],
];

/** Models validateResourceName. */
export function validateLimitName(name: string, path: string): FieldErrors {
  const problems = qualifiedName(name);
  if (problems.length > 0) return complaints(path, name, problems);
  if (name.includes('/') || LIMITED.includes(name) || name.startsWith('hugepages-')) return [];
  return [invalid(path, name, 'must be a standard resource type or fully qualified')];
}

function isOvercommittable(name: string): boolean {
  return !isExtendedResource(name) && !name.startsWith('hugepages-');
}
