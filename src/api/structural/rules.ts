// The rules of a schema in CEL (`x-kubernetes-validations`). Models apiextensions-apiserver/pkg/apiserver/schema/cel.
import { forbiddenField, type FieldError } from '../validation/field.ts';
import { RULES } from './schema.ts';
import type { CheckRules } from './validate-schema.ts';
import type { Part } from './walk-value.ts';

export const checkRules: CheckRules = ({ path }) => [
  forbiddenField(`${path}.${RULES}`, 'Kubarium does not evaluate rules in CEL'),
];

/** `errors`: those of the schema. Some of them keep the rules from running. */
export function validateRules(_root: Part, _errors: readonly FieldError[]): FieldError[] {
  return [];
}
