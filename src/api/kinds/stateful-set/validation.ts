// Models ValidateStatefulSet and ValidateStatefulSetUpdate of pkg/apis/apps/validation.
import { deepEqual } from '../../../lib/json.ts';
import { dns1123Label } from '../../names.ts';
import type {
  PodTemplateSpec,
  StatefulSet,
  StatefulSetSpec,
  StatefulSetUpdateStrategy,
  Volume,
} from '../../types.gen.ts';
import type { FieldErrors } from '../../validation/field.ts';
import { complaints, forbiddenField, invalid, notNegative, notSupported, required } from '../../validation/field.ts';
import { goDump } from '../../validation/go-dump.ts';
import { isEmptySelector, validateLabelSelector } from '../../validation/label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from '../../validation/metadata.ts';
import {
  tryLabelSelector,
  validateEndless,
  validatePodTemplate,
  validateTemplateLabels,
} from '../../validation/pod-template.ts';
import { validateVolumeClaimSpec } from '../../validation/volume-claim.ts';
import { isZero, validatePartOfAll } from '../../validation/workloads.ts';
import { STATEFUL_SET } from './kind.ts';

export function validateStatefulSet(statefulSet: StatefulSet): FieldErrors {
  return [...validateObjectMeta(STATEFUL_SET, statefulSet), ...validateSpec(statefulSet.spec, true)];
}

/** The fields that an update may change, as the message lists them. */
const MUTABLE: readonly (keyof StatefulSetSpec)[] = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
];

export function validateStatefulSetUpdate(next: StatefulSet, old: StatefulSet): FieldErrors {
  const errors = [...validateObjectMetaUpdate(next, old), ...validateSpec(next.spec, false)];
  const fixed = Object.keys({ ...old.spec, ...next.spec }) as (keyof StatefulSetSpec)[];
  if (fixed.some((name) => !MUTABLE.includes(name) && !deepEqual(next.spec[name], old.spec[name]))) {
    const names = MUTABLE.map((name) => `'${name}'`);
    errors.push(
      forbiddenField(
        'spec',
        `updates to statefulset spec for fields other than ${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''} are forbidden`,
      ),
    );
  }
  return errors;
}

function validateSpec(spec: StatefulSetSpec, isNew: boolean): FieldErrors {
  const { podManagementPolicy = '', selector, serviceName = '', template } = spec;
  const errors: FieldErrors = [];
  if (podManagementPolicy === '') errors.push(required('spec.podManagementPolicy'));
  else if (podManagementPolicy !== 'OrderedReady' && podManagementPolicy !== 'Parallel') {
    errors.push(invalid('spec.podManagementPolicy', podManagementPolicy, "must be 'OrderedReady' or 'Parallel'"));
  }
  errors.push(...validateStrategy(spec.updateStrategy ?? {}, 'spec.updateStrategy'));
  errors.push(...validateRetention(spec));
  if (isNew) {
    (spec.volumeClaimTemplates ?? []).forEach((claim, i) => {
      errors.push(...validateVolumeClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${i}].spec`));
    });
  }
  errors.push(
    ...notNegative('spec.replicas', spec.replicas),
    ...notNegative('spec.minReadySeconds', spec.minReadySeconds),
  );
  errors.push(...notNegative('spec.ordinals.start', spec.ordinals?.start));
  if (isNew && serviceName !== '')
    errors.push(...complaints('spec.serviceName', serviceName, dns1123Label(serviceName)));
  if (selector === undefined) errors.push(required('spec.selector'));
  else {
    errors.push(...validateLabelSelector(selector, 'spec.selector'));
    if (isEmptySelector(selector)) {
      errors.push(invalid('spec.selector', selector, 'empty selector is invalid for statefulset'));
    }
  }
  const parsed = tryLabelSelector(selector);
  if (parsed === undefined) errors.push(invalid('spec.selector', selector, ''));
  else {
    errors.push(...validateTemplateLabels(parsed, template, 'spec.template'));
    errors.push(...validatePodTemplate(completeTemplate(spec), 'spec.template'));
  }
  return [...errors, ...validateEndless(template, 'spec.template', 'StatefulSet')];
}

function validateStrategy(strategy: StatefulSetUpdateStrategy, path: string): FieldErrors {
  const { type = '', rollingUpdate } = strategy;
  const at = `${path}.rollingUpdate`;
  switch (type) {
    case '':
      return [required(path)];
    case 'OnDelete':
      return rollingUpdate === undefined
        ? []
        : [
            invalid(
              at,
              goDump('RollingUpdateStatefulSet', rollingUpdate),
              "only allowed for updateStrategy 'RollingUpdate'",
            ),
          ];
    case 'RollingUpdate': {
      const errors = notNegative(`${at}.partition`, rollingUpdate?.partition);
      const { maxUnavailable } = rollingUpdate ?? {};
      if (maxUnavailable === undefined) return errors;
      errors.push(...validatePartOfAll({ [`${at}.maxUnavailable`]: maxUnavailable }));
      if (isZero(maxUnavailable)) errors.push(invalid(`${at}.maxUnavailable`, maxUnavailable, 'cannot be 0'));
      return errors;
    }
    default:
      return [invalid(path, goDump('StatefulSetUpdateStrategy', strategy), "must be 'RollingUpdate' or 'OnDelete'")];
  }
}

function validateRetention({ persistentVolumeClaimRetentionPolicy: policy = {} }: StatefulSetSpec): FieldErrors {
  return (['whenDeleted', 'whenScaled'] as const).flatMap((name) => {
    const value = policy[name] ?? 'Retain';
    const path = `spec.persistentVolumeClaimRetentionPolicy.${name}`;
    return value === 'Retain' || value === 'Delete' ? [] : [notSupported(path, value, ['Retain', 'Delete'])];
  });
}

/** The pods get a volume for each claim, and the controller chooses their hostname. */
function completeTemplate({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec {
  const { hostname: _hostname, subdomain: _subdomain, ...spec } = template.spec;
  const names = new Set(
    volumeClaimTemplates.map(({ metadata }) => (metadata as Partial<typeof metadata> | undefined)?.name ?? ''),
  );
  const claims = [...names].map((name): Volume => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (spec.volumes ?? []).filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...spec, volumes: [...claims, ...others] } };
}
