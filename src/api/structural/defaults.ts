// Models apiextensions-apiserver/pkg/apiserver/schema/defaulting.
import { deepClone, isObject, setOwn } from '../../lib/json.ts';
import { itemsOf, memberOf, propertiesOf, type Schema } from './schema.ts';

/** Changes the value: a missing field and a null that is not allowed get their default. Defaults have defaults, too. */
export function applyDefaults(value: unknown, schema: Schema | undefined): void {
  if (schema === undefined) return;
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    for (let i = 0; i < value.length; i++) value[i] = defaulted(value[i], items);
    return;
  }
  if (!isObject(value)) return;
  for (const [name, property] of propertiesOf(schema))
    if ((property.default ?? null) !== null && !Object.hasOwn(value, name))
      setOwn(value, name, deepClone(property.default));
  for (const name of Object.keys(value)) setOwn(value, name, defaulted(value[name], memberOf(schema, name)));
}

function defaulted(value: unknown, schema: Schema | undefined): unknown {
  const result = value === null && schema?.nullable !== true ? deepClone(schema?.default ?? null) : value;
  applyDefaults(result, schema);
  return result;
}
