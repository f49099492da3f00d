// Models the mutating policy's part of pkg/apis/admissionregistration.
import { problemsOf, type Compiled } from '../../cel/admission.ts';
import { compileMutations } from '../../cel/mutation.ts';
import { define } from '../../definition.ts';
import type { MutatingAdmissionPolicy, Mutation } from '../../types.gen.ts';
import { invalid, notSupported, oneOf, required, type FieldErrors } from '../../validation/field.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { defaultPolicy, policyTable, validateMutatingOperations, validatePolicySpec } from '../admission-policy.ts';
import { MUTATING_ADMISSION_POLICY } from './kind.ts';

export const mutatingAdmissionPolicyDefinition = define<MutatingAdmissionPolicy>({
  kind: MUTATING_ADMISSION_POLICY,
  setDefaults: defaultPolicy,
  validate,
  validateUpdate: validate,
  table: policyTable('Mutations', ({ spec }: MutatingAdmissionPolicy) => spec.mutations),
});

function validate(policy: MutatingAdmissionPolicy): FieldErrors {
  const { spec } = policy;
  const { variables, mutations } = compileMutations(spec);
  return [
    ...validateObjectMeta(MUTATING_ADMISSION_POLICY, policy),
    ...validatePolicySpec(spec, variables, validateMutatingOperations(spec.matchConstraints, 'spec.matchConstraints')),
    ...(mutations.length === 0 ? [required('spec.mutations', 'mutations must contain at least one item')] : []),
    ...mutations.flatMap((compiled, i) => validateMutation(spec.mutations?.[i], compiled, `spec.mutations[${i}]`)),
    ...(spec.reinvocationPolicy
      ? oneOf('spec.reinvocationPolicy', spec.reinvocationPolicy, ['IfNeeded', 'Never'])
      : [required('spec.reinvocationPolicy')]),
  ];
}

const PATCH_TYPES = ['ApplyConfiguration', 'JSONPatch'];

function validateMutation(mutation: Mutation | undefined, compiled: Compiled, path: string): FieldErrors {
  if (!mutation?.patchType) return [required(`${path}.patchType`)];
  const { patchType } = mutation;
  if (!PATCH_TYPES.includes(patchType)) return [notSupported(`${path}.patchType`, patchType, PATCH_TYPES)];
  const field = patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration';
  const other = patchType === 'JSONPatch' ? 'applyConfiguration' : 'jsonPatch';
  const errors: FieldErrors = [];
  if (mutation[field] === undefined)
    errors.push(required(`${path}.${field}`, `must be specified when patchType is ${patchType}`));
  else if (compiled.text === '') errors.push(required(`${path}.${field}.expression`));
  else errors.push(...problemsOf(`${path}.${field}.expression`, compiled));
  if (mutation[other] !== undefined)
    errors.push(invalid(`${path}.${other}`, `{${other}}`, `must not be specified when patchType is ${patchType}`));
  return errors;
}
