import { isObject } from '../../../lib/json.ts';
import { emitYaml, splitYamlDocuments } from '../../../lib/yaml/index.ts';
import type { Value, Values } from './chart.ts';
import { withContext } from './failures.ts';
import { ANY, mapOf, unmarshal } from './unmarshal.ts';

/** Later documents of the file override earlier ones. */
export function parseValues(yaml: string): Values {
  const values: Values = new Map();
  for (const document of splitYamlDocuments(yaml))
    mergeInto(
      values,
      valuesFromJson(withContext('cannot unmarshal yaml document', () => unmarshal(document, mapOf(ANY)))),
    );
  return values;
}

/** Merges maps key by key, while lists and nulls replace what was there. The result shares nothing with the arguments. */
export function mergeValues(base: Values, over: Values): Values {
  const merged = copyValues(base);
  mergeInto(merged, copyValues(over));
  return merged;
}

function mergeInto(base: Values, over: Values): void {
  for (const [key, value] of over) {
    const existing = base.get(key);
    if (existing instanceof Map && value instanceof Map) mergeInto(existing, value);
    else base.set(key, value);
  }
}

export function copyValues(values: Values): Values {
  const copy: Values = new Map();
  for (const [key, value] of values) copy.set(key, copyValue(value));
  return copy;
}

function copyValue(value: Value): Value {
  if (value instanceof Map) return copyValues(value);
  return Array.isArray(value) ? value.map(copyValue) : value;
}

/** Follows a path such as `db.auth.enabled`. */
export function valueAt<T>(values: Map<string, T>, path: string): T | undefined {
  let value: unknown = values;
  for (const key of path.split('.')) value = value instanceof Map ? value.get(key) : undefined;
  return value as T | undefined;
}

/** Anything but an object gives empty values. */
export function valuesFromJson(json: unknown): Values {
  const value = valueFromJson(json);
  return value instanceof Map ? value : new Map<string, Value>();
}

export function valueFromJson(json: unknown): Value {
  if (Array.isArray(json)) return json.map(valueFromJson);
  if (isObject(json)) return new Map(Object.entries(json).map(([key, item]) => [key, valueFromJson(item)]));
  return (json ?? null) as Value;
}

export function valuesToJson(value: Value): unknown {
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, valuesToJson(item)]));
  if (Array.isArray(value)) return value.map(valuesToJson);
  return typeof value === 'bigint' ? Number(value) : value;
}

export function valuesToYaml(values: Values): string {
  return emitYaml(valuesToJson(values));
}
