// Models ValidateResourceQuota of pkg/apis/core/validation, printResourceQuota and pkg/registry/core/resourcequota.
import { deepEqual } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { define } from '../../definition.ts';
import { dropStatus, keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, NAME } from '../../table.ts';
import type { ResourceQuota, ResourceQuotaSpec, ScopedResourceSelectorRequirement } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { goDump } from '../../validation/go-dump.ts';
import { IMMUTABLE, invalid, required } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { RESOURCE_QUOTA } from './kind.ts';
import { isStandardQuotaResource, validateAmount, validateLimitName } from '../../validation/resources.ts';

const POD_COMPUTE = ['cpu', 'memory', 'limits.cpu', 'limits.memory', 'requests.cpu', 'requests.memory'];

/** The resources that each scope can limit. */
const SCOPES: Readonly<Record<string, readonly string[]>> = {
  Terminating: ['pods', ...POD_COMPUTE],
  NotTerminating: ['pods', ...POD_COMPUTE],
  BestEffort: ['pods'],
  NotBestEffort: ['pods', ...POD_COMPUTE],
  PriorityClass: ['pods', ...POD_COMPUTE],
  CrossNamespacePodAffinity: ['pods', ...POD_COMPUTE],
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
};
const OPPOSITES = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
] as const;
const WITHOUT_VALUES = ['BestEffort', 'NotBestEffort', 'Terminating', 'NotTerminating', 'CrossNamespacePodAffinity'];

export const resourceQuotaDefinition = define<ResourceQuota>({
  kind: RESOURCE_QUOTA,
  setDefaults: () => undefined,
  prepareForCreate: dropStatus,
  prepareForUpdate: keepStatus,
  validate: (quota) => [...validateObjectMeta(RESOURCE_QUOTA, quota), ...validateSpec(quota.spec ?? {})],
  validateUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateSpec(next.spec ?? {}),
    ...(deepEqual([...(next.spec?.scopes ?? [])].sort(), [...(old.spec?.scopes ?? [])].sort())
      ? []
      : [invalid('spec.scopes', next.spec.scopes ?? null, IMMUTABLE)]),
  ],
  validateStatusUpdate: (next, old) => [
    ...validateObjectMetaUpdate(next, old),
    ...validateAmounts(next.status?.hard, 'status.hard'),
    ...validateAmounts(next.status?.used, 'status.used'),
  ],
  table: {
    columns: [NAME, { name: 'Request' }, { name: 'Limit' }, AGE],
    cells(quota, now) {
      const { hard = {}, used = {} } = quota.status ?? {};
      const summary = (names: readonly string[]): string =>
        names.map((name) => `${name}: ${used[name] ?? '0'}/${hard[name] ?? '0'}`).join(', ');
      const names = sortedKeys(hard);
      const isLimit = (name: string): boolean => name.startsWith('limits.');
      return [
        quota.metadata.name,
        summary(names.filter((name) => !isLimit(name))),
        summary(names.filter(isLimit)),
        ageOf(quota, now),
      ];
    },
  },
});

function validateSpec(spec: ResourceQuotaSpec): FieldErrors {
  return [...validateAmounts(spec.hard, 'spec.hard'), ...validateScopes(spec), ...validateScopeSelector(spec)];
}

function validateAmounts(amounts: Readonly<Record<string, string>> | undefined, path: string): FieldErrors {
  return sortedKeys(amounts ?? {}).flatMap((name) => {
    const at = `${path}[${name}]`;
    const errors = validateLimitName(name, at);
    if (!name.includes('/') && !isStandardQuotaResource(name))
      errors.push(invalid(at, name, 'must be a standard resource for quota'));
    return [...errors, ...validateAmount(name, amounts?.[name] ?? '0', at)];
  });
}

function validateScopes({ hard, scopes = [] }: ResourceQuotaSpec): FieldErrors {
  const at = 'spec.scopes';
  const errors = scopes.flatMap((scope) => [
    ...(SCOPES[scope] === undefined ? [invalid(at, scopes, 'unsupported scope')] : []),
    ...unsuited(scope, hard).map(() => invalid(at, scopes, 'unsupported scope applied to resource')),
  ]);
  return [...errors, ...conflicts(scopes, at, scopes)];
}

/** The quota's resources that the scope cannot limit. */
function unsuited(scope: string, hard: ResourceQuotaSpec['hard']): readonly string[] {
  const suited = SCOPES[scope];
  return suited === undefined
    ? []
    : sortedKeys(hard ?? {}).filter((name) => isStandardQuotaResource(name) && !suited.includes(name));
}

function conflicts(scopes: readonly string[], at: string, shown: unknown): FieldErrors {
  return OPPOSITES.filter((pair) => pair.every((scope) => scopes.includes(scope))).map(() =>
    invalid(at, shown, 'conflicting scopes'),
  );
}

function validateScopeSelector({ hard, scopes, scopeSelector }: ResourceQuotaSpec): FieldErrors {
  const at = 'spec.scopeSelector.matchExpressions';
  const expressions = scopeSelector?.matchExpressions ?? [];
  const errors = expressions.flatMap((expression) => [
    ...(SCOPES[expression.scopeName] === undefined
      ? [invalid(`${at}.scopeName`, expression.scopeName, 'unsupported scope')]
      : []),
    ...unsuited(expression.scopeName, hard).map(() =>
      invalid(at, goDump('ScopeSelector', scopeSelector), 'unsupported scope applied to resource'),
    ),
    ...validateOperator(expression, at),
  ]);
  const names = expressions.map(({ scopeName }) => scopeName);
  return [...errors, ...conflicts(names, at, scopes ?? null)];
}

function validateOperator({ scopeName, operator, values = [] }: ScopedResourceSelectorRequirement, at: string) {
  const errors: FieldErrors = [];
  if (WITHOUT_VALUES.includes(scopeName) && operator !== 'Exists') {
    const text =
      "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
    errors.push(invalid(`${at}.operator`, operator, text));
  }
  if (operator === 'In' || operator === 'NotIn') {
    const text = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
    if (values.length === 0) errors.push(required(`${at}.values`, text));
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    const text = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
    if (values.length > 0) errors.push(invalid(`${at}.values`, values, text));
  } else errors.push(invalid(`${at}.operator`, operator, 'not a valid selector operator'));
  return errors;
}
