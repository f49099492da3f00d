// The scale subresource of a custom kind. Models apiextensions-apiserver/pkg/registry/customresource.
import { isInt64 } from '../../lib/json-int64.ts';
import { isObject } from '../../lib/json.ts';
import { MAX_DEPTH } from '../../lib/limits.ts';
import type { Scaler } from '../custom-type.ts';
import { goValue } from '../../lib/go-value.ts';
import { internalError, quote } from '../status.ts';
import type { CustomResourceSubresourceScale as Paths, KubeObject } from '../types.gen.ts';
import { invalid, type FieldErrors } from '../validation/field.ts';

const MAX_REPLICAS = 2_147_483_647;

export function createScaler({ specReplicasPath, statusReplicasPath, labelSelectorPath = '' }: Paths): Scaler {
  return {
    scaleOf(object, needsReplicas) {
      const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
      const wanted = valueAt(object, specReplicasPath);
      if (wanted === undefined && needsReplicas)
        throw internalError(`the spec replicas field ${quote(specReplicasPath)} does not exist`);
      const selector = labelSelectorPath === '' ? undefined : valueAt(object, labelSelectorPath);
      const replicas = countOf(wanted);
      return {
        kind: 'Scale',
        apiVersion: 'autoscaling/v1',
        metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
        spec: replicas === 0 ? {} : { replicas },
        status: {
          replicas: countOf(valueAt(object, statusReplicasPath)),
          ...(typeof selector === 'string' && selector !== '' && { selector }),
        },
      };
    },
    missingIn: (object) => (valueAt(object, specReplicasPath) === undefined ? specReplicasPath : undefined),
    // The path starts below the root, so the result is still an object of the kind.
    withReplicas: (object, replicas) => withValue(object, stepsOf(specReplicasPath), replicas) as KubeObject,
  };
}

/** `onlyStatus`: the write cannot change the spec. */
export function validateScalePaths(object: KubeObject, paths: Paths | undefined, onlyStatus: boolean): FieldErrors {
  if (paths === undefined) return [];
  const { specReplicasPath, statusReplicasPath, labelSelectorPath = '' } = paths;
  const selector = labelSelectorPath === '' ? '' : (valueAt(object, labelSelectorPath) ?? '');
  return [
    ...(onlyStatus ? [] : validateCount(object, specReplicasPath)),
    ...validateCount(object, statusReplicasPath),
    ...(typeof selector === 'string'
      ? []
      : [invalid(labelSelectorPath, '', mismatch(labelSelectorPath, selector, 'string'))]),
  ];
}

function validateCount(object: KubeObject, path: string): FieldErrors {
  const steps = stepsOf(path);
  const outer = steps.map((_, i) => valueAt(object, `.${steps.slice(0, i).join('.')}`)).slice(1);
  const blocker = outer.find((value) => value !== undefined && value !== null && !isObject(value));
  if (blocker !== undefined) return [invalid(path, 0, mismatch(path, blocker, 'map[string]interface{}'))];
  const count = valueAt(object, path) ?? 0;
  if (!isInt64(count) || !Number.isInteger(Number(count))) return [invalid(path, 0, mismatch(path, count, 'int64'))];
  if (count < 0) return [invalid(path, count, 'should be a non-negative integer')];
  return count > MAX_REPLICAS ? [invalid(path, count, `should be less than or equal to ${MAX_REPLICAS}`)] : [];
}

function mismatch(path: string, value: unknown, wanted: string): string {
  const scalar = {
    string: 'string',
    boolean: 'bool',
    bigint: 'int64',
    number: Number.isInteger(value) ? 'int64' : 'float64',
  };
  const other = Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
  const [, type = other] = Object.entries(scalar).find(([name]) => name === typeof value) ?? [];
  return `${path} accessor error: ${goValue(value)} is of the type ${type}, expected ${wanted}`;
}

const stepsOf = (path: string): string[] => path.slice(1).split('.', MAX_DEPTH);
const countOf = (value: unknown): number => (isInt64(value) ? Number(value) : 0);

function valueAt(object: object, path: string): unknown {
  return stepsOf(path).reduce<unknown>(
    (value, name) => (isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined),
    object,
  );
}

function withValue(outer: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  const object = isObject(outer) ? outer : {};
  return { ...object, [name]: withValue(Object.hasOwn(object, name) ? object[name] : undefined, rest, value) };
}
