// Models apiextensions-apiserver/pkg/apiserver/schema/defaulting.
import { stringifyJson } from '../../lib/json-int64.ts';
import { deepClone, isObject, setOwn } from '../../lib/json.ts';
import { Budget, MEBIBYTE } from '../../lib/limits.ts';
import { itemsOf, memberOf, propertiesOf, type Schema } from './schema.ts';

/** Each item of a list gets its own copy of a default, so a small request could fill the memory. No request is larger than this. */
const MAX_ADDED = 3 * MEBIBYTE;

/**
 * Changes the value: a missing field and a null that is not allowed get their default. Defaults have defaults, too. Throws LimitError.
 */
export function applyDefaults(value: unknown, schema: Schema): void {
  fill(value, schema, new Budget(MAX_ADDED, 'bytes of defaults in one object'));
}

function fill(value: unknown, schema: Schema | undefined, budget: Budget): void {
  if (schema === undefined) return;
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    for (let i = 0; i < value.length; i++) value[i] = defaulted(value[i], items, budget);
    return;
  }
  if (!isObject(value)) return;
  for (const [name, property] of withDefault(schema))
    if (!Object.hasOwn(value, name)) setOwn(value, name, copyOfDefault(property, name.length, budget));
  for (const name of Object.keys(value)) setOwn(value, name, defaulted(value[name], memberOf(schema, name), budget));
}

function defaulted(value: unknown, schema: Schema | undefined, budget: Budget): unknown {
  const isUnset = value === null && schema !== undefined && schema.nullable !== true;
  const result = isUnset ? copyOfDefault(schema, 0, budget) : value;
  fill(result, schema, budget);
  return result;
}

function copyOfDefault({ default: value = null }: Schema, nameLength: number, budget: Budget): unknown {
  budget.spend(nameLength + stringifyJson(value).length);
  return deepClone(value);
}

const known = new WeakMap<Schema, ReturnType<typeof propertiesOf>>();

/** The properties that have a default. */
function withDefault(schema: Schema): ReturnType<typeof propertiesOf> {
  const found = known.get(schema) ?? propertiesOf(schema).filter(([, each]) => (each.default ?? null) !== null);
  known.set(schema, found);
  return found;
}
