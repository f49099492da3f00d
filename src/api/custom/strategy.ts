// The rules for writes of a custom resource. Models apiextensions-apiserver/pkg/registry/customresource/strategy.go.
import { deepClone, deepEqual, setOwn } from '../../lib/json.ts';
import { sortedStrings } from '../../lib/order.ts';
import type { Kind } from '../kind.ts';
import { apiVersionOf } from '../scheme.ts';
import { quote } from '../status.ts';
import type { Strategy } from '../strategy/strategy.ts';
import { applyDefaults } from '../structural/defaults.ts';
import { validateEmbedded } from '../structural/embedded.ts';
import { MAX_REPORTED } from '../structural/limits.ts';
import { validateListTypes } from '../structural/list-types.ts';
import { ratchetedRules, validateRules } from '../structural/rules.ts';
import { propertyOf, type Schema } from '../structural/schema.ts';
import { validateValue } from '../structural/validate-value.ts';
import type { CustomResourceSubresourceScale, KubeObject } from '../types.gen.ts';
import { invalid, type FieldErrors } from '../validation/field.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../validation/metadata.ts';
import { validateScalePaths } from './scale.ts';
import type { KubernetesRelease } from '../releases.ts';

type Resource = KubeObject & { readonly status?: unknown };

export function customStrategy(kind: Kind, schema: Schema, scale?: CustomResourceSubresourceScale): Strategy<Resource> {
  /** Duplicates that the stored object has do not block a change. */
  const withListsAndRules = (errors: FieldErrors, value: Resource, old?: Resource): FieldErrors => {
    const hadDuplicates = old !== undefined && validateListTypes(old, schema).length > 0;
    const all = [...errors, ...(hadDuplicates ? [] : validateListTypes(value, schema))];
    return [...all, ...validateRules({ value, schema, path: '', old }, all)].slice(0, MAX_REPORTED);
  };
  const validate = (object: Resource, old: Resource | undefined, release: KubernetesRelease): FieldErrors => {
    const wrongType = validateType(kind, object);
    if (wrongType.length > 0) return wrongType;
    const errors = [
      ...validateObjectMeta(kind, object),
      ...validateValue(object, schema, old, '', release),
      ...validateScalePaths(object, scale, false),
      ...validateEmbedded({ value: object, schema, path: '', old: undefined }),
    ];
    return withListsAndRules(errors, object, old);
  };
  return {
    setDefaults: (object) => applyDefaults(object, schema),
    prepareForCreate(object) {
      if (kind.hasStatus) delete object.status;
    },
    prepareForUpdate(next, old) {
      if (kind.hasStatus) setStatus(next, old.status);
    },
    prepareForStatusUpdate(next, old) {
      const { status } = next;
      for (const name of Object.keys(next)) Reflect.deleteProperty(next, name);
      for (const [name, value] of Object.entries(deepClone(old))) setOwn(next, name, value);
      setStatus(next, status);
      delete next.metadata.managedFields;
    },
    bumpsGeneration: (next, old) => !deepEqual({ ...next, metadata: undefined }, { ...old, metadata: undefined }),
    validate: (object, release) => validate(object, undefined, release),
    validateUpdate: validate,
    validateStatusUpdate(next, old, release) {
      const { status } = next;
      const errors = [
        ...validateObjectMetaUpdate(next, old),
        ...(status === undefined
          ? []
          : validateValue(status, propertyOf(schema, 'status') ?? {}, old.status, 'status', release)),
        ...validateScalePaths(next, scale, true),
      ];
      return withListsAndRules(errors, next, old);
    },
    warnings: ({ metadata }, isNew) =>
      isNew ? sortedStrings(metadata.finalizers ?? []).flatMap(finalizerWarning) : [],
    updateWarnings(next, old) {
      const known = new Set(old.metadata.finalizers);
      const added = sortedStrings(next.metadata.finalizers ?? []).filter((name) => !known.has(name));
      return [...ratchetedRules(next), ...added.flatMap(finalizerWarning)];
    },
  };
}

function validateType(kind: Kind, object: KubeObject): FieldErrors {
  const wanted = [
    ['kind', kind.kind],
    ['apiVersion', apiVersionOf(kind)],
  ] as const;
  return wanted.flatMap(([name, text]) =>
    object[name] === text ? [] : [invalid(name, object[name], `must be ${text}`)],
  );
}

function setStatus(object: { status?: unknown }, status: unknown): void {
  if (status === undefined) delete object.status;
  else object.status = status;
}

function finalizerWarning(name: string): string[] {
  if (name.includes('/') || ['kubernetes', 'orphan', 'foregroundDeletion'].includes(name)) return [];
  const path = name.includes('.') ? ' including a path (/)' : '';
  const advice = `prefer a domain-qualified finalizer name${path} to avoid accidental conflicts with other finalizer writers`;
  return [`metadata.finalizers: ${quote(name)}: ${advice}`];
}
