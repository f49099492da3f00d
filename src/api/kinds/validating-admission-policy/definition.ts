import { define } from '../../definition.ts';
import { dropStatus, keepStatus } from '../../strategy/strategy.ts';
import type { ValidatingAdmissionPolicy } from '../../types.gen.ts';
import { defaultPolicy, policyTable } from '../admission-policy.ts';
import { VALIDATING_ADMISSION_POLICY } from './kind.ts';
import { validatePolicy, validatePolicyStatus } from './validation.ts';

export const validatingAdmissionPolicyDefinition = define<ValidatingAdmissionPolicy>({
  kind: VALIDATING_ADMISSION_POLICY,
  setDefaults: defaultPolicy,
  prepareForCreate: dropStatus,
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate({ metadata }, { metadata: { labels, annotations, finalizers, ownerReferences } }) {
    Object.assign(metadata, { labels, annotations, finalizers, ownerReferences });
  },
  validate: validatePolicy,
  validateUpdate: validatePolicy,
  validateStatusUpdate: validatePolicyStatus,
  table: policyTable('Validations', ({ spec }: ValidatingAdmissionPolicy) => spec.validations),
});
