// Models ValidateLimitRange of pkg/apis/core/validation and its defaults.
import { sortedKeys } from '../../../lib/order.ts';
import { applyDefaults } from '../../defaults/table.ts';
import { define } from '../../definition.ts';
import { qualifiedName } from '../../names.ts';
import { compareQuantities, parseQuantity } from '../../quantity.ts';
import type { LimitRange, LimitRangeItem } from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, duplicate, forbiddenField, invalid, required } from '../../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import { isOvercommittable, validateLimitName, validateResourceName } from '../../validation/resources.ts';
import { LIMIT_RANGE } from './kind.ts';

const STANDARD_TYPES = ['Pod', 'Container', 'PersistentVolumeClaim'];

export const limitRangeDefinition = define<LimitRange>({
  kind: LIMIT_RANGE,
  setDefaults({ spec }) {
    applyDefaults(spec, [['limits', null]]);
    for (const item of (spec as LimitRange['spec'] | undefined)?.limits ?? []) {
      if (item.type !== 'Container') continue;
      const limits = { ...item.max, ...item.default };
      const requests = { ...item.min, ...limits, ...item.defaultRequest };
      const filled = {
        ...(sortedKeys(limits).length === 0 ? {} : { default: limits }),
        ...(sortedKeys(requests).length === 0 ? {} : { defaultRequest: requests }),
      };
      Object.assign(item, filled);
    }
  },
  validate: (range) => [...validateObjectMeta(LIMIT_RANGE, range), ...validateItems(range)],
  validateUpdate: (next, old) => [...validateObjectMetaUpdate(next, old), ...validateItems(next)],
});

function validateItems({ spec }: LimitRange): FieldErrors {
  const seen = new Set<string>();
  return (spec.limits ?? []).flatMap((item, i) => {
    const at = `spec.limits[${i}]`;
    const errors = validateType(item.type, `${at}.type`);
    if (seen.has(item.type)) errors.push(duplicate(`${at}.type`, item.type));
    seen.add(item.type);
    return [...errors, ...validateItem(item, at)];
  });
}

function validateType(type: string, path: string): FieldErrors {
  const problems = qualifiedName(type);
  if (problems.length > 0) return complaints(path, type, problems);
  if (type.includes('/') || STANDARD_TYPES.includes(type)) return [];
  return [invalid(path, type, 'must be a standard limit type or fully qualified')];
}

function validateItem(item: LimitRangeItem, at: string): FieldErrors {
  const errors: FieldErrors = [];
  const rule = item.type === 'Pod' || item.type === 'Container' ? validateResourceName : validateLimitName;
  // A Pod's defaults are forbidden, so they aren't checked any further.
  const { default: _, defaultRequest: __, ...bounds } = item;
  const checked: LimitRangeItem = item.type === 'Pod' ? bounds : item;
  for (const list of ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const)
    for (const name of sortedKeys(checked[list] ?? {})) errors.push(...rule(name, `${at}.${list}[${name}]`));
  if (item.type === 'Pod') {
    for (const name of ['default', 'defaultRequest'] as const)
      if (sortedKeys(item[name] ?? {}).length > 0)
        errors.push(forbiddenField(`${at}.${name}`, "may not be specified when `type` is 'Pod'"));
  }
  if (
    item.type === 'PersistentVolumeClaim' &&
    item.min?.['storage'] === undefined &&
    item.max?.['storage'] === undefined
  )
    errors.push(
      required(`${at}.limits`, 'either minimum or maximum storage value is required, but neither was provided'),
    );
  const resources = { ...item.max, ...item.min, ...item.default, ...item.defaultRequest, ...item.maxLimitRequestRatio };
  return [...errors, ...sortedKeys(resources).flatMap((resource) => validateOrder(checked, resource, at))];
}

/** min ≤ default request ≤ default ≤ max. */
function validateOrder(item: LimitRangeItem, resource: string, at: string): FieldErrors {
  const [min, max] = [item.min?.[resource], item.max?.[resource]];
  const [request, limit] = [item.defaultRequest?.[resource], item.default?.[resource]];
  const ratio = item.maxLimitRequestRatio?.[resource];
  const errors: FieldErrors = [];
  const check = (
    low: string | undefined,
    high: string | undefined,
    field: string,
    value: string | undefined,
    words: string,
  ): void => {
    if (low === undefined || high === undefined || compareQuantities(low, high) <= 0) return;
    const [first = '', second = ''] = words.split(' > ');
    errors.push(invalid(`${at}.${field}[${resource}]`, value, `${first} ${low} is greater than ${second} ${high}`));
  };
  check(min, max, 'min', min, 'min value > max value');
  check(min, request, 'defaultRequest', request, 'min value > default request value');
  check(request, max, 'defaultRequest', request, 'default request value > max value');
  check(request, limit, 'defaultRequest', request, 'default request value > default limit value');
  check(min, limit, 'default', min, 'min value > default value');
  check(limit, max, 'default', max, 'default value > max value');
  if (ratio !== undefined && compareQuantities(ratio, '1') < 0)
    errors.push(invalid(`${at}.maxLimitRequestRatio[${resource}]`, ratio, `ratio ${ratio} is less than 1`));
  const [low, high] = [parseQuantity(min ?? '0').nanos, parseQuantity(max ?? '0').nanos];
  const isBounded = ratio !== undefined && min !== undefined && max !== undefined;
  if (isBounded && Number(parseQuantity(ratio).nanos) / 1e9 > Number(high) / Number(low)) {
    const text = `ratio ${ratio} is greater than max/min = ${(Number(high) / Number(low)).toFixed(6)}`;
    errors.push(invalid(`${at}.maxLimitRequestRatio[${resource}]`, ratio, text));
  }
  if (!isOvercommittable(resource) && request && limit && compareQuantities(request, limit) !== 0) {
    const text = `default value ${limit} must equal to defaultRequest value ${request} in ${resource}`;
    errors.push(invalid(`${at}.defaultRequest[${resource}]`, request, text));
  }
  return errors;
}
