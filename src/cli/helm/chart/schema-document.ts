// Parses values.schema.json, checks that it is well formed, and resolves its references.
import { isObject } from '../../../lib/json.ts';
import { Budget } from '../../../lib/limits.ts';
import { goRegexpOf, type GoRegexp } from '../../../lib/regexp.ts';
import { unescapeUrl } from '../../../lib/url.ts';
import { parseGoJson } from '../../text/go-json-parse.ts';
import { HelmError } from '../errors.ts';

export const MAX_SCHEMA_STEPS = 500_000;

/** In the order in which errors list them. */
export const TYPES = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

const TEXTS = ['$ref', '$id', '$anchor', '$dynamicRef', '$recursiveRef', 'pattern', 'format'] as const;
const NUMBERS = [
  'minimum',
  'maximum',
  'multipleOf',
  'minLength',
  'maxLength',
  'minItems',
  'maxItems',
  'minProperties',
  'maxProperties',
  'minContains',
  'maxContains',
] as const;
const SCHEMAS = [
  'not',
  'if',
  'then',
  'else',
  'contains',
  'propertyNames',
  'additionalProperties',
  'additionalItems',
  'unevaluatedProperties',
  'unevaluatedItems',
] as const;
const SCHEMA_LISTS = ['allOf', 'anyOf', 'oneOf', 'prefixItems'] as const;
const SCHEMA_MAPS = ['properties', 'patternProperties', 'definitions', '$defs'] as const;
export const DEPENDENCIES = ['dependencies', 'dependentSchemas', 'dependentRequired'] as const;

type Fields<Names extends readonly string[], T> = { readonly [Name in Names[number]]?: T };
export type Schema = boolean | Keywords;
export interface Keywords
  extends
    Fields<typeof TEXTS, string>,
    Fields<typeof NUMBERS, number>,
    Fields<typeof SCHEMAS, Schema>,
    Fields<typeof SCHEMA_LISTS, Schema[]>,
    Fields<typeof SCHEMA_MAPS, Record<string, Schema>>,
    Fields<typeof DEPENDENCIES, Record<string, Schema | string[]>>,
    Fields<['const', 'uniqueItems', 'exclusiveMinimum', 'exclusiveMaximum'], unknown> {
  readonly type?: string | string[];
  readonly enum?: unknown[];
  readonly required?: string[];
  readonly items?: Schema | Schema[];
}

const KEYWORD_TYPES = new Map(
  Object.entries({
    string: TEXTS,
    number: NUMBERS,
    array: [...SCHEMA_LISTS, 'enum', 'required'],
    object: [...SCHEMA_MAPS, ...DEPENDENCIES],
  }).flatMap(([type, keywords]) => keywords.map((keyword): [string, string] => [keyword, type])),
);

export function jsonType(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

export class SchemaDocument {
  readonly budget = new Budget(MAX_SCHEMA_STEPS, 'steps to validate values');
  readonly root: Schema;
  /** 4, 6, 7, 2019 or 2020. */
  readonly draft: number;
  /** Schemas by their `$id` or anchor. */
  readonly #named = new Map<string, Keywords>();
  /** For each schema, the enclosing one that its `#/…` references start from. */
  readonly #bases = new Map<Keywords, unknown>();
  readonly #patterns = new Map<string, GoRegexp>();

  constructor(text: string) {
    const json = parseGoJson(text);
    const dialect = isObject(json) && typeof json['$schema'] === 'string' ? json['$schema'] : '';
    this.draft = Number(/draft[-/](\d+)/.exec(dialect)?.[1] ?? 2020);
    this.root = this.#checked(json, '', json);
  }

  matches(pattern: string, text: string): boolean {
    const { regexp, size } = this.#compile(pattern);
    this.budget.spend(Math.floor((size * text.length) / 64));
    return regexp.test(text);
  }

  #compile(source: string): GoRegexp {
    const known = this.#patterns.get(source);
    if (known !== undefined) return known;
    const compiled = goRegexpOf(source);
    if (typeof compiled === 'string') throw new HelmError(`'${source}' is not valid regex: ${compiled}`);
    this.budget.spend(compiled.size);
    this.#patterns.set(source, compiled);
    return compiled;
  }

  /** Undefined if the reference leads to another document. */
  resolve(from: Keywords, reference: string): Schema | undefined {
    if (this.#named.has(reference) && !/^#(?:\/|$)/.test(reference)) return this.#named.get(reference);
    const [address = '', pointer = ''] = reference.split('#');
    const base = address === '' ? this.#bases.get(from) : this.#named.get(address);
    if (base === undefined) return undefined;
    const [anchor, ...keys] = unescapeUrl(pointer).split('/');
    let target: unknown = anchor === '' ? base : this.#named.get(`#${pointer}`);
    for (const key of keys.map((escaped) => escaped.replaceAll('~1', '/').replaceAll('~0', '~')))
      target = Object.getOwnPropertyDescriptor(target ?? {}, key)?.value;
    if (target === undefined) throw new HelmError(`json-pointer in "${reference}" not found`);
    return this.#checked(target, pointer, base);
  }

  #checked(json: unknown, path: string, outerBase: unknown): Schema {
    if (typeof json === 'boolean') return json;
    if (!isObject(json)) throw malformed(path, `got ${jsonType(json)}, want boolean or object`);
    const schema: Keywords = json;
    if (this.#bases.has(schema)) return schema;
    this.#checkKeywords(json, path);
    const base = /^[^#]/.test(schema.$id ?? '') ? schema : outerBase;
    this.#bases.set(schema, base);
    if (schema.$id !== undefined) this.#named.set(schema.$id.replace(/#$/, ''), schema);
    if (schema.$anchor !== undefined) this.#named.set(`#${schema.$anchor}`, schema);
    for (const [key, child] of this.#children(schema)) this.#checked(child, `${path}/${key}`, base);
    return schema;
  }

  #checkKeywords(schema: Keywords, path: string): void {
    for (const [keyword, value] of Object.entries(schema)) {
      const wanted = KEYWORD_TYPES.get(keyword);
      if (wanted !== undefined && wanted !== jsonType(value))
        throw malformed(`${path}/${keyword}`, `got ${jsonType(value)}, want ${wanted}`);
    }
    if (![schema.type ?? []].flat().every((type) => TYPES.includes(type)))
      throw malformed(`${path}/type`, `value must be one of '${TYPES.join("', '")}'`);
    if (schema.required !== undefined && !isNameList(schema.required))
      throw malformed(`${path}/required`, 'want an array of strings');
    if (schema.pattern !== undefined) this.#compile(schema.pattern);
  }

  *#children(schema: Keywords): Generator<[string, unknown]> {
    for (const keyword of SCHEMAS) if (keyword in schema) yield [keyword, schema[keyword]];
    for (const keyword of [...SCHEMA_LISTS, ...SCHEMA_MAPS])
      for (const [key, child] of Object.entries(schema[keyword] ?? {})) yield [`${keyword}/${key}`, child];
    for (const keyword of DEPENDENCIES)
      for (const [key, child] of Object.entries(schema[keyword] ?? {}))
        if (!isNameList(child)) yield [`${keyword}/${key}`, child];
    if (Array.isArray(schema.items) && this.draft < 2020)
      for (const [index, child] of schema.items.entries()) yield [`items/${index}`, child];
    else if ('items' in schema) yield ['items', schema.items];
  }
}

const isNameList = (value: unknown): boolean => Array.isArray(value) && value.every((name) => typeof name === 'string');

const malformed = (path: string, problem: string): HelmError =>
  new HelmError(`not valid against metaschema: at '${path}': ${problem}`);
