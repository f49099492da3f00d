// Checks a value against its schema, without the rules in CEL. Models kube-openapi/pkg/validation/validate.
import { isInt64, stringifyJson, type Int64 } from '../../lib/json-int64.ts';
import { deepEqual, isObject, sortKeys } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import { regexpOf } from '../../lib/regexp.ts';
import { quote } from '../status.ts';
import { invalid, notSupported, required, tooLong, tooMany, type FieldError } from '../validation/field.ts';
import { oldItems, oldMember } from './correlate.ts';
import { formatCheckOf } from './formats.ts';
import { child, INT_OR_STRING, itemsOf, memberOf, propertyOf, shownPath, type Schema } from './schema.ts';

/** A place in a value. Messages name `path`, and the error's field has `root` before it. */
interface Place {
  readonly root: string;
  readonly path: string;
}

/**
 * `old`: the stored value. A part that equals it has no errors, so a stricter schema never blocks a change elsewhere (ratcheting). `root`:
 * the field that holds the value.
 */
export function validateValue(value: unknown, schema: Schema, old?: unknown, root = ''): FieldError[] {
  const seen = new Set<string>();
  return check(value, schema, { root, path: '' }, old).filter(({ field, message }) => {
    const isNew = !seen.has(`${field} ${message}`);
    seen.add(`${field} ${message}`);
    return isNew;
  });
}

function check(value: unknown, schema: Schema, place: Place, old?: unknown): FieldError[] {
  const errors = [
    ...checkType(value, schema, place),
    ...(value === null ? [] : checkJunctors(value, schema, place)),
    ...(typeof value === 'string' ? checkString(value, schema, place) : []),
    ...(isInt64(value) ? checkNumber(value, schema, place) : []),
    ...(Array.isArray(value) ? checkList(value, schema, place, old) : []),
    ...checkEnum(value, schema, place),
    ...(isObject(value) ? checkObject(value, schema, place, old) : []),
  ];
  return errors.length > 0 && old !== undefined && deepEqual(value, old) ? [] : errors;
}

function fieldOf({ root, path }: Place): string {
  return shownPath(path === '' ? root : child(root, path));
}

function breaks(place: Place, value: unknown, rule: string): FieldError {
  return invalid(fieldOf(place), value, `${place.path} in body ${rule}`);
}

function wrongType(place: Place, wanted: string, found: string): FieldError {
  return { ...breaks(place, found, `must be of type ${wanted}: ${quote(found)}`), reason: 'FieldValueTypeInvalid' };
}

/** The name of a value's type in a schema. */
export function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (isInt64(value)) return typeof value === 'bigint' || Number.isSafeInteger(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : typeof value;
}

function checkType(value: unknown, schema: Schema, place: Place): FieldError[] {
  const wanted = schema[INT_OR_STRING] === true ? ['integer', 'string'] : [schema.type ?? ''];
  const found = typeOf(value);
  if (wanted[0] === '' || wanted.includes(found) || (found === 'integer' && wanted[0] === 'number')) return [];
  if (found === 'null' && schema.nullable === true) return [];
  if (formatCheckOf(schema.format) === undefined || ['null', 'string', 'array'].includes(found))
    return [wrongType(place, wanted.join(','), found)];
  return [wrongType(place, schema.format ?? '', found === 'integer' ? 'int64' : found === 'number' ? 'float64' : '')];
}

function checkJunctors(value: unknown, schema: Schema, place: Place): FieldError[] {
  const { anyOf = [], oneOf = [], allOf = [], not } = schema;
  const errors: FieldError[] = [];
  const fail = (rule: string, details: readonly FieldError[] = []): void => {
    errors.push(invalid(shownPath(place.root), '', `${quote(place.path)} ${rule}`), ...details);
  };
  const results = (list: readonly Schema[]): FieldError[][] => list.map((nested) => check(value, nested, place));
  const countValid = (list: readonly FieldError[][]): number => list.filter(({ length }) => length === 0).length;
  const closest = (list: readonly FieldError[][]) => list.reduce((a, b) => (b.length < a.length ? b : a));

  const any = results(anyOf);
  if (any.length > 0 && countValid(any) === 0) fail('must validate at least one schema (anyOf)', closest(any));
  const one = results(oneOf);
  const onlyOne = 'must validate one and only one schema (oneOf). Found';
  if (one.length > 0 && countValid(one) === 0) fail(`${onlyOne} none valid`, closest(one));
  if (countValid(one) > 1) fail(`${onlyOne} ${countValid(one)} valid alternatives`);
  const all = results(allOf);
  errors.push(...all.flat());
  if (countValid(all) < all.length)
    fail(`must validate all the schemas (allOf)${countValid(all) === 0 ? '. None validated' : ''}`);
  if (not !== undefined && check(value, not, place).length === 0) fail('must not validate the schema (not)');
  return errors;
}

function checkString(text: string, schema: Schema, place: Place): FieldError[] {
  const { maxLength = Infinity, minLength = 0, pattern = '', format = '' } = schema;
  const errors: FieldError[] = [];
  const { length } = [...text];
  if (length > maxLength) errors.push(tooLong(fieldOf(place), Number(maxLength)));
  else if (length < minLength) errors.push(breaks(place, text, `should be at least ${minLength} chars long`));
  else if (pattern !== '' && regexpOf(pattern)?.test(text) !== true)
    errors.push(breaks(place, text, `should match '${pattern}'`));
  if (formatCheckOf(format)?.(text) === false) errors.push(wrongType(place, format, text));
  return errors;
}

function checkNumber(value: Int64, schema: Schema, place: Place): FieldError[] {
  const { multipleOf, minimum, maximum, exclusiveMinimum = false, exclusiveMaximum = false } = schema;
  const rules: string[] = [];
  const orEqual = (isExclusive: boolean): string => (isExclusive ? '' : 'or equal to ');
  if (multipleOf !== undefined && !isMultiple(Number(value), multipleOf)) rules.push(`a multiple of ${multipleOf}`);
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    rules.push(`greater than ${orEqual(exclusiveMinimum)}${minimum}`);
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    rules.push(`less than ${orEqual(exclusiveMaximum)}${maximum}`);
  return rules.map((rule) => breaks(place, value, `should be ${rule}`));
}

/** Decimal fractions are not exact, so a quotient may miss a whole number slightly. */
function isMultiple(value: number, factor: number): boolean {
  const quotient = value / factor;
  return factor > 0 && Math.abs(quotient - Math.round(quotient)) <= 1e-9 * Math.min(1_000, Math.abs(quotient));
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
  if (allowed.length === 0 || (value !== null && allowed.some((each) => deepEqual(each, value)))) return [];
  const texts = allowed.map((each) => (typeof each === 'string' ? each : stringifyJson(sortKeys(each))));
  return [notSupported(fieldOf(place), sortKeys(value), texts)];
}

function checkObject(object: Record<string, unknown>, schema: Schema, place: Place, old: unknown): FieldError[] {
  const { minProperties = 0, maxProperties = Infinity } = schema;
  const names = sortedKeys(object);
  const errors: FieldError[] = [];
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
  for (const name of schema.required ?? []) if (!Object.hasOwn(object, name)) errors.push(required(fieldOf(at(name))));
  return errors;
}
