// What validating and mutating admission policies share. Models pkg/apis/admissionregistration.
import { problemsOf, validateMatchConditions, type Compiled } from '../cel/admission.ts';
import type { CompiledPolicy } from '../cel/policy.ts';
import { RESERVED } from '../cel/schema.ts';
import type { Mutable } from '../defaults/mutable.ts';
import { dns1035Label, dns1123Subdomain } from '../names.ts';
import { AGE, ageOf, count, NAME, UNSET } from '../table.ts';
import type { MatchResources, MutatingAdmissionPolicy, ParamKind, ValidatingAdmissionPolicy } from '../types.gen.ts';
import { invalid, oneOf, required, type FieldErrors } from '../validation/field.ts';
import { defaultMatchResources, validateMatchResources } from '../validation/match-resources.ts';

export type AdmissionPolicy = MutatingAdmissionPolicy | ValidatingAdmissionPolicy;

export function defaultPolicy({ spec }: Mutable<AdmissionPolicy>): void {
  spec.failurePolicy ??= 'Fail';
  defaultMatchResources(spec.matchConstraints);
}

export function policyTable<T extends AdmissionPolicy>(
  column: string,
  rulesOf: (policy: T) => readonly unknown[] | undefined,
) {
  return {
    columns: [NAME, count(column), { name: 'ParamKind' }, AGE],
    cells(policy: T, now: number) {
      const { paramKind } = policy.spec;
      const params = paramKind === undefined ? UNSET : `${paramKind.apiVersion}/${paramKind.kind}`;
      return [policy.metadata.name, rulesOf(policy)?.length ?? 0, params, ageOf(policy, now)];
    },
  };
}

/** `constraintErrors` are the kind's own, which upstream reports before those of the expressions. */
export function validatePolicySpec(
  { failurePolicy, paramKind, matchConstraints, matchConditions }: AdmissionPolicy['spec'],
  variables: CompiledPolicy['variables'],
  constraintErrors: FieldErrors = [],
): FieldErrors {
  const errors = [
    ...oneOf('spec.failurePolicy', failurePolicy, ['Fail', 'Ignore']),
    ...(paramKind === undefined ? [] : validateParamKind(paramKind)),
    ...validateMatchResources(matchConstraints, 'spec.matchConstraints'),
  ];
  if (matchConstraints === undefined) errors.push(required('spec.matchConstraints'));
  else if ((matchConstraints.resourceRules ?? []).length === 0)
    errors.push(required('spec.matchConstraints.resourceRules'));
  return [
    ...errors,
    ...constraintErrors,
    ...validateMatchConditions(matchConditions, 'spec.matchConditions', paramKind !== undefined),
    ...variables.flatMap(([name, compiled], i) => validateVariable(name, compiled, `spec.variables[${i}]`)),
  ];
}

/** A deletion has no object to mutate. */
export function validateMutatingOperations(match: MatchResources | undefined, path: string): FieldErrors {
  return (match?.resourceRules ?? [])
    .flatMap(({ operations = [] }) => operations)
    .flatMap((operation) => oneOf(`${path}.resourceRules.operations`, operation, ['*', 'CONNECT', 'CREATE', 'UPDATE']));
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

export function validateExpression(compiled: Compiled, path: string, name: string): FieldErrors {
  const field = `${path}.${name}`;
  return compiled.text.trim() === '' ? [required(field, `${name} is not specified`)] : problemsOf(field, compiled);
}

function validateVariable(name: string, compiled: Compiled, path: string): FieldErrors {
  const errors = validateExpression(compiled, path, 'expression');
  if (name.trim() === '') return [required(`${path}.name`, 'name is not specified'), ...errors];
  const isIdentifier = /^[a-z_]\w*$/i.test(name) && !RESERVED.has(name);
  return isIdentifier ? errors : [invalid(`${path}.name`, name, 'must be a valid CEL identifier'), ...errors];
}
