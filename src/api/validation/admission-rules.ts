// Checks the rules that select requests for webhooks and policies. Models pkg/apis/admissionregistration/validation.
import type { Mutable } from '../defaults/mutable.ts';
import type { RuleWithOperations } from '../types.gen.ts';
import { invalid, oneOf, required, type FieldErrors } from './field.ts';

export function defaultRule(rule: Mutable<RuleWithOperations>): void {
  rule.scope ??= '*';
}

export function validateRuleWithOperations(rule: RuleWithOperations, path: string): FieldErrors {
  const { operations = [], apiGroups = [], apiVersions = [], resources = [], scope = '*' } = rule;
  return [
    ...validateList(operations, `${path}.operations`, 'operations'),
    ...operations.flatMap((operation, i) =>
      oneOf(`${path}.operations[${i}]`, operation, ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']),
    ),
    ...validateList(apiGroups, `${path}.apiGroups`, 'API groups'),
    ...validateList(apiVersions, `${path}.apiVersions`, 'API versions'),
    ...apiVersions.flatMap((version, i) => (version === '' ? [required(`${path}.apiVersions[${i}]`)] : [])),
    ...validateResources(resources, `${path}.resources`),
    ...oneOf(`${path}.scope`, scope, ['*', 'Cluster', 'Namespaced']),
  ];
}

function validateList(values: readonly string[], path: string, noun: string): FieldErrors {
  if (values.length === 0) return [required(path)];
  if (values.length === 1 || !values.includes('*')) return [];
  return [invalid(path, values, `if '*' is present, must not specify other ${noun}`)];
}

function validateResources(resources: readonly string[], path: string): FieldErrors {
  if (resources.length === 0) return [required(path)];
  const earlier = new Set<string>();
  const errors = resources.flatMap((resource, i) => {
    if (resource === '') return [required(`${path}[${i}]`)];
    const slash = resource.indexOf('/');
    const wildcards = slash < 0 ? [] : [`${resource.slice(0, slash)}/*`, `*${resource.slice(slash)}`];
    const covering = wildcards.filter((wildcard) => earlier.has(wildcard));
    earlier.add(resource);
    return covering.map((wildcard) =>
      invalid(`${path}[${i}]`, resource, `if '${wildcard}' is present, must not specify ${resource}`),
    );
  });
  if (resources.length > 1 && earlier.has('*/*'))
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"));
  // Upstream looks only at the last resource without a subresource.
  if (earlier.has('*') && resources.findLast((resource) => resource !== '' && !resource.includes('/')) !== '*')
    errors.push(invalid(path, resources, "if '*' is present, must not specify other resources without subresources"));
  return errors;
}
