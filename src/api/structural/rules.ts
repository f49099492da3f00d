// Applies the rules of a schema (`x-kubernetes-validations`) to a value. Models apiextensions-apiserver/pkg/apiserver/schema/cel.
import { deepEqual, isObject } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import { MAX_TOTAL_COST, OUT_OF_BUDGET } from '../cel/cost.ts';
import { evaluate, type Variables } from '../cel/evaluate.ts';
import { valueIn } from '../cel/schema.ts';
import { optionalOf, usableMessage, type Value } from '../cel/values.ts';
import { quote } from '../status.ts';
import { duplicate, forbiddenField, invalid, invalidPart, required, type FieldError } from '../validation/field.ts';
import { compileRules, type CompiledRule } from './compile-rules.ts';
import { oldItems, oldMember } from './correlate.ts';
import { followPath } from './field-path.ts';
import { child, itemsOf, propertyOf, RULES, shownPath, valuesOf, type Schema, type ValidationRule } from './schema.ts';
import type { Part } from './walk-value.ts';

const BLOCKING = new Set(
  ['NotSupported', 'Required', 'TooLong', 'TooMany', 'TypeInvalid'].map((type) => `FieldValue${type}`),
);
const NOT_CHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';

const warnings = new WeakMap<object, readonly string[]>();

/** The rules that an object broke in its last validation, in parts that the update did not change. */
export const ratchetedRules = (object: object): readonly string[] => warnings.get(object) ?? [];

/** `errors`: those of the schema. Some of them keep the rules from running. */
export function validateRules(root: Part, errors: readonly FieldError[]): FieldError[] {
  if (!hasRules(root.schema)) return [];
  if (errors.some(({ reason }) => BLOCKING.has(reason))) return [invalid(shownPath(''), null, NOT_CHECKED)];
  const run = new Run(root.schema, true);
  run.visit(root, () => false);
  if (isObject(root.value)) warnings.set(root.value, run.warnings);
  return run.errors;
}

/** A default must pass as an update of itself. */
export function validateDefault(schema: Schema, path: string, isRoot: boolean): FieldError[] {
  const run = new Run(isRoot ? schema : undefined, false);
  run.visit({ value: schema.default, old: schema.default, schema, path }, () => false);
  return run.errors;
}

const withRules = new WeakMap<Schema, boolean>();

function hasRules(schema: Schema | undefined): boolean {
  if (schema === undefined) return false;
  const found =
    withRules.get(schema) ??
    ((schema[RULES] ?? []).length > 0 ||
      [itemsOf(schema), valuesOf(schema), ...Object.values(schema.properties ?? {})].some(hasRules));
  withRules.set(schema, found);
  return found;
}

function* childrenOf({ value, schema, path, old }: Part): Generator<Part> {
  const items = itemsOf(schema);
  if (Array.isArray(value) && items !== undefined && hasRules(items)) {
    const oldOf = oldItems(old, schema);
    for (const [i, item] of value.entries())
      yield { value: item, schema: items, path: `${path}[${i}]`, old: oldOf(item) };
  }
  if (!isObject(value)) return;
  for (const name of sortedKeys(value)) {
    const property = propertyOf(schema, name);
    const member = property ?? valuesOf(schema);
    const at = property === undefined ? `${path}[${name}]` : child(path, name);
    if (member !== undefined) yield { value: value[name], schema: member, path: at, old: oldMember(old, name) };
  }
}

/** One pass through a value. All its rules share one budget. */
class Run {
  readonly errors: FieldError[] = [];
  readonly warnings: string[] = [];
  readonly #root: Schema | undefined;
  readonly #ratchets: boolean;
  readonly #values = new Map<unknown, Value>();
  #left = MAX_TOTAL_COST;

  constructor(root: Schema | undefined, ratchets: boolean) {
    this.#root = root;
    this.#ratchets = ratchets;
  }

  /** A part without an earlier form is unchanged if the part around it is. */
  visit(part: Part, isOuterUnchanged: () => boolean): void {
    const { value = null, old, schema } = part;
    if (value === null || this.#left < 0 || !hasRules(schema)) return;
    let answer: boolean | undefined;
    const isUnchanged = (): boolean =>
      (answer ??= this.#ratchets && (old === undefined ? isOuterUnchanged() : deepEqual(value, old)));
    for (const rule of compileRules(schema, schema === this.#root) ?? [])
      if (this.#left >= 0) this.#apply(rule, part, isUnchanged);
    for (const inner of childrenOf(part)) this.visit(inner, isUnchanged);
  }

  #apply(compiled: CompiledRule, part: Part, isUnchanged: () => boolean): void {
    const { rule, test } = compiled;
    const { value, old = null, schema } = part;
    if ('problem' in test) return this.#fail(part, `rule compile error: ${test.problem}`);
    const isTransition = test.uses.has('oldSelf');
    if (isTransition && old === null && rule.optionalOldSelf !== true) return;
    const earlier = isTransition && old !== null ? valueIn(old, schema, this.#values) : undefined;
    const variables = new Map([
      ['self', valueIn(value, schema, this.#values)],
      ['oldSelf', rule.optionalOldSelf === true ? optionalOf(earlier) : earlier],
    ]);
    const { value: verdict, error, cost, isTooCostly } = evaluate(test, variables);
    const name = (rule.message ?? '').trim() || rule.rule.trim();
    if ((this.#left -= cost) < 0) return this.#fail(part, OUT_OF_BUDGET);
    if (isTooCostly === true)
      return this.#stop(
        part,
        `'${error}': no further validation rules will be run due to call cost exceeds limit for rule: ${name}`,
      );
    if (error === 'no such overload')
      return this.#fail(
        part,
        `'${error}': call arguments did not match a supported operator, function or macro signature for rule: ${name}`,
      );
    if (error !== undefined) return this.#fail(part, `${error} evaluating rule: ${name}`);
    if (verdict === true) return;
    const message = this.#message(compiled, part, variables) ?? (rule.message ? name : `failed rule: ${name}`);
    if (this.#left < 0) return;
    const broken = errorOf(rule, part, message);
    if (isTransition || !isUnchanged()) this.errors.push(broken);
    else this.warnings.push(`${broken.field}: ${broken.message}`);
  }

  /** Undefined: the rule's fixed message takes its place. */
  #message({ rule, message }: CompiledRule, part: Part, variables: Variables): string | undefined {
    if (message === undefined || 'problem' in message) return undefined;
    const { value, cost, isTooCostly } = evaluate(message, variables);
    if ((this.#left -= cost) < 0) this.#fail(part, OUT_OF_BUDGET.replace('validation', 'messageExpression evaluation'));
    else if (isTooCostly === true)
      this.#stop(
        part,
        `no further validation rules will be run due to call cost exceeds limit for messageExpression: ${quote(rule.messageExpression ?? '')}`,
      );
    return usableMessage(value);
  }

  #fail({ path, schema }: Part, detail: string): void {
    this.errors.push(invalid(shownPath(path), schema.type ?? '', detail));
  }

  #stop(part: Part, detail: string): void {
    this.#fail(part, detail);
    this.#left = -1;
  }
}

function errorOf(
  { reason, fieldPath = '' }: ValidationRule,
  { value, schema, path }: Part,
  message: string,
): FieldError {
  const inner = followPath(fieldPath, schema, true);
  const field = shownPath(typeof inner === 'string' || inner.path === '' ? path : child(path, inner.path));
  const isWhole = schema.type === 'object' || schema.type === 'array';
  if (reason === 'FieldValueForbidden') return forbiddenField(field, message);
  if (reason === 'FieldValueRequired') return required(field, message);
  if (reason === 'FieldValueDuplicate')
    return isWhole ? { reason, field, message: 'Duplicate value' } : duplicate(field, value);
  return isWhole ? invalidPart(field, message) : invalid(field, value, message);
}
