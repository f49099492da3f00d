// Models ValidateEnv and ValidateEnvFrom of pkg/apis/core/validation.
import {
  configMapKey,
  dns1123Label,
  dns1123Subdomain,
  maskTrailingDash,
  qualifiedName,
  relaxedEnvVarName,
} from '../names.ts';
import { canonicalQuantity } from '../quantity.ts';
import type {
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  FileKeySelector,
  ObjectFieldSelector,
  ResourceFieldSelector,
} from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import { complaints, invalid, notInSet, required, requiredOr } from './field.ts';
import { validateNoBacksteps } from './paths.ts';

const ENV_FIELD_PATHS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
export const VOLUME_FIELD_PATHS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.labels',
  'metadata.annotations',
  'metadata.uid',
];

/** Fields that environment variables can refer to. */
const POD_FIELD_PATHS = new Set([
  ...ENV_FIELD_PATHS,
  ...VOLUME_FIELD_PATHS,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);

const RESOURCES = [
  'limits.cpu',
  'limits.memory',
  'limits.ephemeral-storage',
  'requests.cpu',
  'requests.memory',
  'requests.ephemeral-storage',
];

export function validateEnv(env: readonly EnvVar[], path: string): FieldErrors {
  return env.flatMap((variable, i) => {
    const at = `${path}[${i}]`;
    const errors =
      variable.name === ''
        ? [required(`${at}.name`)]
        : complaints(`${at}.name`, variable.name, relaxedEnvVarName(variable.name));
    return variable.valueFrom === undefined
      ? errors
      : [...errors, ...validateValueFrom(variable.valueFrom, variable.value ?? '', `${at}.valueFrom`)];
  });
}

function validateValueFrom(source: EnvVarSource, value: string, path: string): FieldErrors {
  const errors: FieldErrors = [];
  let sources = 0;
  if (source.fieldRef !== undefined) {
    sources++;
    errors.push(...validateFieldRef(source.fieldRef, ENV_FIELD_PATHS, `${path}.fieldRef`));
  }
  if (source.resourceFieldRef !== undefined) {
    sources++;
    errors.push(...validateResourceFieldRef(source.resourceFieldRef, `${path}.resourceFieldRef`, false));
  }
  for (const name of ['configMapKeyRef', 'secretKeyRef'] as const) {
    const reference = source[name];
    if (reference === undefined) continue;
    sources++;
    errors.push(...validateKeyRef(reference.name ?? '', reference.key, `${path}.${name}`));
  }
  if (source.fileKeyRef !== undefined) {
    sources++;
    errors.push(...validateFileKeyRef(source.fileKeyRef, `${path}.fileKeyRef`));
  }
  if (sources === 0) {
    errors.push(
      invalid(
        path,
        '',
        'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
      ),
    );
  } else if (value !== '') {
    errors.push(invalid(path, '', 'may not be specified when `value` is not empty'));
  } else if (sources > 1) {
    errors.push(invalid(path, '', 'may not have more than one field specified at a time'));
  }
  return errors;
}

function validateFileKeyRef({ key, path: file, volumeName }: FileKeySelector, path: string): FieldErrors {
  return [
    ...requiredOr(`${path}.key`, key, relaxedEnvVarName),
    ...requiredOr(`${path}.volumeName`, volumeName, dns1123Label),
    ...(file === '' ? [required(`${path}.path`)] : validateNoBacksteps(file, `${path}.path`)),
  ];
}

function validateKeyRef(name: string, key: string, path: string): FieldErrors {
  const errors = complaints(`${path}.name`, name, dns1123Subdomain(name));
  return key === ''
    ? [...errors, required(`${path}.key`)]
    : [...errors, ...complaints(`${path}.key`, key, configMapKey(key))];
}

export function validateFieldRef(
  reference: ObjectFieldSelector,
  allowed: readonly string[],
  path: string,
): FieldErrors {
  const field = reference.fieldPath;
  if ((reference.apiVersion ?? '') === '') return [required(`${path}.apiVersion`)];
  if (field === '') return [required(`${path}.fieldPath`)];
  const unconverted = (problem: string): FieldErrors => [
    invalid(`${path}.fieldPath`, field, `error converting fieldPath: ${problem}`),
  ];
  if (reference.apiVersion !== 'v1') return unconverted(`unsupported pod version: ${reference.apiVersion ?? ''}`);
  const [, map, key = ''] = /^(.*?)\['(.*)'\]$/.exec(field) ?? [];
  if (map === 'metadata.annotations' || map === 'metadata.labels') {
    const checked = map === 'metadata.labels' ? key : key.toLowerCase();
    return complaints(path, checked, qualifiedName(checked));
  }
  if (map !== undefined) return unconverted(`field label does not support subscript: ${field}`);
  if (!POD_FIELD_PATHS.has(field)) return unconverted(`field label not supported: ${field}`);
  return allowed.includes(field) ? [] : [notInSet(`${path}.fieldPath`, field, allowed)];
}

export function validateResourceFieldRef(reference: ResourceFieldSelector, path: string, volume: boolean): FieldErrors {
  const { resource, containerName = '' } = reference;
  const known = RESOURCES.includes(resource) || /^(limits|requests)\.hugepages-/.test(resource);
  const errors = validateDivisor(reference, path);
  if (volume && containerName === '') return [required(`${path}.containerName`), ...errors];
  if (resource === '') return [required(`${path}.resource`), ...errors];
  return known ? errors : [notInSet(`${path}.resource`, resource, RESOURCES), ...errors];
}

const DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];
const RESOURCE_NAMES: Readonly<Record<string, string>> = { 'ephemeral-storage': 'local ephemeral storage' };

function validateDivisor({ resource, divisor = '0' }: ResourceFieldSelector, path: string): FieldErrors {
  const [, name] = /^(?:limits|requests)\.(cpu|memory|ephemeral-storage|hugepages)/.exec(resource) ?? [];
  const amount = canonicalQuantity(divisor);
  const divisors = name === 'cpu' ? ['1m', '1'] : DIVISORS;
  if (name === undefined || amount === '0' || divisors.includes(amount)) return [];
  const values = divisors.join(name === 'cpu' ? ' and ' : ', ');
  const text = `only divisor's values ${values} are supported with the ${RESOURCE_NAMES[name] ?? name} resource`;
  return [invalid(`${path}.divisor`, resource, text)];
}

export function validateEnvFrom(sources: readonly EnvFromSource[], path: string): FieldErrors {
  return sources.flatMap((source, i) => {
    const at = `${path}[${i}]`;
    const errors: FieldErrors = [];
    if ((source.prefix ?? '') !== '') {
      errors.push(...complaints(`${at}.prefix`, source.prefix, relaxedEnvVarName(source.prefix ?? '')));
    }
    for (const name of ['configMapRef', 'secretRef'] as const) {
      const reference = source[name];
      if (reference === undefined) continue;
      errors.push(
        ...requiredOr(`${at}.${name}.name`, reference.name, (text) => dns1123Subdomain(maskTrailingDash(text))),
      );
    }
    const count = (source.configMapRef === undefined ? 0 : 1) + (source.secretRef === undefined ? 0 : 1);
    if (count === 0) errors.push(invalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'));
    if (count > 1) errors.push(invalid(path, '', 'may not have more than one field specified at a time'));
    return errors;
  });
}
