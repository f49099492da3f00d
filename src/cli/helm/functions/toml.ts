// Models the encoder of BurntSushi/toml.
import { joined, limited } from '../../../lib/limits.ts';
import { show } from '../../text/template/format.ts';
import { nested } from '../../text/template/limits.ts';
import {
  type Dict,
  fail,
  isNil,
  itemsOf,
  sortedEntries,
  Struct,
  TemplateError,
  type Value,
} from '../../text/template/value.ts';
import { notSimulated, toText } from './convert.ts';

/** Helm returns an encoding error as the result. */
export function toToml(value: Value): string {
  try {
    if (value === null) fail('reflect: call of reflect.Value.Type on zero Value');
    if (isTableArray(value)) fail('toml: top-level values must be Go maps or structs');
    return value instanceof Map ? table(value, []).replace(/^\n/, '') : inline(value);
  } catch (error) {
    if (error instanceof TemplateError && error.message.startsWith('toml: ')) return error.message;
    throw error;
  }
}

const isTableArray = (value: Value): value is Dict[] =>
  Array.isArray(value) && value.length > 0 && value.every((item) => item instanceof Map);
const isTable = (value: Value): boolean => value instanceof Map || isTableArray(value);
const quoted = (text: string): string => JSON.stringify(text).replaceAll('\x7f', '\\u007f');
const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : quoted(key));

/** Tables come last, because everything after a header belongs to it. */
function entries(dict: Dict): [string, Value][] {
  const present = sortedEntries(dict).filter(([, value]) => !isNil(value));
  return [...present.filter(([, value]) => !isTable(value)), ...present.filter(([, value]) => isTable(value))];
}

function table(dict: Dict, parents: readonly string[]): string {
  const margin = '  '.repeat(parents.length);
  let out = '';
  for (const [key, value] of entries(dict)) {
    const path = [...parents, keyText(key)];
    if (value instanceof Map) {
      out += `${parents.length === 0 ? '\n' : ''}${margin}[${joined(path, '.')}]\n${nested(() => table(value, path))}`;
    } else if (isTableArray(value)) {
      for (const item of value)
        out = limited(`${out}\n${margin}[[${joined(path, '.')}]]\n${nested(() => table(item, path))}`);
    } else out += `${margin}${keyText(key)} = ${inline(value)}\n`;
    limited(out);
  }
  return out;
}

function inline(value: Value): string {
  if (value === null) fail('toml: cannot encode array with nil element');
  if (value instanceof Struct) notSimulated(`toToml for ${value.type}`);
  if (typeof value === 'string') return quoted(toText(value));
  if (typeof value === 'number') return show(value).replace(/^-?\d+$/, '$&.0');
  return nested(() => {
    if (value instanceof Map)
      return `{${joined(
        entries(value).map(([key, item]) => `${keyText(key)} = ${inline(item)}`),
        ', ',
      )}}`;
    const items = itemsOf(value);
    return items === undefined ? show(value) : `[${joined(items.map(inline), ', ')}]`;
  });
}
