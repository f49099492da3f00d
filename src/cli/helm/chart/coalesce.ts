// Fills the user's values with the defaults of a chart and its subcharts. Models pkg/chart/common/util/coalesce.go.
import { hasFeature } from '../../../api/features.ts';
import { DEFAULT_CLIENT } from './capabilities.ts';
import { HelmError } from '../errors.ts';
import type { Chart, Value, Values } from './chart.ts';
import { ignoreWarning, type Warn } from './failures.ts';
import { copyValues, valuesToJson } from './values.ts';

interface Options {
  /** A null normally deletes a default. It is kept while it still has to reach the defaults of a subchart. */
  readonly keepNulls: boolean;
  readonly dropsNullDefaults?: boolean;
  readonly warn: Warn;
}

/** Aliases, conditions and imports only count if the chart comes from `resolveSubcharts`. */
export function computedValues(chart: Chart, values: Values, client = DEFAULT_CLIENT, warn = ignoreWarning): Values {
  const dropsNullDefaults = hasFeature(client, 'HelmDropsNullDefaults');
  return fillChart(chart, copyValues(values), chart.metadata.name, { keepNulls: false, dropsNullDefaults, warn });
}

/** The defaults of a chart and its subcharts, with `imports` at the lowest priority. */
export function chartDefaults(chart: Chart, imports: (defaults: Values) => readonly Values[], warn: Warn): Values {
  const options = { keepNulls: true, warn };
  const defaults = copyValues(fillChart(chart, new Map(), chart.metadata.name, options));
  for (const imported of imports(defaults).map(copyValues)) fillTable(defaults, imported, chart.metadata.name, options);
  return defaults;
}

/** Unlike in `mergeValues`, a null deletes the default. */
export function coalesceTables(values: Values, defaults: Values): Values {
  const result = copyValues(values);
  fillTable(result, copyValues(defaults), '', { keepNulls: false, warn: ignoreWarning });
  return result;
}

function fillChart(chart: Chart, values: Values, path: string, options: Options): Values {
  for (const [key, fallback] of copyValues(chart.values)) {
    const value = values.get(key);
    const keepNulls = options.keepNulls || chart.subcharts.some(({ metadata }) => metadata.name === key);
    if (options.dropsNullDefaults && (value === undefined || !keepNulls)) {
      if (value === undefined && fallback === null) continue;
      deleteNulls(fallback);
    }
    if (value === undefined) values.set(key, fallback);
    else if (value === null && !options.keepNulls) values.delete(key);
    else if (value instanceof Map && fallback instanceof Map) {
      fillTable(value, fallback, `${path}.${key}`, { ...options, keepNulls });
    } else if (value instanceof Map && fallback !== null)
      options.warn(`warning: skipped value for ${path}.${key}: Not a table.`);
  }
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata;
    const table = tableAt(values, name);
    if (table === undefined) throw new HelmError(`type mismatch on ${name}: the values of a subchart must be a map`);
    inheritGlobals(table, values, path, options.warn);
    values.set(name, fillChart(subchart, table, `${path}.${name}`, options));
  }
  return values;
}

function deleteNulls(table: Value): void {
  if (!(table instanceof Map)) return;
  for (const [key, value] of table) {
    if (value === null) table.delete(key);
    else deleteNulls(value);
  }
}

function fillTable(table: Values, defaults: Values, path: string, options: Options): void {
  const describe = (value: Value): string => JSON.stringify(valuesToJson(value));
  for (const [key, fallback] of defaults) {
    const value = table.get(key);
    if (value === undefined) table.set(key, fallback);
    else if (fallback === null) continue;
    else if (value === null) {
      if (!options.keepNulls) table.delete(key);
    } else if (fallback instanceof Map) {
      if (value instanceof Map) fillTable(value, fallback, `${path}.${key}`, options);
      else options.warn(`warning: cannot overwrite table with non table for ${path}.${key} (${describe(fallback)})`);
    } else if (value instanceof Map)
      options.warn(
        `warning: destination for ${path}.${key} is a table. Ignoring non-table value (${describe(fallback)})`,
      );
  }
}

function inheritGlobals(child: Values, parent: Values, path: string, warn: Warn): void {
  const own = tableAt(child, 'global');
  const inherited = tableAt(parent, 'global');
  if (own === undefined) return warn('warning: skipping globals because destination global is not a table.');
  if (inherited === undefined) return warn('warning: skipping globals because source global is not a table.');
  for (const [key, value] of inherited) {
    const table = tableAt(own, key);
    if (!(value instanceof Map)) {
      if (own.get(key) instanceof Map) warn(`key ${key} is table. Skipping`);
      else own.set(key, value);
    } else if (table === undefined) warn(`Conflict: cannot merge map onto non-map for "${key}". Skipping.`);
    else {
      // Helm's copy is shallow too, so a subchart's deeper defaults show up in its parent's globals.
      const merged = new Map(value);
      fillTable(merged, table, `${path}.${key}`, { keepNulls: true, warn });
      own.set(key, merged);
    }
  }
  child.set('global', own);
}

/** A missing key gives an empty map, and a value of another type gives undefined. */
function tableAt(values: Values, key: string): Values | undefined {
  const value = values.get(key);
  if (value === undefined) return new Map();
  return value instanceof Map ? value : undefined;
}
