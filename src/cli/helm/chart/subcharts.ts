// Models ProcessDependencies of pkg/chart/v2/util.
import { Budget, checkDepth } from '../../../lib/limits.ts';
import type { Chart, Dependency, Value, Values } from './chart.ts';
import { chartDefaults, computedValues } from './coalesce.ts';
import { ignoreWarning, withContext, type Warn } from './failures.ts';
import { satisfies } from './semver.ts';
import { valueAt } from './values.ts';

/** Each alias counts, because nested aliases multiply. */
export const MAX_SUBCHARTS = 250;
const MAX_COPIED_VALUES = 2_000_000;

/** Renames subcharts to their aliases, drops those that tags or conditions disable, and imports their values. */
export function resolveSubcharts(root: Chart, userValues: Values, warn = ignoreWarning): Chart {
  const budget = new Budget(MAX_SUBCHARTS, 'subcharts');
  const copies = new Budget(MAX_COPIED_VALUES, 'values for subcharts');
  const select = (chart: Chart, given: Values, prefix: string): Chart => {
    if (chart.metadata.dependencies === undefined) return chart;
    budget.spend(Math.max(chart.subcharts.length, chart.metadata.dependencies.length));
    const candidates = aliased(chart.subcharts, chart.metadata.dependencies);
    copies.spend(countValues(given));
    for (const candidate of candidates) copies.spend(countDefaults(candidate));
    const values = computedValues({ ...chart, subcharts: candidates }, given);
    const dependencies = chart.metadata.dependencies.map((dependency) => ({
      ...dependency,
      name: dependency.alias || dependency.name,
      enabled: isEnabled(dependency, values, prefix, warn),
    }));
    const subcharts = candidates
      .filter(({ metadata }) => !dependencies.some(({ name, enabled }) => name === metadata.name && !enabled))
      .map((subchart) => select(subchart, values, `${prefix}${subchart.metadata.name}.`));
    return {
      ...chart,
      subcharts,
      metadata: { ...chart.metadata, dependencies: dependencies.filter(({ enabled }) => enabled) },
    };
  };
  return withContext('chart dependencies processing failed', () => withImports(select(root, userValues, ''), warn));
}

function countValues(value: Value): number {
  if (typeof value !== 'object' || value === null) return 1;
  return [...value.values()].reduce<number>((sum, item) => sum + countValues(item), 1);
}

function countDefaults({ values, subcharts }: Chart): number {
  return subcharts.reduce((sum, subchart) => sum + countDefaults(subchart), countValues(values));
}

/** A subchart that matches no dependency stays, under its own name. */
function aliased(subcharts: readonly Chart[], dependencies: readonly Dependency[]): Chart[] {
  const matches = ({ metadata }: Chart, { name, version = '' }: Dependency): boolean =>
    metadata.name === name && satisfies(metadata.version, version);
  const result = subcharts.filter((subchart) => !dependencies.some((dependency) => matches(subchart, dependency)));
  for (const dependency of dependencies) {
    const found = subcharts.find((subchart) => matches(subchart, dependency));
    if (found !== undefined)
      result.push({ ...found, metadata: { ...found.metadata, name: dependency.alias || dependency.name } });
  }
  return result;
}

/** The first condition that is set decides. Without one, a single true tag is enough. */
function isEnabled(
  { name, condition = '', tags = [] }: Dependency,
  values: Values,
  prefix: string,
  warn: Warn,
): boolean {
  for (const path of condition.trim().split(',')) {
    const value = valueAt(values, prefix + path);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !(value instanceof Map))
      warn(`warning: returned non-bool value path=${path} chart=${name}`);
  }
  const table = values.get('tags');
  const switches = tags.map((tag) => {
    const value = table instanceof Map ? table.get(tag) : undefined;
    if (value !== undefined && typeof value !== 'boolean')
      warn(`warning: returned non-bool value tag=${tag} chart=${name}`);
    return value;
  });
  return switches.includes(true) || !switches.includes(false);
}

function withImports(original: Chart, warn: Warn): Chart {
  const chart = { ...original, subcharts: original.subcharts.map((subchart) => withImports(subchart, warn)) };
  const { dependencies = [] } = chart.metadata;
  if (dependencies.length === 0) return chart;
  const imports = (defaults: Values): Values[] =>
    dependencies.flatMap((dependency) => importedTables(dependency, defaults, warn));
  return { ...chart, values: chartDefaults(chart, imports, warn) };
}

function importedTables(dependency: Dependency, defaults: Values, warn: Warn): Values[] {
  return (dependency['import-values'] ?? []).flatMap((entry) => {
    const { child, parent } = typeof entry === 'string' ? { child: `exports.${entry}`, parent: '.' } : entry;
    const table = valueAt(defaults, `${dependency.name}.${child}`);
    if (!(table instanceof Map)) {
      warn(`warning: ImportValues missing table from chart ${dependency.name}: "${child}" is not a table`);
      return [];
    }
    const keys = parent === '.' ? [] : parent.split('.');
    checkDepth(keys.length);
    return [keys.reduceRight<Values>((inner, key) => new Map([[key, inner]]), table)];
  });
}
