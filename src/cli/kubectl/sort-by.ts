import { isInt64 } from '../../lib/json-int64.ts';
import { compareNumbers } from '../../lib/order.ts';
import { isQuantity, quantityMilliValue } from '../../api/quantity.ts';
import { at, list } from './object.ts';
import { CliError } from './errors.ts';
import { firstOf, JsonPathError, parseJsonPath, relaxedPath } from '../../lib/jsonpath.ts';
import type { Obj } from './server.ts';

/** `--sort-by`. Models kubectl/pkg/cmd/get/sorter.go. */
export function sortObjects(items: readonly Obj[], field: string): Obj[] {
  const key = keyOf(field);
  if (items.length > 0 && items.every((item) => key(item) === undefined)) {
    throw new CliError(
      `couldn't find any field with path ${JSON.stringify(relaxedPath(field))} in the list of objects`,
    );
  }
  return stableSort(items, key);
}

/** Merges the rows of all tables in the order of their objects. If no row has the field, upstream prints nothing. */
export function sortRows(tables: readonly Obj[], field: string): Obj[] {
  const [first] = tables;
  if (first === undefined) return [];
  const key = keyOf(field);
  const all = tables.flatMap((table) => list(table, 'rows'));
  const valueOf = (row: Obj): unknown => key(at(row, 'object'));
  if (all.length > 1 && all.every((row) => valueOf(row) === undefined)) return [{ ...first, rows: [] }];
  return [{ ...first, rows: stableSort(all, valueOf) }];
}

function keyOf(field: string): (object: unknown) => unknown {
  try {
    const path = parseJsonPath(relaxedPath(field));
    return (object) => {
      try {
        return firstOf(path, object);
      } catch (error) {
        if (error instanceof JsonPathError) return undefined;
        throw error;
      }
    };
  } catch (error) {
    if (error instanceof JsonPathError) throw new CliError(error.message);
    throw error;
  }
}

/** Objects without the field come first. Upstream's comparison reverses their order. */
function stableSort<T>(items: readonly T[], key: (item: T) => unknown): T[] {
  const keyed = items.map((item) => ({ item, value: key(item) }));
  const without = keyed.filter(({ value }) => value === undefined).reverse();
  const sorted = keyed.filter(({ value }) => value !== undefined).sort((a, b) => compare(a.value, b.value));
  return [...without, ...sorted].map(({ item }) => item);
}

function compare(a: unknown, b: unknown): number {
  if (isInt64(a) && isInt64(b)) return compareNumbers(a, b);
  const [x, y] = [String(a), String(b)];
  const [p, q] = [quantity(x), quantity(y)];
  if (p !== undefined && q !== undefined) return p < q ? -1 : p > q ? 1 : 0;
  return naturalCompare(x, y);
}

function quantity(text: string): number | undefined {
  if (!isQuantity(text)) return undefined;
  return quantityMilliValue(text);
}

/** Compares digits inside texts as numbers. Models vbom.ml/util/sortorder. */
function naturalCompare(a: string, b: string): number {
  const [x, y] = [a.match(/\d+|\D/g) ?? [], b.match(/\d+|\D/g) ?? []];
  for (let i = 0; i < x.length && i < y.length; i++) {
    const [p = '', q = ''] = [x[i], y[i]];
    if (p === q) continue;
    if (/^\d/.test(p) && /^\d/.test(q) && Number(p) !== Number(q)) return Number(p) - Number(q);
    return p < q ? -1 : 1;
  }
  return x.length - y.length;
}
