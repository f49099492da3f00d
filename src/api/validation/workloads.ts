// Models pkg/apis/apps/validation for deployments and replica sets.
import { deepEqual } from '../../lib/json.ts';
import { percentOf } from '../int-or-string.ts';
import type { Kind } from '../kind.ts';
import { DEPLOYMENT } from '../kinds/deployment/kind.ts';
import { REPLICA_SET } from '../kinds/replica-set/kind.ts';
import { percent } from '../names.ts';
import type {
  Deployment,
  DeploymentStrategy,
  IntOrString,
  LabelSelector,
  PodTemplateSpec,
  ReplicaSet,
  Scale,
} from '../types.gen.ts';
import type { FieldErrors } from './field.ts';
import {
  IMMUTABLE,
  NOT_NEGATIVE,
  complaints,
  forbiddenField,
  invalid,
  notNegative,
  notSupported,
  required,
} from './field.ts';
import { goDump } from './go-dump.ts';
import { isEmptySelector, validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { tryLabelSelector, validateEndless, validatePodTemplate, validateTemplateLabels } from './pod-template.ts';

export function validateDeployment(deployment: Deployment, kind: Kind = DEPLOYMENT): FieldErrors {
  return [...validateObjectMeta(kind, deployment), ...validateDeploymentSpec(deployment)];
}

export function validateDeploymentUpdate(next: Deployment, old: Deployment): FieldErrors {
  return [
    ...validateObjectMetaUpdate(next, old),
    ...validateDeploymentSpec(next),
    ...validateSelectorUpdate(next.spec.selector, old.spec.selector),
  ];
}

function validateDeploymentSpec({ spec }: Deployment): FieldErrors {
  const errors = notNegative('spec.replicas', spec.replicas);
  errors.push(...validateSelectorAndTemplate(spec.selector, spec.template));
  errors.push(...validateStrategy(spec.strategy, 'spec.strategy'));
  errors.push(...notNegative('spec.minReadySeconds', spec.minReadySeconds));
  errors.push(...notNegative('spec.revisionHistoryLimit', spec.revisionHistoryLimit));
  const deadline = spec.progressDeadlineSeconds;
  errors.push(...notNegative('spec.progressDeadlineSeconds', deadline));
  if (deadline !== undefined && deadline <= (spec.minReadySeconds ?? 0)) {
    errors.push(invalid('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'));
  }
  return errors;
}

/** Both kinds use the Deployment's rules and texts for selectors. */
function validateSelectorAndTemplate(selector: LabelSelector | undefined, template: PodTemplateSpec): FieldErrors {
  const errors: FieldErrors = [];
  if (selector === undefined) errors.push(required('spec.selector'));
  else {
    errors.push(...validateLabelSelector(selector, 'spec.selector'));
    if (isEmptySelector(selector)) {
      errors.push(invalid('spec.selector', selector, 'empty selector is invalid for deployment'));
    }
  }
  const parsed = tryLabelSelector(selector);
  if (parsed === undefined) return [...errors, invalid('spec.selector', selector, 'invalid label selector')];
  return [
    ...errors,
    ...validateTemplateLabels(parsed, template, 'spec.template'),
    ...validatePodTemplate(template, 'spec.template'),
    ...validateEndless(template, 'spec.template', 'ReplicaSet'),
  ];
}

function validateStrategy(strategy: DeploymentStrategy | undefined, path: string): FieldErrors {
  const { type = '', rollingUpdate } = strategy ?? {};
  switch (type) {
    case 'Recreate':
      return rollingUpdate === undefined
        ? []
        : [forbiddenField(`${path}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'")];
    case 'RollingUpdate': {
      const at = `${path}.rollingUpdate`;
      if (rollingUpdate === undefined) {
        return [required(at, 'this should be defaulted and never be nil')];
      }
      const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate;
      const errors = [
        ...validatePositiveIntOrPercent(maxUnavailable, `${at}.maxUnavailable`),
        ...validatePositiveIntOrPercent(maxSurge, `${at}.maxSurge`),
      ];
      if (isZero(maxUnavailable) && isZero(maxSurge)) {
        errors.push(invalid(`${at}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0'));
      }
      return [...errors, ...atMostAll(maxUnavailable, `${at}.maxUnavailable`)];
    }
    case '':
      return [required(path)];
    default:
      return [notSupported(path, goDump('DeploymentStrategy', strategy), ['Recreate', 'RollingUpdate'])];
  }
}

/** Go reads a string that is neither a percentage nor an integer as 0. */
export function isZero(value: IntOrString): boolean {
  return !/^[+-]?0*[1-9]\d*$/.test(String(percentOf(value) ?? value));
}

export function validatePositiveIntOrPercent(value: IntOrString, path: string): FieldErrors {
  if (typeof value === 'string') return complaints(path, value, percent(value));
  return value < 0 ? [invalid(path, value, NOT_NEGATIVE)] : [];
}

function atMostAll(value: IntOrString, path: string): FieldErrors {
  return (percentOf(value) ?? 0) > 100 ? [invalid(path, value, 'must not be greater than 100%')] : [];
}

/** Each value is a number of pods or a part of them. */
export function validatePartOfAll(values: Readonly<Record<string, IntOrString>>): FieldErrors {
  const entries = Object.entries(values);
  return [
    ...entries.flatMap(([path, value]) => validatePositiveIntOrPercent(value, path)),
    ...entries.flatMap(([path, value]) => atMostAll(value, path)),
  ];
}

export function validateReplicaSet(replicaSet: ReplicaSet): FieldErrors {
  return [...validateObjectMeta(REPLICA_SET, replicaSet), ...validateReplicaSetSpec(replicaSet)];
}

export function validateReplicaSetUpdate(next: ReplicaSet, old: ReplicaSet): FieldErrors {
  return [
    ...validateObjectMetaUpdate(next, old),
    ...validateReplicaSetSpec(next),
    ...validateSelectorUpdate(next.spec.selector, old.spec.selector),
  ];
}

function validateReplicaSetSpec({ spec }: ReplicaSet): FieldErrors {
  return [
    ...notNegative('spec.replicas', spec.replicas),
    ...notNegative('spec.minReadySeconds', spec.minReadySeconds),
    ...validateSelectorAndTemplate(spec.selector, spec.template ?? { spec: { containers: [] } }),
  ];
}

function validateSelectorUpdate(next: LabelSelector | undefined, old: LabelSelector | undefined): FieldErrors {
  return deepEqual(next, old) ? [] : [invalid('spec.selector', next, IMMUTABLE)];
}

/** Counts in the status cannot be negative. */
export function validateCounts(status: object | undefined, names: readonly string[]): FieldErrors {
  const counts = (status ?? {}) as Readonly<Record<string, number | undefined>>;
  return names.flatMap((name) => notNegative(`status.${name}`, counts[name]));
}

/** Pods in these states are among all pods, and the available pods are among the ready ones. */
export function validateSubsets(status: object | undefined, names: readonly string[], prefix: string): FieldErrors {
  const counts = (status ?? {}) as Readonly<Record<string, number | undefined>>;
  const atMost = (name: string, all: string): FieldErrors => {
    const count = counts[name] ?? 0;
    const detail = `cannot be greater than ${prefix}${all}`;
    return count > (counts[all] ?? 0) ? [invalid(`status.${name}`, count, detail)] : [];
  };
  return [...names.flatMap((name) => atMost(name, 'replicas')), ...atMost('availableReplicas', 'readyReplicas')];
}

export function validateCollisionCount(
  next: { readonly collisionCount?: number } | undefined,
  old: { readonly collisionCount?: number } | undefined,
): FieldErrors {
  const count = next?.collisionCount ?? 0;
  return count < (old?.collisionCount ?? 0) ? [invalid('status.collisionCount', count, 'cannot be decremented')] : [];
}

export function validateScale(scale: Scale): FieldErrors {
  return notNegative('spec.replicas', scale.spec.replicas);
}
