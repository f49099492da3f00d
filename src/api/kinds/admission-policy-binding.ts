// What the bindings of validating and mutating admission policies share. Models pkg/apis/admissionregistration.
import { sortedKeys } from '../../lib/order.ts';
import { define, type Definition } from '../definition.ts';
import type { Kind } from '../kind.ts';
import { dns1123Subdomain, pathSegment } from '../names.ts';
import { AGE, ageOf, NAME, UNSET } from '../table.ts';
import type { ParamRef, ValidatingAdmissionPolicyBinding } from '../types.gen.ts';
import { complaints, forbiddenField, oneOf, required, type FieldErrors } from '../validation/field.ts';
import { validateLabelSelector } from '../validation/label-selector.ts';
import { defaultMatchResources, validateMatchResources } from '../validation/match-resources.ts';
import { validateObjectMeta } from '../validation/metadata.ts';

/** A mutating policy's binding has the same fields, except for `validationActions`. */
type Spec = Partial<ValidatingAdmissionPolicyBinding['spec']>;

export function definePolicyBinding(kind: Kind, validateOwnRules: (spec: Spec) => FieldErrors): Definition {
  const validate = (binding: ValidatingAdmissionPolicyBinding): FieldErrors => [
    ...validateObjectMeta(kind, binding),
    ...validateSpec(binding.spec),
    ...validateOwnRules(binding.spec),
  ];
  return define<ValidatingAdmissionPolicyBinding>({
    kind,
    setDefaults: ({ spec }) => defaultMatchResources(spec.matchResources),
    validate,
    validateUpdate: validate,
    table: {
      columns: [NAME, { name: 'PolicyName' }, { name: 'ParamRef' }, AGE],
      cells: (binding, now) => [
        binding.metadata.name,
        binding.spec.policyName,
        paramCell(binding.spec.paramRef),
        ageOf(binding, now),
      ],
    },
  });
}

/** Upstream prints a selector as a struct of Go. */
function paramCell({ name = '', namespace = '', selector }: ParamRef = {}): string {
  if (name !== '') return `${namespace === '' ? '*' : namespace}/${name}`;
  if (selector === undefined) return UNSET;
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const labels = sortedKeys(matchLabels).map((key) => `${key}: ${matchLabels[key]},`);
  const expressions = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${expressions.join('')}},}`;
}

function validateSpec({ policyName = '', paramRef, matchResources }: Spec): FieldErrors {
  return [
    ...(policyName === ''
      ? [required('spec.policyName')]
      : complaints('spec.policyName', policyName, dns1123Subdomain(policyName))),
    ...(paramRef === undefined ? [] : validateParamRef(paramRef, 'spec.paramRef')),
    ...validateMatchResources(matchResources, 'spec.matchResources'),
  ];
}

function validateParamRef(
  { name = '', selector, parameterNotFoundAction: action = '' }: ParamRef,
  path: string,
): FieldErrors {
  const both = name !== '' && selector !== undefined ? ['name', 'selector'] : [];
  const actionPath = `${path}.parameterNotFoundAction`;
  return [
    ...(name === '' ? [] : complaints(`${path}.name`, name, pathSegment(name))),
    ...both.map((field) => forbiddenField(`${path}.${field}`, 'name and selector are mutually exclusive')),
    ...validateLabelSelector(selector, `${path}.selector`),
    ...(name === '' && selector === undefined ? [required(path, 'one of name or selector must be specified')] : []),
    ...(action === '' ? [required(actionPath)] : oneOf(actionPath, action, ['Deny', 'Allow'])),
  ];
}
