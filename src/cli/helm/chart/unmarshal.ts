// Reads YAML into a Go type as sigs.k8s.io/yaml does, which is why `appVersion: 1.10` becomes "1.1".
import { isObject } from '../../../lib/json.ts';
import { parseYaml } from '../../../lib/yaml/index.ts';
import { HelmError } from '../errors.ts';
import { withContext } from './failures.ts';

export interface GoType {
  /** As Go's errors print it. */
  readonly name: string;
  readonly json: 'string' | 'bool' | 'array' | 'object' | 'any';
  /** The type of a slice's items or a map's values. */
  readonly element?: GoType;
  readonly fields?: Readonly<Record<string, GoType>>;
}

export const ANY: GoType = { name: 'interface {}', json: 'any' };
export const BOOL: GoType = { name: 'bool', json: 'bool' };
export const STRING: GoType = { name: 'string', json: 'string' };
export const mapOf = (element: GoType): GoType => ({ name: `map[string]${element.name}`, json: 'object', element });
export const structOf = (name: string, fields: Record<string, GoType>): GoType => ({ name, json: 'object', fields });

export function sliceOf(element: GoType): GoType {
  return { name: `[]${element.fields === undefined ? '' : '*'}${element.name}`, json: 'array', element };
}

/** Structs lose their unknown and null fields. An empty document gives an empty object. */
export function unmarshal(yaml: string, type: GoType): unknown {
  const data = withContext('error converting YAML to JSON', () => parseYaml(yaml));
  return withContext('error unmarshaling JSON: while decoding JSON', () => convert(data ?? {}, type, '', ''));
}

function convert(data: unknown, type: GoType, struct: string, path: string): unknown {
  if (type === STRING && (data === null || typeof data !== 'object')) return String(data ?? '');
  if (type === ANY || data === null) return data;
  const found = Array.isArray(data) ? 'array' : typeof data === 'boolean' ? 'bool' : typeof data;
  if (found !== type.json) {
    const target = path === '' ? 'value' : `struct field ${struct}${path}`;
    throw new HelmError(`json: cannot unmarshal ${found} into Go ${target} of type ${type.name}`);
  }
  const element = (item: unknown): unknown => convert(item, type.element ?? ANY, struct, path);
  if (!isObject(data)) return Array.isArray(data) ? data.map(element) : data;
  const entries = Object.entries(data);
  if (type.fields === undefined) return Object.fromEntries(entries.map(([key, item]) => [key, element(item)]));
  const result: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(type.fields)) {
    const value = data[name] ?? entries.find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1] ?? null;
    if (value !== null) result[name] = convert(value, field, type.name.split('.')[1] ?? '', `${path}.${name}`);
  }
  return result;
}
