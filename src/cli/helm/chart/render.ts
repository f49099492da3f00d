import { DEFAULT_CLIENT } from './capabilities.ts';
import { Budget } from '../../../lib/limits.ts';
import { sortBy } from '../../../lib/order.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import type { Dict } from '../../text/template/value.ts';
import { HelmError } from '../errors.ts';
import { MAX_CHART_SIZE } from './archive.ts';
import {
  baseName,
  capabilitiesObject,
  chartObject,
  dictOf,
  filesObject,
  parseKubeVersion,
  releaseObject,
  valuesObject,
} from './built-in-objects.ts';
import type { Chart, Rendered, RenderOptions, Value, Values } from './chart.ts';
import { computedValues } from './coalesce.ts';
import { Engine } from './engine.ts';
import { withContext, type Warn } from './failures.ts';
import { sortManifests, type RenderedFile } from './manifests.ts';
import { schemaErrors } from './schema.ts';
import { satisfies } from './semver.ts';
import { resolveSubcharts } from './subcharts.ts';

export { manifestText } from './manifests.ts';

/** The chart or one of its enabled subcharts. */
interface Scope {
  readonly chart: Chart;
  /** Such as `shop/charts/db`. */
  readonly prefix: string;
  readonly values: Values;
  /** The `.` that all templates of this chart share. */
  readonly dot: Dict;
}

export function renderChart(original: Chart, options: RenderOptions): Rendered {
  const { client = DEFAULT_CLIENT } = options;
  const warnings = new Set<string>();
  const warn: Warn = (message) => void warnings.add(message);
  const chart = resolveSubcharts(original, options.values, warn);
  const scopes = withContext('', () => scopesOf(chart, computedValues(chart, options.values, client, warn), options));
  if (options.skipSchemaValidation !== true) checkSchemas(scopes, warn);
  if (options.lint !== true) checkKubeVersion(chart, options);
  const files = renderTemplates(scopes, new Engine(options, warn));
  const { manifests, hooks } = sortManifests(
    files.filter(({ source }) => !source.endsWith('NOTES.txt')),
    client,
    warn,
  );
  const notes = files.find(({ source }) => source === `${chart.metadata.name}/templates/NOTES.txt`)?.text ?? '';
  return { manifests, hooks, crds: crdsOf(chart), files, notes, warnings: [...warnings] };
}

function scopesOf(root: Chart, rootValues: Values, options: RenderOptions): Scope[] {
  const shared = { Release: releaseObject(options.release), Capabilities: capabilitiesObject(options) };
  const size = new Budget(MAX_CHART_SIZE, 'bytes for a chart and its aliases');
  const scopes: Scope[] = [];
  const visit = (chart: Chart, prefix: string, values: Values): Dict => {
    for (const [, text] of [...chart.files, ...chart.templates]) size.spend(text.length);
    const subcharts: Dict = new Map();
    const dot = dictOf({
      ...shared,
      Chart: chartObject(chart.metadata, chart === root),
      Files: filesObject(chart.files, options.onOmittedFile),
      Values: valuesObject(values),
      Subcharts: subcharts,
    });
    scopes.push({ chart, prefix, values, dot });
    for (const subchart of chart.subcharts) {
      const { name } = subchart.metadata;
      const table = values.get(name);
      subcharts.set(
        name,
        visit(subchart, `${prefix}/charts/${name}`, table instanceof Map ? table : new Map<string, Value>()),
      );
    }
    return dot;
  };
  visit(root, root.metadata.name, rootValues);
  return scopes;
}

function checkSchemas(scopes: readonly Scope[], warn: Warn): void {
  const reports = scopes.flatMap(({ chart, values }) => {
    const errors = chart.schema === undefined ? [] : schemaErrors(chart.schema, values, warn);
    return errors.length === 0 ? [] : [`${chart.metadata.name}:`, ...errors];
  });
  if (reports.length > 0)
    throw new HelmError(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${reports.join('\n')}\n`,
    );
}

function checkKubeVersion({ metadata: { kubeVersion = '' } }: Chart, options: RenderOptions): void {
  const { full, normalized } = parseKubeVersion(options);
  if (kubeVersion !== '' && !satisfies(normalized, kubeVersion))
    throw new HelmError(`chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${full}`);
}

function renderTemplates(scopes: readonly Scope[], engine: Engine): RenderedFile[] {
  const isPartial = (name: string): boolean => baseName(name).startsWith('_');
  const templates = new Map<string, { scope: Scope; file: RenderedFile }>();
  for (const scope of scopes)
    for (const [name, text] of scope.chart.templates) {
      const file = fileIn(scope.chart, scope.prefix, name, text);
      if (scope.chart.metadata.type !== 'library' || isPartial(name)) templates.set(file.source, { scope, file });
    }
  // The deepest files come first, so that a parent's `define` overrides a subchart's.
  const ordered = sortBy(
    templates,
    ([source]) => source.split('/').length,
    ([source]) => source,
  ).reverse();
  for (const [source, { file }] of ordered) withContext('', () => engine.add(source, file.text));
  const size = new Budget(MAX_CHART_SIZE, 'bytes of rendered manifests');
  return ordered
    .filter(([source]) => !isPartial(source))
    .map(([source, { scope, file }]) => {
      scope.dot.set('Template', dictOf({ Name: source, BasePath: `${scope.prefix}/templates` }));
      const text = engine.render(source, valuesObject(scope.dot));
      withContext(source, () => size.spend(text.length));
      return { ...file, text };
    });
}

/** Helm installs these before it renders, so that templates can see their API versions. */
export function chartCrds(chart: Chart, values: Values): Rendered['crds'] {
  return crdsOf(resolveSubcharts(chart, values));
}

function crdsOf(chart: Chart, prefix = chart.metadata.name): RenderedFile[] {
  const files = [...chart.files].filter(([name]) => name.startsWith('crds/') && /\.(?:ya?ml|json)$/i.test(name));
  return [
    ...files.map(([name, text]) => fileIn(chart, prefix, name, text)),
    ...chart.subcharts.flatMap((subchart) => crdsOf(subchart, `${prefix}/charts/${subchart.metadata.name}`)),
  ];
}

function fileIn(chart: Chart, prefix: string, name: string, text: string): RenderedFile {
  return { source: `${prefix}/${name}`, path: chart.path && resolvePath(chart.path, name), text };
}
