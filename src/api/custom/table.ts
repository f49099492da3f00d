// The columns of a custom kind. Models apiextensions-apiserver/pkg/registry/customresource/tableconvertor.
import { isInt64 } from '../../lib/json-int64.ts';
import { firstOf, JsonPathError, parseJsonPath, valueText } from '../../lib/jsonpath.ts';
import { LimitError } from '../../lib/limits.ts';
import { parseTime } from '../../lib/time.ts';
import { NAME, sinceText, type Cell, type Column, type Table } from '../table.ts';
import type { CustomResourceColumnDefinition } from '../types.gen.ts';

const AGE: CustomResourceColumnDefinition = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };
const TYPES = ['string', 'integer', 'number', 'boolean', 'date'] as const;

export function customTable(given: readonly CustomResourceColumnDefinition[] = [AGE]): Table {
  const columns = given.map(({ name, type, format = '', description, priority = 0, jsonPath }): Column => ({
    name,
    type: TYPES.find((each) => each === type) ?? 'string',
    format,
    description: description ?? `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    wide: priority > 0,
  }));
  return {
    columns: [NAME, ...columns],
    cells: (object, now) => [
      object.metadata.name,
      ...given.map(({ type, jsonPath }) => cellOf(type, firstValue(jsonPath, object), now)),
    ],
  };
}

/** A path that fails gives an empty cell. */
function firstValue(path: string, object: object): unknown {
  try {
    return firstOf(parseJsonPath(`{${path}}`), object);
  } catch (error) {
    if (error instanceof JsonPathError || error instanceof LimitError) return undefined;
    throw error;
  }
}

function cellOf(type: string, value: unknown, now: number): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return valueText(value);
  if (type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (type === 'date' && typeof value === 'string')
    return parseTime(value) === undefined ? '<invalid>' : sinceText(value, now);
  if (type === 'date' || !isInt64(value)) return null;
  return type === 'integer' && typeof value === 'number' ? Math.trunc(value) : value;
}
