// Models pkg/apis/admissionregistration/validation.
import { problemsOf, validateMatchConditions, type Compiled } from '../../cel/admission.ts';
import { compilePolicy, type CompiledPolicy } from '../../cel/policy.ts';
import { RESERVED } from '../../cel/schema.ts';
import { dns1035Label, dns1123Subdomain, qualifiedName } from '../../names.ts';
import type { ParamKind, ValidatingAdmissionPolicy } from '../../types.gen.ts';
import { complaints, duplicate, invalid, oneOf, required, type FieldErrors } from '../../validation/field.ts';
import { validateMatchResources } from '../../validation/match-resources.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { VALIDATING_ADMISSION_POLICY } from './kind.ts';

const MAX_ANNOTATIONS = 20;
const MAX_ANNOTATION_EXPRESSION = 5 * 1024;
const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge'];

export function validatePolicy(policy: ValidatingAdmissionPolicy): FieldErrors {
  const { failurePolicy, paramKind, matchConstraints, matchConditions } = policy.spec;
  const { variables, validations, annotations } = compilePolicy(policy.spec);
  const errors = [
    ...validateObjectMeta(VALIDATING_ADMISSION_POLICY, policy),
    ...oneOf('spec.failurePolicy', failurePolicy, ['Fail', 'Ignore']),
    ...(paramKind === undefined ? [] : validateParamKind(paramKind)),
    ...validateMatchResources(matchConstraints, 'spec.matchConstraints'),
  ];
  if (matchConstraints === undefined) errors.push(required('spec.matchConstraints'));
  else if ((matchConstraints.resourceRules ?? []).length === 0)
    errors.push(required('spec.matchConstraints.resourceRules'));
  const empty = validations.length + annotations.length === 0 ? ['validations', 'auditAnnotations'] : [];
  return [
    ...errors,
    ...validateMatchConditions(matchConditions, 'spec.matchConditions', paramKind !== undefined),
    ...variables.flatMap(([name, compiled], i) => validateVariable(name, compiled, `spec.variables[${i}]`)),
    ...empty.map((name) => required(`spec.${name}`, 'validations or auditAnnotations must contain at least one item')),
    ...validations.flatMap((validation, i) => validateValidation(validation, `spec.validations[${i}]`)),
    ...validateAnnotations(policy, annotations),
  ];
}

function validateParamKind({ apiVersion = '', kind = '' }: ParamKind): FieldErrors {
  const joined = (field: string, value: string, problems: readonly string[], prefix = ''): FieldErrors =>
    problems.length === 0 ? [] : [invalid(field, value, prefix + problems.join(','))];
  const [path, kindPath] = ['spec.paramKind.apiVersion', 'spec.paramKind.kind'];
  const [version = '', group = '', rest] = apiVersion.split('/').reverse();
  const ofKind =
    kind === ''
      ? [required(kindPath)]
      : joined(kindPath, kind, dns1035Label(kind.toLowerCase()), 'may have mixed case, but should otherwise match: ');
  if (apiVersion === '') return [required(path), ...ofKind];
  if (rest !== undefined)
    return [invalid(path, apiVersion, `unexpected GroupVersion string: ${apiVersion}`), ...ofKind];
  return [
    ...(group === '' ? [] : joined(path, group, dns1123Subdomain(group))),
    ...(version === ''
      ? [invalid(path, apiVersion, 'version must be specified')]
      : joined(path, version, dns1035Label(version))),
    ...ofKind,
  ];
}

function validateExpression(compiled: Compiled, path: string, name: string): FieldErrors {
  const field = `${path}.${name}`;
  return compiled.text.trim() === '' ? [required(field, `${name} is not specified`)] : problemsOf(field, compiled);
}

function validateVariable(name: string, compiled: Compiled, path: string): FieldErrors {
  const errors = validateExpression(compiled, path, 'expression');
  if (name.trim() === '') return [required(`${path}.name`, 'name is not specified'), ...errors];
  const isIdentifier = /^[a-z_]\w*$/i.test(name) && !RESERVED.has(name);
  return isIdentifier ? errors : [invalid(`${path}.name`, name, 'must be a valid CEL identifier'), ...errors];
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
