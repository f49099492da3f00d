import { define } from '../../definition.ts';
import { dropStatus, keepStatus } from '../../strategy/strategy.ts';
import { AGE, ageOf, count, NAME, UNSET } from '../../table.ts';
import type { ValidatingAdmissionPolicy } from '../../types.gen.ts';
import { defaultMatchResources } from '../../validation/match-resources.ts';
import { VALIDATING_ADMISSION_POLICY } from './kind.ts';
import { validatePolicy, validatePolicyStatus } from './validation.ts';

export const validatingAdmissionPolicyDefinition = define<ValidatingAdmissionPolicy>({
  kind: VALIDATING_ADMISSION_POLICY,
  setDefaults({ spec }) {
    spec.failurePolicy ??= 'Fail';
    defaultMatchResources(spec.matchConstraints);
  },
  prepareForCreate: dropStatus,
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate({ metadata }, { metadata: { labels, annotations, finalizers, ownerReferences } }) {
    Object.assign(metadata, { labels, annotations, finalizers, ownerReferences });
  },
  validate: validatePolicy,
  validateUpdate: validatePolicy,
  validateStatusUpdate: validatePolicyStatus,
  table: {
    columns: [NAME, count('Validations'), { name: 'ParamKind' }, AGE],
    cells(policy, now) {
      const { validations = [], paramKind } = policy.spec;
      const params = paramKind === undefined ? UNSET : `${paramKind.apiVersion}/${paramKind.kind}`;
      return [policy.metadata.name, validations.length, params, ageOf(policy, now)];
    },
  },
});
