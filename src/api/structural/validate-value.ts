// Checks a value against its schema, without the rules in CEL. Models kube-openapi/pkg/validation/validate.
import { isInt64, stringifyJson, type Int64 } from '../../lib/json-int64.ts';
import { deepEqual, isObject, sortKeys } from '../../lib/json.ts';
import { Budget } from '../../lib/limits.ts';
import { goFloat } from '../../lib/metrics-text.ts';
import { sortedKeys } from '../../lib/order.ts';
import { quote } from '../status.ts';
import { invalid, notSupported, required, show, tooLong, tooMany, type FieldError } from '../validation/field.ts';
import { oldItems, oldMember } from './correlate.ts';
import { formatCheckOf } from './formats.ts';
import { patternsOf, type Patterns } from './patterns.ts';
import { child, INT_OR_STRING, itemsOf, memberOf, propertyOf, shownPath, type Schema } from './schema.ts';
import { hasFeature } from '../features.ts';
import { IMPLIED_VERSION, RELEASES } from '../releases.ts';

/** A step is one character of a text or a message, or one instruction of a pattern for it. */
const MAX_STEPS = 100_000_000;
const STEPS_PER_VALUE = 50;
const STEPS_PER_ERROR = 2_000;

/** A place in a value. Messages name `path`, and the error's field has `root` before it. */
interface Place {
  readonly root: string;
  readonly path: string;
  readonly patterns: Patterns;
  readonly budget: Budget;
  readonly checksNumericFormats: boolean;
  /** Counts the checked values. */
  readonly visits: { count: number };
}

/** Checks of values that share one limit on their work. */
export class Validation {
  readonly #patterns: Patterns;
  readonly #budget = new Budget(MAX_STEPS, 'steps to validate an object');

  constructor(patterns: Patterns) {
    this.#patterns = patterns;
  }

  errorsOf(value: unknown, schema: Schema, old: unknown, root: string, checksNumericFormats = false): FieldError[] {
    const place = {
      root,
      path: '',
      patterns: this.#patterns,
      budget: this.#budget,
      visits: { count: 0 },
      checksNumericFormats,
    };
    const errors = check(value, schema, place, old);
    return [...new Map(errors.map((error) => [`${error.field} ${error.message}`, error])).values()];
  }
}

/**
 * `old`: the stored value. A part that equals it has no errors, so a stricter schema never blocks a change elsewhere (ratcheting). `root`:
 * the field that holds the value. Throws LimitError.
 */
export function validateValue(
  value: unknown,
  schema: Schema,
  old?: unknown,
  root = '',
  release = RELEASES[IMPLIED_VERSION],
): FieldError[] {
  return new Validation(patternsOf(schema)).errorsOf(
    value,
    schema,
    old,
    root,
    hasFeature(release, 'CRDNumericFormats'),
  );
}

function check(value: unknown, schema: Schema, place: Place, old?: unknown): FieldError[] {
  place.visits.count++;
  place.budget.spend(STEPS_PER_VALUE + place.path.length);
  const errors = [
    ...paid(place, checkType(value, schema, place)),
    ...(value === null ? [] : checkJunctors(value, schema, place)),
    ...(typeof value === 'string' ? paid(place, checkString(value, schema, place)) : []),
    ...(isInt64(value) ? paid(place, checkNumber(value, schema, place)) : []),
    ...(Array.isArray(value) ? checkList(value, schema, place, old) : []),
    ...paid(place, checkEnum(value, schema, place)),
    ...(isObject(value) ? checkObject(value, schema, place, old) : []),
  ];
  return errors.length > 0 && old !== undefined && deepEqual(value, old) ? [] : errors;
}

function paid({ budget }: Place, errors: FieldError[]): FieldError[] {
  for (const { message } of errors) budget.spend(STEPS_PER_ERROR + message.length);
  return errors;
}

function fieldOf({ root, path }: Place): string {
  return shownPath(path === '' ? root : child(root, path));
}

const isWhole = (value: Int64): boolean => typeof value === 'bigint' || Number.isSafeInteger(value);
const numberText = (value: Int64): string => (isWhole(value) ? String(value) : goFloat(Number(value)));

function breaks(place: Place, value: unknown, rule: string): FieldError {
  const shown = isInt64(value) ? numberText(value) : show(value);
  const message = `Invalid value: ${shown}: ${place.path} in body ${rule}`;
  return { reason: 'FieldValueInvalid', field: fieldOf(place), message };
}

function wrongType(place: Place, wanted: string, found: string): FieldError {
  return { ...breaks(place, found, `must be of type ${wanted}: ${quote(found)}`), reason: 'FieldValueTypeInvalid' };
}

/** The name of a value's type in a schema. */
function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (isInt64(value)) return isWhole(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** With a format, upstream names the format in the error, and accepts a list in place of a string. */
function checkType(value: unknown, schema: Schema, place: Place): FieldError[] {
  const wanted = schema[INT_OR_STRING] === true ? ['integer', 'string'] : [schema.type ?? ''];
  const found = typeOf(value);
  if (wanted.includes(found) || (found === 'integer' && wanted[0] === 'number')) return [];
  if (found === 'null' && schema.nullable === true) return [];
  const hasFormat = found !== 'null' && formatCheckOf(schema.format) !== undefined;
  if (hasFormat && found !== 'string' && found !== 'array')
    return [wrongType(place, schema.format ?? '', found === 'integer' ? 'int64' : found === 'number' ? 'float64' : '')];
  if (wanted[0] === '' || (hasFormat && wanted[0] !== 'integer' && wanted[0] !== 'number')) return [];
  return [wrongType(place, wanted.join(','), found)];
}

/** If no alternative is valid, upstream shows the errors of the one that has checked most. */
interface Attempt {
  readonly errors: readonly FieldError[];
  readonly visits: number;
}

function attempt(value: unknown, schema: Schema, place: Place): Attempt {
  const before = place.visits.count;
  const errors = check(value, schema, place);
  return { errors, visits: place.visits.count - before };
}

function checkJunctors(value: unknown, schema: Schema, place: Place): FieldError[] {
  const { anyOf = [], oneOf = [], allOf = [], not } = schema;
  if (anyOf.length + oneOf.length + allOf.length === 0 && not === undefined) return [];
  const errors: (readonly FieldError[])[] = [];
  const fail = (rule: string, details: readonly FieldError[] = []): void => {
    errors.push(paid(place, [invalid(shownPath(place.root), '', `${quote(place.path)} ${rule}`)]), details);
  };
  const results = (list: readonly Schema[]): Attempt[] => list.map((nested) => attempt(value, nested, place));
  const countValid = (list: readonly Attempt[]): number => list.filter((each) => each.errors.length === 0).length;
  const closest = (list: readonly Attempt[]) => list.reduce((a, b) => (b.visits > a.visits ? b : a)).errors;

  const any = results(anyOf);
  if (any.length > 0 && countValid(any) === 0) fail('must validate at least one schema (anyOf)', closest(any));
  const one = results(oneOf);
  const onlyOne = 'must validate one and only one schema (oneOf). Found';
  if (one.length > 0 && countValid(one) === 0) fail(`${onlyOne} none valid`, closest(one));
  if (countValid(one) > 1) fail(`${onlyOne} ${countValid(one)} valid alternatives`);
  const all = results(allOf);
  errors.push(all.flatMap((each) => each.errors));
  if (countValid(all) < all.length)
    fail(`must validate all the schemas (allOf)${countValid(all) === 0 ? '. None validated' : ''}`);
  if (not !== undefined && check(value, not, place).length === 0) fail('must not validate the schema (not)');
  return errors.flat();
}

function checkString(text: string, schema: Schema, place: Place): FieldError[] {
  const { maxLength = Infinity, minLength = 0, pattern = '', format = '' } = schema;
  const errors: FieldError[] = [];
  place.budget.spend(text.length);
  const length = text.length - (text.match(/[\u{10000}-\u{10ffff}]/gu)?.length ?? 0);
  if (length > maxLength) errors.push(tooLong(fieldOf(place), Number(maxLength)));
  else if (length < minLength) errors.push(breaks(place, text, `should be at least ${minLength} chars long`));
  else if (pattern !== '' && !matches(text, pattern, place))
    errors.push(breaks(place, text, `should match '${pattern}'`));
  if (formatCheckOf(format)?.(text) === false) errors.push(wrongType(place, format, text));
  return errors;
}

function matches(text: string, pattern: string, { patterns, budget }: Place): boolean {
  const compiled = patterns.get(pattern);
  if (typeof compiled === 'string') return false;
  budget.spend(text.length * compiled.size);
  return compiled.regexp.test(text);
}

function fitsFormat(value: number, { type, format }: Schema): boolean {
  if (type === 'integer' && format === 'int32') return value === (value | 0);
  return type !== 'number' || format !== 'float' || Number.isFinite(Math.fround(value));
}

/** For an integer, upstream cuts the fractions off the bounds and the factor. */
function checkNumber(value: Int64, schema: Schema, place: Place): FieldError[] {
  const { exclusiveMinimum = false, exclusiveMaximum = false } = schema;
  const [factor, minimum, maximum] = [schema.multipleOf, schema.minimum, schema.maximum].map((bound) =>
    bound !== undefined && isWhole(value) ? Math.trunc(bound) : bound,
  );
  const textOf = isWhole(value) ? numberText : goFloat;
  const rules: string[] = [];
  const orEqual = (isExclusive: boolean): string => (isExclusive ? '' : 'or equal to ');
  if (factor !== undefined && factor > 0 && !isMultiple(value, factor)) rules.push(`a multiple of ${textOf(factor)}`);
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    rules.push(`greater than ${orEqual(exclusiveMinimum)}${textOf(minimum)}`);
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    rules.push(`less than ${orEqual(exclusiveMaximum)}${textOf(maximum)}`);
  const errors = rules.map((rule) => breaks(place, value, `should be ${rule}`));
  if (place.checksNumericFormats && !fitsFormat(Number(value), schema)) {
    const detail = `Checked value must be of type ${schema.type} with format ${schema.format} in ${place.path}`;
    errors.unshift(invalid(shownPath(place.root), '', detail));
  }
  if (factor === undefined || factor > 0) return errors;
  const detail = `factor MultipleOf declared for ${place.path} must be positive: ${textOf(factor)}`;
  return [invalid(fieldOf(place), factor, detail), ...errors];
}

/** Decimal fractions are not exact, so a quotient may miss a whole number slightly. */
function isMultiple(value: Int64, factor: number): boolean {
  if (isWhole(value)) return BigInt(value) % BigInt(factor) === 0n;
  const quotient = Number(value) / factor;
  const whole = Math.round(quotient);
  return Number.isSafeInteger(whole) && Math.abs(quotient - whole) <= 1e-9 * Math.min(1_000, Math.abs(quotient));
}

function checkList(list: readonly unknown[], schema: Schema, place: Place, old: unknown): FieldError[] {
  const { minItems = 0, maxItems = Infinity } = schema;
  const items = itemsOf(schema);
  const oldOf = oldItems(old, schema);
  const errors = list.flatMap((item, i) =>
    items === undefined ? [] : check(item, items, { ...place, path: `${place.path}[${i}]` }, oldOf(item)),
  );
  if (list.length < minItems) errors.push(breaks(place, list.length, `should have at least ${minItems} items`));
  if (list.length > maxItems) errors.push(tooMany(fieldOf(place), list.length, Number(maxItems)));
  return errors;
}

function checkEnum(value: unknown, { enum: allowed = [] }: Schema, place: Place): FieldError[] {
  place.budget.spend(5 * allowed.length);
  if (allowed.length === 0 || (value !== null && allowed.some((each) => deepEqual(each, value)))) return [];
  const texts = allowed.map((each) => (typeof each === 'string' ? each : stringifyJson(sortKeys(each))));
  return [notSupported(fieldOf(place), sortKeys(value), texts)];
}

function checkObject(object: Record<string, unknown>, schema: Schema, place: Place, old: unknown): FieldError[] {
  const { minProperties = 0, maxProperties = Infinity } = schema;
  const names = sortedKeys(object);
  const errors: FieldError[] = [];
  place.budget.spend(STEPS_PER_VALUE * (names.length + (schema.required?.length ?? 0)));
  const at = (name: string): Place => ({ ...place, path: child(place.path, name) });
  if (names.length < minProperties)
    errors.push(breaks(place, names.length, `should have at least ${minProperties} properties`));
  if (names.length > maxProperties) errors.push(tooMany(fieldOf(place), names.length, Number(maxProperties)));
  for (const name of names) {
    const member = memberOf(schema, name);
    // The type of an object is no part of its history.
    const isType = place.path === '' && (name === 'kind' || name === 'apiVersion');
    if (member !== undefined)
      for (const error of check(object[name], member, at(name), isType ? undefined : oldMember(old, name)))
        errors.push(error);
    if (schema.additionalProperties === false && propertyOf(schema, name) === undefined)
      errors.push(invalid(fieldOf(place), name, `${place.path}.${name} in body is a forbidden property`));
  }
  for (const name of schema.required ?? [])
    if (!Object.hasOwn(object, name)) errors.push(...paid(place, [required(fieldOf(at(name)))]));
  return errors;
}
