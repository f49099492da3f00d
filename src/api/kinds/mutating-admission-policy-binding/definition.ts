import { definePolicyBinding } from '../admission-policy-binding.ts';
import { validateMutatingOperations } from '../admission-policy.ts';
import { MUTATING_ADMISSION_POLICY_BINDING } from './kind.ts';

export const mutatingAdmissionPolicyBindingDefinition = definePolicyBinding(MUTATING_ADMISSION_POLICY_BINDING, (spec) =>
  validateMutatingOperations(spec.matchResources, 'spec.matchResources'),
);
