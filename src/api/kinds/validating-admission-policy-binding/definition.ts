import { duplicate, invalid, oneOf, required, type FieldErrors } from '../../validation/field.ts';
import { definePolicyBinding } from '../admission-policy-binding.ts';
import { VALIDATING_ADMISSION_POLICY_BINDING } from './kind.ts';

export const validatingAdmissionPolicyBindingDefinition = definePolicyBinding(
  VALIDATING_ADMISSION_POLICY_BINDING,
  (spec) => validateActions(spec.validationActions ?? [], 'spec.validationActions'),
);

function validateActions(actions: readonly string[], path: string): FieldErrors {
  if (actions.length === 0) return [required(path, 'at least one validation action is required')];
  const errors = actions.flatMap((action, i) => [
    ...oneOf(`${path}[${i}]`, action, ['Audit', 'Deny', 'Warn']),
    ...(actions.indexOf(action) < i ? [duplicate(`${path}[${i}]`, action)] : []),
  ]);
  if (!actions.includes('Deny') || !actions.includes('Warn')) return errors;
  const reason = 'repeating the same validation failure information in the API response and headers serves no purpose';
  return [...errors, invalid(path, actions, `must not contain both Deny and Warn (${reason})`)];
}
