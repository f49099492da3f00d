// Gives CEL the types and the values that an OpenAPI schema describes. Models apiserver/pkg/cel/common.
import { decodeBase64 } from '../../lib/base64.ts';
import { isObject } from '../../lib/json.ts';
import { sortedKeys } from '../../lib/order.ts';
import {
  EMBEDDED,
  INT_OR_STRING,
  itemsOf,
  LIST_KEYS,
  LIST_TYPE,
  propertyOf,
  valuesOf,
  type Schema,
} from '../structural/schema.ts';
import type { Declared } from './check.ts';
import { toDuration, toTimestamp } from './functions/time.ts';
import { CelError, fromJson, unordered, type Key, type Value } from './values.ts';

export const MAX_REQUEST_BYTES = 3 * 1024 * 1024;
export const RESERVED: ReadonlySet<string> = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);

const ESCAPES = new Map([
  ['__', '__underscores__'],
  ['.', '__dot__'],
  ['-', '__dash__'],
  ['/', '__slash__'],
]);
const UNESCAPES = new Map([...ESCAPES].map(([text, escape]) => [escape, text]));

/** The names of a property in expressions. */
function namesOf(property: string): string[] {
  if (RESERVED.has(property)) return [property, `__${property}__`];
  return [property.replace(/__|[./-]/g, (text) => ESCAPES.get(text) ?? text)];
}

function propertyNameOf(name: string): string | undefined {
  const keyword = name.slice(2, -2);
  const property =
    RESERVED.has(keyword) && name === `__${keyword}__`
      ? keyword
      : name.replace(/__[a-z]+__/g, (text) => UNESCAPES.get(text) ?? text);
  return namesOf(property).includes(name) ? property : undefined;
}

const STRING: Schema = { type: 'string' };

/** Expressions see these fields of every resource. */
function withResourceFields(schema: Schema, resolve: (schema: Schema) => Schema): Schema {
  const own = resolve(propertyOf(schema, 'metadata') ?? {}).properties ?? {};
  const isComplete = 'name' in own && 'generateName' in own;
  const metadata: Schema = { type: 'object', properties: isComplete ? own : { name: STRING, generateName: STRING } };
  return { ...schema, properties: { ...schema.properties, apiVersion: STRING, kind: STRING, metadata } };
}

/** The fewest bytes of a value's JSON. */
export function minSizeOf(schema: Schema): number {
  if (schema[INT_OR_STRING] === true || schema.type === 'integer' || schema.type === 'number') return 1;
  if (schema.type === 'boolean') return 4;
  if (schema.type === 'string') return FORMATS.get(schema.format ?? '')?.least ?? 2;
  return [...new Set(schema.required)].reduce((sum, name) => {
    const property = propertyOf(schema, name);
    return property === undefined || property.default !== undefined ? sum : sum + name.length + minSizeOf(property) + 4;
  }, 2);
}

/** Strings with these formats have other types. `least` and `most`: the bytes of their JSON. */
const FORMATS = new Map<string, { type: string; least: number; most?: number; read: (text: string) => Value }>([
  ['byte', { type: 'bytes', least: 2, read: decodeBase64 }],
  ['duration', { type: 'duration', least: 3, most: 32, read: (text) => toDuration(inGoUnits(text)) }],
  ['date', { type: 'timestamp', least: 12, most: 12, read: (text) => toTimestamp(`${text}T00:00:00Z`) }],
  ['date-time', { type: 'timestamp', least: 21, most: 32, read: (text) => toTimestamp(text.toUpperCase()) }],
]);

/** A schema's durations may also read `3 days` or `1w`. */
function inGoUnits(text: string): string {
  return text.toLowerCase().replace(/\b(\d+) ?([a-z]+)\b/g, (_all, count: string, unit: string) => {
    if (/^[dw]/.test(unit)) return `${Number(count) * (unit.startsWith('d') ? 24 : 168)}h`;
    const short = /^(?:ms|mil)/.test(unit)
      ? 'ms'
      : /^(?:u|mic)/.test(unit)
        ? 'us'
        : unit.startsWith('n')
          ? 'ns'
          : unit[0];
    return `${count}${short}`;
  });
}

function stringType({ format = '', maxLength, enum: choices = [] }: Schema, type: string): Declared {
  const special = FORMATS.get(format);
  if (special !== undefined)
    return { type: special.type, size: special.most ?? Number(maxLength ?? MAX_REQUEST_BYTES - 2) };
  if (maxLength !== undefined) return { type, size: 4 * Number(maxLength) };
  const longest = choices.reduce(
    (most: number, choice) => Math.max(most, typeof choice === 'string' ? choice.length : 0),
    0,
  );
  return { type, size: choices.length > 0 ? longest : MAX_REQUEST_BYTES - 2 };
}

/** `resolve` follows a reference in a published schema. Undefined: expressions cannot see such a value. */
export function declare(
  given: Schema,
  name: string,
  isRoot = false,
  resolve = (schema: Schema) => schema,
): Declared | undefined {
  const resolved = resolve(given);
  const schema = isRoot || resolved[EMBEDDED] === true ? withResourceFields(resolved, resolve) : resolved;
  if (schema[INT_OR_STRING] === true) return stringType(schema, 'dyn');
  if (schema.type === 'string') return stringType(schema, 'string');
  if (schema.type === 'boolean') return { type: 'bool' };
  if (schema.type === 'integer') return { type: 'int' };
  if (schema.type === 'number') return { type: 'double' };
  const isList = schema.type === 'array';
  const entries = isList ? itemsOf(schema) : valuesOf(schema);
  if (entries !== undefined) {
    const of = declare(entries, `${name}.${isList ? '@idx' : '@elem'}`, false, resolve);
    const fitting = Math.floor((MAX_REQUEST_BYTES - 2) / (minSizeOf(entries) + (isList ? 1 : 6)));
    return (
      of && {
        type: isList ? 'list' : 'map',
        of,
        size: Number((isList ? schema.maxItems : schema.maxProperties) ?? fitting),
      }
    );
  }
  if (schema.type !== 'object') return undefined;
  const field = (wanted: string): Declared | undefined => {
    const key = propertyNameOf(wanted);
    const property = key === undefined ? undefined : propertyOf(schema, key);
    return property && declare(property, `${name}.${key}`, false, resolve);
  };
  return { type: name, field };
}

/** `known` keeps the results, because the rules of an object and of its parts read the same data. */
export function valueIn(json: unknown, schema: Schema | undefined, known: Map<unknown, Value>): Value {
  if (schema === undefined) return fromJson(json);
  if (typeof json === 'string') return stringIn(json, schema);
  if (typeof json !== 'object' || json === null)
    return schema.type === 'number' && json !== null ? Number(json) : fromJson(json);
  const value = known.get(json) ?? (isObject(json) ? objectIn(json, schema, known) : listIn(json, schema, known));
  known.set(json, value);
  return value;
}

/** A text with a wrong format stays a text, and the rule then finds no overload. */
function stringIn(text: string, { format = '' }: Schema): Value {
  try {
    return FORMATS.get(format)?.read(text) ?? text;
  } catch (error) {
    if (error instanceof CelError) return text;
    throw error;
  }
}

function listIn(json: object, schema: Schema, known: Map<unknown, Value>): Value {
  const items = Object.values(json).map((item: unknown) => valueIn(item, itemsOf(schema), known));
  const type = schema[LIST_TYPE];
  if (type === 'set' || type === 'map') unordered.set(items, (schema[LIST_KEYS] ?? []).flatMap(namesOf));
  return items;
}

/** A field with the value null counts as absent. An entry of a map does not. */
function objectIn(json: Record<string, unknown>, schema: Schema, known: Map<unknown, Value>): Value {
  const entries = valuesOf(schema);
  const map = new Map<Key, Value>();
  for (const name of sortedKeys(json)) {
    const member = json[name];
    if (entries !== undefined) map.set(name, valueIn(member, entries, known));
    else if ((member ?? null) !== null)
      for (const key of namesOf(name)) map.set(key, valueIn(member, propertyOf(schema, name), known));
  }
  return map;
}
