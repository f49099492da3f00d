// The requests that a policy or its binding selects. Models pkg/apis/admissionregistration.
import type { Mutable } from '../defaults/mutable.ts';
import { pathSegment } from '../names.ts';
import type { MatchResources, NamedRuleWithOperations } from '../types.gen.ts';
import { defaultRule, validateRuleWithOperations } from './admission-rules.ts';
import { complaints, duplicate, oneOf, type FieldErrors } from './field.ts';
import { validateLabelSelector } from './label-selector.ts';

export function defaultMatchResources(match: Mutable<MatchResources> | undefined): void {
  if (match === undefined) return;
  match.matchPolicy ??= 'Equivalent';
  match.namespaceSelector ??= {};
  match.objectSelector ??= {};
  for (const rule of [...(match.resourceRules ?? []), ...(match.excludeResourceRules ?? [])]) defaultRule(rule);
}

export function validateMatchResources(match: MatchResources | undefined, path: string): FieldErrors {
  if (match === undefined) return [];
  return [
    ...oneOf(`${path}.matchPolicy`, match.matchPolicy, ['Equivalent', 'Exact']),
    ...validateLabelSelector(match.namespaceSelector, `${path}.namespaceSelector`),
    ...validateLabelSelector(match.objectSelector, `${path}.objectSelector`),
    ...(['resourceRules', 'excludeResourceRules'] as const).flatMap((name) =>
      (match[name] ?? []).flatMap((rule, i) => validateNamedRule(rule, `${path}.${name}[${i}]`)),
    ),
  ];
}

function validateNamedRule(rule: NamedRuleWithOperations, path: string): FieldErrors {
  const seen = new Set<string>();
  const errors = (rule.resourceNames ?? []).flatMap((name, i) => {
    const [field, isRepeated] = [`${path}.resourceNames[${i}]`, seen.has(name)];
    seen.add(name);
    return [...complaints(field, name, pathSegment(name)), ...(isRepeated ? [duplicate(field, name)] : [])];
  });
  return [...errors, ...validateRuleWithOperations(rule, path)];
}
