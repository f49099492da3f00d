// Models ValidateContainerResourceRequirements of pkg/apis/core/validation.
import { compareStrings, sortedKeys } from '../../lib/order.ts';
import { dns1123Label, qualifiedName } from '../names.ts';
import { podLimitAmounts, podRequestAmounts } from '../pods.ts';
import { compareQuantities, formatQuantity, isQuantity, parseQuantity, quantityValue } from '../quantity.ts';
import { isExtendedResource, isHugePages, isPodLevelResource } from '../resource-names.ts';
import type { ContainerResourceClaim, PodSpec, ResourceRequirements } from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import {
  complaints,
  duplicate,
  forbiddenField,
  invalid,
  NOT_NEGATIVE,
  notFoundValue,
  notSupported,
  required,
} from './field.ts';

const STANDARD = ['cpu', 'memory', 'ephemeral-storage'];

export function validateResources(
  resources: ResourceRequirements | undefined,
  path: string,
  claims: readonly string[] = [],
  validateName = validateResourceName,
): FieldErrors {
  const limits = resources?.limits ?? {};
  const requests = resources?.requests ?? {};
  const errors: FieldErrors = [];
  for (const name of sortedKeys(limits)) {
    const at = `${path}.limits[${name}]`;
    errors.push(...validateName(name, at), ...validateAmount(name, limits[name] ?? '0', at));
    errors.push(...validatePageCount(name, limits[name] ?? '0', at));
  }
  for (const name of sortedKeys(requests)) {
    const request = requests[name] ?? '0';
    errors.push(...validateName(name, `${path}.requests[${name}]`));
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
    errors.push(...validatePageCount(name, request, `${path}.requests[${name}]`));
  }
  const names = [...sortedKeys(limits), ...sortedKeys(requests)];
  if (names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory'))
    errors.push(forbiddenField(path, 'HugePages require cpu or memory'));
  return [...errors, ...validateClaimNames(resources?.claims ?? [], claims, `${path}.claims`)];
}

function validatePageCount(name: string, amount: string, path: string): FieldErrors {
  if (!isHugePages(name)) return [];
  const size = name.slice('hugepages-'.length);
  const isWhole = isQuantity(size) && quantityValue(size) > 0 && quantityValue(amount) % quantityValue(size) === 0;
  return isWhole ? [] : [invalid(path, amount, `${amount} is not positive integer multiple of ${name}`)];
}

/** Containers use only claims of their pod, and each claim or request only once. */
function validateClaimNames(
  used: readonly ContainerResourceClaim[],
  claims: readonly string[],
  path: string,
): FieldErrors {
  return used.flatMap(({ name, request }, i) => {
    const at = `${path}[${i}]`;
    if (name === '') return [required(at)];
    const earlier = used.slice(0, i).filter((other) => other.name === name);
    const errors = request === undefined ? [] : complaints(`${at}.request`, request, dns1123Label(request));
    if (earlier.some((other) => other.request === undefined || request === undefined)) errors.push(duplicate(at, name));
    else if (earlier.some((other) => other.request === request)) errors.push(duplicate(at, `${name}/${request}`));
    if (claims.includes(name)) return errors;
    const known = claims.length === 0 ? ' which is empty' : `: ${[...claims].sort(compareStrings).join(', ')}`;
    const error = notFoundValue(at, name);
    return [
      ...errors,
      { ...error, message: `${error.message}: must be one of the names in pod.spec.resourceClaims${known}` },
    ];
  });
}

function validatePodResourceName(name: string, path: string): FieldErrors {
  const errors = validateLimitName(name, path);
  return errors.length > 0 || isPodLevelResource(name)
    ? errors
    : [notSupported(path, name, ['cpu', 'hugepages-', 'memory'])];
}

/** Models validatePodResources: the pod's resources must suffice for its containers. */
export function validatePodResources(spec: PodSpec, path: string): FieldErrors {
  const { resources } = spec;
  if (resources === undefined) return [];
  if (spec.os?.name === 'windows') return [forbiddenField(path, 'may not be set for a windows pod')];
  const errors: FieldErrors = [];
  if (resources.claims !== undefined)
    errors.push(forbiddenField(`${path}.claims`, 'claims may not be set for Resources at pod-level'));
  const claims = (spec.resourceClaims ?? []).map(({ name }) => name);
  errors.push(...validateResources(resources, path, claims, validatePodResourceName));
  const { resources: _, overhead: __, ...containers } = spec;
  const totals = {
    requests: [...podRequestAmounts(containers)],
    limits: [...podLimitAmounts(containers)].filter(([name]) => isHugePages(name)),
  };
  for (const list of ['requests', 'limits'] as const)
    for (const [name, total] of totals[list]) {
      const own = resources[list]?.[name];
      if (own === undefined || total.nanos <= parseQuantity(own).nanos) continue;
      const text = `must be greater than or equal to aggregate container ${list} of ${formatQuantity(total)}`;
      errors.push(invalid(`${path}.${list}[${name}]`, own, text));
    }
  (spec.containers ?? []).forEach((container, i) => {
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
  const errors = nanos < 0n ? [invalid(path, amount, NOT_NEGATIVE)] : [];
  const isCount = OBJECT_COUNTS.includes(name) || followsExtendedStandard(name);
  return isCount && nanos % 1_000_000_000n !== 0n ? [...errors, invalid(path, amount, 'must be an integer')] : errors;
}

/** A quota limits an extended resource as `requests.NAME`, so that name must be valid too. */
function followsExtendedStandard(name: string): boolean {
  return isExtendedResource(name) && !name.startsWith('requests.') && qualifiedName(`requests.${name}`).length === 0;
}

/** Models validateContainerResourceName. */
export function validateResourceName(name: string, path: string): FieldErrors {
  const errors = validateLimitName(name, path);
  if (isExtendedResource(name) && !followsExtendedStandard(name))
    return [...errors, invalid(path, name, "doesn't follow extended resource name standard")];
  const isStandard = name.includes('/') || STANDARD.includes(name) || isHugePages(name);
  return isStandard ? errors : [...errors, invalid(path, name, 'must be a standard resource for containers')];
}

const OBJECT_COUNTS = [
  ...['pods', 'services', 'secrets', 'configmaps', 'resourcequotas', 'replicationcontrollers'],
  ...['persistentvolumeclaims', 'services.nodeports', 'services.loadbalancers'],
];

const QUOTA_RESOURCES = [
  ...STANDARD.flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
  ...OBJECT_COUNTS,
  'requests.storage',
];

export function isStandardQuotaResource(name: string): boolean {
  return QUOTA_RESOURCES.includes(name) || /^(requests\.)?hugepages-/.test(name);
}

/** Models validateResourceName. */
export function validateLimitName(name: string, path: string): FieldErrors {
  const problems = qualifiedName(name);
  if (problems.length > 0) return complaints(path, name, problems);
  if (name.includes('/') || name === 'storage' || isStandardQuotaResource(name)) return [];
  return [invalid(path, name, 'must be a standard resource type or fully qualified')];
}

export function isOvercommittable(name: string): boolean {
  return !isExtendedResource(name) && !isHugePages(name);
}
