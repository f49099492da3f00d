// Models the binding's part of pkg/apis/admissionregistration.
import { sortedKeys } from '../../../lib/order.ts';
import { define } from '../../definition.ts';
import { dns1123Subdomain, pathSegment } from '../../names.ts';
import { AGE, ageOf, NAME, UNSET } from '../../table.ts';
import type { ParamRef, ValidatingAdmissionPolicyBinding } from '../../types.gen.ts';
import {
  complaints,
  duplicate,
  forbiddenField,
  invalid,
  oneOf,
  required,
  type FieldErrors,
} from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/label-selector.ts';
import { defaultMatchResources, validateMatchResources } from '../../validation/match-resources.ts';
import { validateObjectMeta } from '../../validation/metadata.ts';
import { VALIDATING_ADMISSION_POLICY_BINDING } from './kind.ts';

export const validatingAdmissionPolicyBindingDefinition = define<ValidatingAdmissionPolicyBinding>({
  kind: VALIDATING_ADMISSION_POLICY_BINDING,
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

function validate(binding: ValidatingAdmissionPolicyBinding): FieldErrors {
  const { policyName = '', paramRef, matchResources, validationActions = [] } = binding.spec;
  return [
    ...validateObjectMeta(VALIDATING_ADMISSION_POLICY_BINDING, binding),
    ...(policyName === ''
      ? [required('spec.policyName')]
      : complaints('spec.policyName', policyName, dns1123Subdomain(policyName))),
    ...(paramRef === undefined ? [] : validateParamRef(paramRef, 'spec.paramRef')),
    ...validateMatchResources(matchResources, 'spec.matchResources'),
    ...validateActions(validationActions, 'spec.validationActions'),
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
