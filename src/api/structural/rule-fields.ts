// Checks the fields of the rules in a schema, without compiling their expressions.
import { invalid, notSupported, required, type FieldError } from '../validation/field.ts';
import { followPath } from './field-path.ts';
import { RULES, type Schema, type ValidationRule } from './schema.ts';

const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];

export function validateRuleFields(schema: Schema, path: string): FieldError[] {
  return (schema[RULES] ?? []).flatMap((rule, i) => checkRule(rule, schema, `${path}.${RULES}[${i}]`));
}

const isBlank = (text: string): boolean => text !== '' && text.trim() === '';
const hasBreak = (text: string): boolean => /[\n\r]/.test(text);

function checkRule(given: ValidationRule, schema: Schema, path: string): FieldError[] {
  const { rule = '', message = '', messageExpression = '', reason, fieldPath = '' } = given;
  const errors: FieldError[] = [];
  const refuse = (name: string, value: string, detail: string): void =>
    void errors.push(invalid(`${path}.${name}`, value, detail));
  if (rule.trim() === '') errors.push(required(`${path}.rule`, 'rule is not specified'));
  else if (isBlank(message)) refuse('message', message, 'must be non-empty if specified');
  else if (hasBreak(message.trim())) refuse('message', message, 'must not contain line breaks');
  else if (hasBreak(rule.trim()) && message === '')
    errors.push(required(`${path}.message`, 'message must be specified if rule contains line breaks'));
  if (isBlank(messageExpression))
    errors.push(required(`${path}.messageExpression`, 'messageExpression must be non-empty if specified'));
  if (reason !== undefined && !REASONS.includes(reason)) errors.push(notSupported(`${path}.reason`, reason, REASONS));
  if (isBlank(fieldPath)) refuse('fieldPath', fieldPath, 'must be non-empty if specified');
  if (hasBreak(fieldPath)) refuse('fieldPath', fieldPath, 'must not contain line breaks');
  if (typeof followPath(fieldPath, schema, true) === 'string') refuse('fieldPath', fieldPath, 'must be a valid path');
  return errors;
}
