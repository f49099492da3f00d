// Validates values with the messages of santhosh-tekuri/jsonschema, which Helm uses. Libraries for JavaScript need eval or give patterns to
// the browser's engine, which has another syntax than Go's and can take years for one match.
import { formatCheckOf } from '../../../api/structural/formats.ts';
import { deepEqual, isObject, stableStringify } from '../../../lib/json.ts';
import { deeper, type Budget } from '../../../lib/limits.ts';
import { goQuote } from '../../text/go-quote.ts';
import { HelmError } from '../errors.ts';
import type { Values } from './chart.ts';
import { withContext, type Warn } from './failures.ts';
import { DEPENDENCIES, jsonType, SchemaDocument, TYPES, type Keywords, type Schema } from './schema-document.ts';
import { valuesToJson } from './values.ts';

const GROUP = 'validation failed';
const CHECKED_FORMATS = ['date', 'date-time', 'email', 'hostname', 'ipv4', 'ipv6', 'uri', 'uuid'];
const UNCHECKED_FORMAT = /^(?:time|duration|period|regex|semver|iri|[iu]ri-\w+|.*json-pointer)$/;

interface Problem {
  readonly path: string;
  readonly message: string;
  readonly causes: readonly Problem[];
}

interface Context {
  readonly document: SchemaDocument;
  readonly budget: Budget;
  readonly warn: Warn;
}

/** Returns the lines of Helm's report, which is empty if the values are valid. */
export function schemaErrors(text: string, values: Values, warn: Warn): string[] {
  const lines = (problems: readonly Problem[], indent: string): string[] =>
    problems.flatMap(({ path, message, causes }) => [
      `${indent}- at ${show(path)}: ${message}`,
      ...lines(causes, `${indent}  `),
    ]);
  try {
    return withContext('values.schema.json', () => {
      const document = new SchemaDocument(text);
      const context = { document, warn, budget: document.budget };
      const problems = new Validation(context, valuesToJson(values), '').run(document.root);
      return lines(problems.length === 1 && problems[0]?.message === GROUP ? problems[0].causes : problems, '');
    });
  } catch (error) {
    if (error instanceof HelmError) return [error.message];
    throw error;
  }
}

/** Checks one value against one schema. */
class Validation {
  readonly #context: Context;
  readonly #value: unknown;
  readonly #path: string;
  readonly #problems: Problem[] = [];
  /** The keys or indexes that `unevaluatedProperties` and `unevaluatedItems` leave alone. */
  readonly #evaluated = new Set<string>();

  constructor(context: Context, value: unknown, path: string) {
    this.#context = context;
    this.#value = value;
    this.#path = path;
  }

  run(schema: Schema = true): Problem[] {
    this.#context.budget.spend(typeof this.#value === 'string' ? 1 + (this.#value.length >> 4) : 1);
    if (schema === false) this.#report('false schema');
    else if (schema !== true) deeper(() => this.#check(schema));
    return this.#problems;
  }

  #report(message: string, causes: readonly Problem[] = []): void {
    this.#context.budget.spend((this.#path.length + message.length) >> 4);
    this.#problems.push({ path: this.#path, message, causes });
  }

  #grouped(schema: Schema | undefined): Problem[] {
    const causes = this.run(schema);
    return causes.length > 1 ? [{ path: this.#path, message: GROUP, causes }] : causes;
  }

  /** Applies a further schema to the same value. */
  #apply(schema: Schema | undefined): Problem[] {
    const inner = new Validation(this.#context, this.#value, this.#path);
    const problems = inner.#grouped(schema);
    if (problems.length === 0) for (const key of inner.#evaluated) this.#evaluated.add(key);
    return problems;
  }

  #member(key: string, value: unknown): Validation {
    return new Validation(this.#context, value, `${this.#path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`);
  }

  #checkMember(schema: Schema | undefined, key: string, value: unknown): void {
    if (schema === undefined) return;
    this.#evaluated.add(key);
    this.#problems.push(...this.#member(key, value).#grouped(schema));
  }

  #skip(what: string): void {
    this.#context.warn(`WARNING: Kubarium doesn't check values against ${what} in values.schema.json.`);
  }

  #check(schema: Keywords): void {
    const { document } = this.#context;
    const value = this.#value;
    const isModern = document.draft >= 2019;
    // Older drafts ignore everything next to a reference.
    if (schema.$ref !== undefined && !isModern) return this.#follow(schema, schema.$ref);
    this.#context.budget.spend((schema.enum?.length ?? 0) >> 2);
    const mismatch = mismatchOf(schema, value);
    if (mismatch !== undefined) return this.#report(mismatch);
    if (schema.$ref !== undefined) this.#follow(schema, schema.$ref);
    if (schema.$dynamicRef !== undefined || schema.$recursiveRef !== undefined) this.#skip('dynamic references');
    if (isObject(value)) this.#object(schema, value);
    else if (Array.isArray(value)) this.#array(schema, value);
    else if (typeof value === 'string') this.#string(schema, value);
    else if (typeof value === 'number') this.#number(schema, value);
    this.#combinations(schema);
    const rest = Array.isArray(value) ? schema.unevaluatedItems : schema.unevaluatedProperties;
    if (!isModern || rest === undefined || typeof value !== 'object') return;
    for (const [key, item] of Object.entries(value ?? {}))
      if (!this.#evaluated.has(key)) this.#checkMember(rest, key, item);
  }

  #follow(schema: Keywords, reference: string): void {
    const target = this.#context.document.resolve(schema, reference);
    if (target === undefined) this.#skip(`the external schema ${reference.split('#')[0] ?? ''}`);
    this.#problems.push(...this.#apply(target));
  }

  #size(schema: Keywords, name: 'Length' | 'Items' | 'Properties' | 'Contains', size: number): void {
    const min = schema[`min${name}`] ?? 0;
    const max = schema[`max${name}`] ?? Infinity;
    if (size < min) this.#report(`min${name}: ${gotAndWant(size, min)}`);
    if (size > max) this.#report(`max${name}: ${gotAndWant(size, max)}`);
  }

  #object(schema: Keywords, object: Record<string, unknown>): void {
    const { document, budget } = this.#context;
    const { properties = {}, additionalProperties } = schema;
    const patterns = Object.entries(schema.patternProperties ?? {});
    const keys = Object.keys(object);
    budget.spend(keys.length * (1 + patterns.length));
    this.#size(schema, 'Properties', keys.length);
    this.#required(schema, object);
    const forbidden: string[] = [];
    for (const key of keys) {
      const matching = patterns.filter(([pattern]) => document.matches(pattern, key)).map(([, child]) => child);
      if (Object.hasOwn(properties, key)) matching.unshift(properties[key] ?? true);
      for (const child of matching) this.#checkMember(child, key, object[key]);
      if (matching.length > 0) continue;
      if (additionalProperties === false) forbidden.push(key);
      else this.#checkMember(additionalProperties, key, object[key]);
    }
    if (forbidden.length > 0) this.#report(`additional properties ${showAll(forbidden)} not allowed`);
    if (schema.propertyNames === undefined) return;
    for (const key of keys) {
      const causes = new Validation(this.#context, key, '').run(schema.propertyNames);
      if (causes.length > 0) this.#report(`invalid propertyName ${show(key)}`, causes);
    }
  }

  #required(schema: Keywords, object: object): void {
    const isMissing = (key: string): boolean => {
      this.#context.budget.spend();
      return !Object.hasOwn(object, key);
    };
    const missing = schema.required?.filter(isMissing) ?? [];
    if (missing.length > 0)
      this.#report(`missing ${missing.length === 1 ? 'property' : 'properties'} ${showAll(missing)}`);
    for (const [key, needs] of DEPENDENCIES.flatMap((keyword) => Object.entries(schema[keyword] ?? {}))) {
      if (isMissing(key)) continue;
      if (!Array.isArray(needs)) this.#problems.push(...this.#apply(needs));
      else if (needs.some(isMissing))
        this.#report(`properties ${showAll(needs.filter(isMissing))} required, if ${show(key)} exists`);
    }
  }

  #array(schema: Keywords, items: readonly unknown[]): void {
    this.#context.budget.spend(items.length);
    this.#size(schema, 'Items', items.length);
    if (schema.uniqueItems === true) this.#unique(items);
    const [first, rest] = Array.isArray(schema.items)
      ? [schema.items, schema.additionalItems]
      : [schema.prefixItems, schema.items];
    for (const [index, item] of items.entries()) this.#checkMember(first?.[index] ?? rest, String(index), item);
    if (schema.contains === undefined) return;
    const results = items.map((item, index) => this.#member(String(index), item).#grouped(schema.contains));
    const matches = passedIndexes(results);
    for (const index of matches) this.#evaluated.add(String(index));
    if (matches.length === 0 && schema.minContains === undefined)
      this.#report('no items match contains schema', results.flat());
    this.#size(schema, 'Contains', matches.length);
  }

  #unique(items: readonly unknown[]): void {
    const seen = new Map<string, number>();
    for (const [index, item] of items.entries()) {
      const json = stableStringify(item);
      this.#context.budget.spend(json.length >> 4);
      const earlier = seen.get(json);
      if (earlier !== undefined) return this.#report(`items at ${earlier} and ${index} are equal`);
      seen.set(json, index);
    }
  }

  #string(schema: Keywords, text: string): void {
    const { document } = this.#context;
    // Since draft 2019, a format is only an annotation.
    const format = document.draft < 2019 ? (schema.format ?? '') : '';
    if (UNCHECKED_FORMAT.test(format)) this.#skip(`the format ${format}`);
    if (CHECKED_FORMATS.includes(format) && formatCheckOf(format)?.(text) === false)
      return this.#report(`${show(text)} is not valid ${format}`);
    this.#size(schema, 'Length', Array.from(text).length);
    if (schema.pattern !== undefined && !document.matches(schema.pattern, text))
      this.#report(`${show(text)} does not match pattern ${show(schema.pattern)}`);
  }

  #number({ minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf }: Keywords, value: number): void {
    const check = (keyword: string, bound: unknown, holds: (bound: number) => boolean): void => {
      if (typeof bound === 'number' && !holds(bound)) this.#report(`${keyword}: ${gotAndWant(value, bound)}`);
    };
    check('minimum', minimum, (bound) => value >= bound);
    check('maximum', maximum, (bound) => value <= bound);
    // In draft 4, these two are booleans.
    check('exclusiveMinimum', exclusiveMinimum === true ? minimum : exclusiveMinimum, (bound) => value > bound);
    check('exclusiveMaximum', exclusiveMaximum === true ? maximum : exclusiveMaximum, (bound) => value < bound);
    // Rounding makes 0.3 a multiple of 0.1.
    check('multipleOf', multipleOf, (factor) => Number.isInteger(Number((value / factor).toPrecision(15))));
  }

  #combinations(schema: Keywords): void {
    const [all, some, one] = [schema.allOf, schema.anyOf, schema.oneOf].map((list) =>
      list?.map((child) => this.#apply(child)),
    );
    if (schema.not !== undefined && this.#apply(schema.not).length === 0) this.#report("'not' failed");
    if (all !== undefined && passedIndexes(all).length < all.length) this.#report("'allOf' failed", all.flat());
    if (some !== undefined && passedIndexes(some).length === 0) this.#report("'anyOf' failed", some.flat());
    if (one !== undefined) {
      const passed = passedIndexes(one);
      if (passed.length === 0) this.#report("'oneOf' failed, none matched", one.flat());
      if (passed.length > 1) this.#report(`'oneOf' failed, subschemas ${passed.slice(0, 2).join(', ')} matched`);
    }
    if (schema.if !== undefined)
      this.#problems.push(...this.#apply(this.#apply(schema.if).length === 0 ? schema.then : schema.else));
  }
}

/** A problem that makes the schema's other keywords pointless. */
function mismatchOf(schema: Keywords, value: unknown): string | undefined {
  const types = [schema.type ?? TYPES].flat();
  if (!types.includes(jsonType(value)) && !(types.includes('integer') && Number.isInteger(value)))
    return `got ${jsonType(value)}, want ${TYPES.filter((type) => types.includes(type)).join(' or ')}`;
  if ('const' in schema && !deepEqual(schema.const, value)) return `value must be ${show(schema.const)}`;
  if (schema.enum === undefined || schema.enum.some((allowed) => deepEqual(allowed, value))) return undefined;
  return `value must be ${schema.enum.length === 1 ? '' : 'one of '}${showAll(schema.enum)}`;
}

function passedIndexes(results: readonly Problem[][]): number[] {
  return results.flatMap((problems, index) => (problems.length === 0 ? [index] : []));
}

function show(value: unknown): string {
  if (typeof value !== 'string') return value === null ? '<nil>' : JSON.stringify(value);
  return `'${goQuote(value).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

const showAll = (values: readonly unknown[]): string => values.map(show).join(', ');

/** Helm groups the digits, as in `got 70,000, want 65,535`. */
function gotAndWant(got: number, want: number): string {
  return `got ${got}, want ${want}`.replace(/ -?\d+/g, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','));
}
