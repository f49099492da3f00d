// Models pkg/apis/admissionregistration/validation.
import { problemsOf } from '../../cel/admission.ts';
import { compilePolicy, type CompiledPolicy } from '../../cel/policy.ts';
import { qualifiedName } from '../../names.ts';
import type { ValidatingAdmissionPolicy } from '../../types.gen.ts';
import { complaints, duplicate, invalid, oneOf, required, type FieldErrors } from '../../validation/field.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { validateExpression, validatePolicySpec } from '../admission-policy.ts';
import { VALIDATING_ADMISSION_POLICY } from './kind.ts';

const MAX_ANNOTATIONS = 20;
const MAX_ANNOTATION_EXPRESSION = 5 * 1024;
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];

export function validatePolicy(policy: ValidatingAdmissionPolicy): FieldErrors {
  const { variables, validations, annotations } = compilePolicy(policy.spec);
  const empty = validations.length + annotations.length === 0 ? ['validations', 'auditAnnotations'] : [];
  return [
    ...validateObjectMeta(VALIDATING_ADMISSION_POLICY, policy),
    ...validatePolicySpec(policy.spec, variables),
    ...empty.map((name) => required(`spec.${name}`, 'validations or auditAnnotations must contain at least one item')),
    ...validations.flatMap((validation, i) => validateValidation(validation, `spec.validations[${i}]`)),
    ...validateAnnotations(policy, annotations),
  ];
}

function validateValidation(
  { given, test, message: computed }: CompiledPolicy['validations'][number],
  path: string,
): FieldErrors {
  const { message = '', reason } = given;
  const errors = validateExpression(test, path, 'expression');
  if (computed?.text.trim() === '')
    errors.push(invalid(`${path}.messageExpression`, computed.text, 'must be non-empty if specified'));
  else if (computed !== undefined) errors.push(...problemsOf(`${path}.messageExpression`, computed));
  if (message !== '' && message.trim() === '')
    errors.push(invalid(`${path}.message`, message, 'must be non-empty if specified'));
  else if (/[\n\r]/.test(message.trim()))
    errors.push(invalid(`${path}.message`, message, 'must not contain line breaks'));
  return reason === undefined ? errors : [...errors, ...oneOf(`${path}.reason`, reason, REASONS)];
}

function validateAnnotations(
  { metadata, spec }: ValidatingAdmissionPolicy,
  annotations: CompiledPolicy['annotations'],
): FieldErrors {
  const errors: FieldErrors = [];
  if (annotations.length > MAX_ANNOTATIONS)
    errors.push(
      invalid(
        'spec.auditAnnotations',
        spec.auditAnnotations,
        `must not have more than ${MAX_ANNOTATIONS} auditAnnotations`,
      ),
    );
  const seen = new Set<string>();
  for (const [i, { key, value }] of annotations.entries()) {
    const [path, name] = [`spec.auditAnnotations[${i}]`, `${metadata.name}/${key}`];
    errors.push(...complaints(`${path}.key`, name, qualifiedName(name)));
    if (value.text.trim().length <= MAX_ANNOTATION_EXPRESSION)
      errors.push(...validateExpression(value, path, 'valueExpression'));
    else
      errors.push(required(`${path}.valueExpression`, `must not exceed ${MAX_ANNOTATION_EXPRESSION} bytes in length`));
    if (seen.has(key)) errors.push(duplicate(`${path}.key`, key));
    seen.add(key);
  }
  return errors;
}

export function validatePolicyStatus({ status = {} }: ValidatingAdmissionPolicy): FieldErrors {
  const { typeChecking: { expressionWarnings = [] } = {}, conditions = [] } = status;
  const needed = (field: string, value: string | null | undefined): FieldErrors =>
    (value ?? '').trim() === '' ? [required(field)] : [];
  return [
    ...expressionWarnings.flatMap(({ warning, fieldRef }, i) => {
      const path = `status.typeChecking.expressionWarnings[${i}]`;
      return [...needed(`${path}.warning`, warning), ...needed(`${path}.fieldRef`, fieldRef)];
    }),
    ...conditions.flatMap(({ type, status: state, lastTransitionTime, reason }, i) => {
      const path = `status.conditions[${i}]`;
      return [
        ...(conditions.findIndex((other) => other.type === type) < i ? [duplicate(`${path}.type`, type)] : []),
        ...complaints(`${path}.type`, type, qualifiedName(type)),
        ...oneOf(`${path}.status`, state, ['False', 'True', 'Unknown']),
        ...needed(`${path}.lastTransitionTime`, lastTransitionTime),
        ...needed(`${path}.reason`, reason),
      ];
    }),
  ];
}
