// Models pkg/apis/resource/validation.
import { stringifyJson, type Int64 } from '../../lib/json-int64.ts';
import { dns1123Label, dns1123Subdomain, cIdentifier } from '../names.ts';
import type {
  CapacityRequirements,
  DeviceClaim,
  DeviceClaimConfiguration,
  DeviceClassConfiguration,
  DeviceConstraint,
  DeviceRequest,
  DeviceSelector,
} from '../types.gen.ts';
import type { FieldErrors } from '../validation/field.ts';
import {
  complaints,
  duplicate,
  invalid,
  invalidPart,
  notSupported,
  required,
  requiredOr,
  tooLong,
  tooMany,
} from '../validation/field.ts';
import { validateDriverName } from '../validation/storage.ts';
import { compileSelector } from './selector.ts';
import { hasFeature } from '../features.ts';
import type { KubernetesRelease } from '../releases.ts';

const MAX_ITEMS = 32;
const MAX_SUBREQUESTS = 8;
const MAX_EXPRESSION = 10 * 1024;
const MAX_PARAMETERS = 10 * 1024;
const MAX_DOMAIN = 63;
const MAX_ID = 32;
const ONE_KIND = 'exactly one of `exactly` or `firstAvailable` is required';
const REQUEST_REFERENCE =
  "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";

export function validateDeviceClaim(
  devices: DeviceClaim | undefined,
  path: string,
  release: KubernetesRelease,
): FieldErrors {
  const { requests = [], constraints = [], config = [] } = devices ?? {};
  const names = requestNames(requests);
  return [
    ...each(requests, `${path}.requests`, validateRequest, ({ name }) => name),
    ...each(constraints, `${path}.constraints`, (constraint, at) => validateConstraint(constraint, names, at, release)),
    ...each(config, `${path}.config`, (item, at) => validateClaimConfiguration(item, names, at)),
  ];
}

/** Names that constraints, configurations and results may use: `gpu` and `gpu/large`. */
export function requestNames(requests: readonly DeviceRequest[]): ReadonlySet<string> {
  return new Set(
    requests.flatMap(({ name, firstAvailable = [] }) => [
      name,
      ...firstAvailable.map((each) => `${name}/${each.name}`),
    ]),
  );
}

/** Checks a list and its items. With `keyOf`, no two items may have the same key. */
export function each<T>(
  items: readonly T[],
  path: string,
  validate: (item: T, at: string) => FieldErrors,
  keyOf?: (item: T) => unknown,
  limit = MAX_ITEMS,
): FieldErrors {
  const seen = new Set<unknown>();
  const errors = items.flatMap((item, i) => {
    const found = validate(item, `${path}[${i}]`);
    const key = keyOf?.(item);
    if (keyOf !== undefined && seen.has(key)) found.push(duplicate(`${path}[${i}]`, key));
    seen.add(key);
    return found;
  });
  return items.length > limit ? [tooMany(path, items.length, limit), ...errors] : errors;
}

function validateRequest({ name, exactly, firstAvailable = [] }: DeviceRequest, path: string): FieldErrors {
  const errors = complaints(`${path}.name`, name, dns1123Label(name));
  if (exactly === undefined && firstAvailable.length === 0) return [...errors, required(path, ONE_KIND)];
  if (exactly !== undefined && firstAvailable.length > 0)
    return [...errors, invalidPart(path, `${ONE_KIND}, but multiple fields are set`)];
  if (exactly !== undefined) return [...errors, ...validateAmount(exactly, `${path}.exactly`)];
  const validate = (sub: (typeof firstAvailable)[number], at: string): FieldErrors => [
    ...complaints(`${at}.name`, sub.name, dns1123Label(sub.name)),
    ...validateAmount(sub, at),
  ];
  return [...errors, ...each(firstAvailable, `${path}.firstAvailable`, validate, (sub) => sub.name, MAX_SUBREQUESTS)];
}

interface Amount {
  readonly deviceClassName: string;
  readonly selectors?: readonly DeviceSelector[];
  readonly allocationMode?: string;
  readonly count?: Int64;
  readonly capacity?: CapacityRequirements;
}

function validateAmount(request: Amount, path: string): FieldErrors {
  const { deviceClassName, selectors = [], allocationMode = '', count = 0 } = request;
  const errors = [
    ...requiredOr(`${path}.deviceClassName`, deviceClassName, dns1123Subdomain),
    ...validateSelectors(selectors, `${path}.selectors`),
  ];
  if (allocationMode === 'All') {
    if (count !== 0) errors.push(invalid(`${path}.count`, count, "must not be specified when allocationMode is 'All'"));
  } else if (allocationMode === 'ExactCount') {
    if (count <= 0) errors.push(invalid(`${path}.count`, count, 'must be greater than zero'));
  } else errors.push(notSupported(`${path}.allocationMode`, allocationMode, ['All', 'ExactCount']));
  return errors;
}

export function validateSelectors(selectors: readonly DeviceSelector[], path: string): FieldErrors {
  return each(selectors, path, ({ cel }, at) => {
    if (cel === undefined) return [required(`${at}.cel`)];
    const field = `${at}.cel.expression`;
    if (cel.expression.length > MAX_EXPRESSION) return [tooLong(field, MAX_EXPRESSION)];
    const compiled = compileSelector(cel.expression);
    return 'problem' in compiled ? [invalid(field, cel.expression, compiled.problem)] : [];
  });
}

function validateConstraint(
  constraint: DeviceConstraint,
  names: ReadonlySet<string>,
  path: string,
  release: KubernetesRelease,
): FieldErrors {
  const { requests = [], matchAttribute, distinctAttribute } = constraint;
  const errors = validateReferences(requests, names, `${path}.requests`);
  if (matchAttribute === undefined && distinctAttribute !== undefined && hasFeature(release, 'DRABetaFields'))
    return [...errors, ...validateQualifiedName(distinctAttribute, `${path}.distinctAttribute`)];
  if (matchAttribute === undefined) return [...errors, required(`${path}.matchAttribute`)];
  const field = `${path}.matchAttribute`;
  if (matchAttribute !== '' && !matchAttribute.includes('/'))
    return [...errors, invalid(field, matchAttribute, 'must include a domain')];
  return [...errors, ...validateQualifiedName(matchAttribute, field)];
}

/** The name of an attribute or a capacity, with or without a domain. */
export function validateQualifiedName(name: string, path: string): FieldErrors {
  if (name === '') return [required(path, 'name required')];
  const [id = '', domain, ...more] = name.split('/').reverse();
  if (more.length > 0) return [invalid(path, name, "a valid C identifier must start with alphabetic character or '_'")];
  const errors: FieldErrors = [];
  if (domain === '') errors.push(required(path, 'the domain must not be empty'));
  else if (domain !== undefined) {
    if (domain.length > MAX_DOMAIN) errors.push(tooLong(path, MAX_DOMAIN));
    errors.push(...complaints(path, domain, dns1123Subdomain(domain)));
  }
  if (id === '') return [...errors, required(path, 'the name must not be empty')];
  if (id.length > MAX_ID) errors.push(tooLong(path, MAX_ID));
  return [...errors, ...complaints(path, id, cIdentifier(id))];
}

function validateClaimConfiguration(
  { requests = [], ...configuration }: DeviceClaimConfiguration,
  names: ReadonlySet<string>,
  path: string,
): FieldErrors {
  return [...validateReferences(requests, names, `${path}.requests`), ...validateConfiguration(configuration, path)];
}

function validateReferences(requests: readonly string[], names: ReadonlySet<string>, path: string): FieldErrors {
  return each(
    requests,
    path,
    (name, at) => (names.has(name) ? [] : [invalid(at, name, REQUEST_REFERENCE)]),
    (name) => name,
  );
}

export function validateConfiguration({ opaque }: DeviceClassConfiguration, path: string): FieldErrors {
  if (opaque === undefined) return [required(`${path}.opaque`)];
  const errors = validateDriverName(opaque.driver, `${path}.opaque.driver`);
  const text = stringifyJson(opaque.parameters ?? null);
  if (text === 'null') errors.push(required(`${path}.opaque.parameters`));
  else if (text.length > MAX_PARAMETERS) errors.push(tooLong(`${path}.opaque.parameters`, MAX_PARAMETERS));
  return errors;
}
