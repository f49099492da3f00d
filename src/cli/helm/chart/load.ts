import { hasFeature } from '../../../api/features.ts';
import { DEFAULT_CLIENT } from './capabilities.ts';
import { byteLength } from '../../../lib/byte-text.ts';
import { Budget, checkDepth } from '../../../lib/limits.ts';
import { sortedStrings } from '../../../lib/order.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import { goQuote } from '../../text/go-quote.ts';
import { HelmError, MissingDependencyError } from '../errors.ts';
import { isGzip, MAX_FILE_SIZE, sizeBudget, unpackChart } from './archive.ts';
import type { Chart, ChartFiles, Dependency, FileReader } from './chart.ts';
import { withContext } from './failures.ts';
import { parseHelmignore } from './helmignore.ts';
import { parseMetadata, validateMetadata } from './metadata.ts';
import { satisfies } from './semver.ts';
import { MAX_SUBCHARTS } from './subcharts.ts';
import { parseValuesFile } from './values-mistakes.ts';

export const MAX_SUBCHART_DEPTH = 16;
export const MAX_FILES = 20_000;
const SPECIAL_FILES = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json'];
const V1_FILES = ['requirements.yaml', 'requirements.lock'];

export function loadChart(files: ChartFiles, path?: string): Chart {
  const chart = load(files, path, 0, sizeBudget());
  if (!['v1', 'v2'].includes(chart.metadata.apiVersion)) throw new HelmError('unsupported chart version');
  return chart;
}

function load(given: ChartFiles, path: string | undefined, depth: number, budget: Budget): Chart {
  checkDepth(depth, MAX_SUBCHART_DEPTH);
  const raw = new Map([...given].map(([name, text]) => [name, text.replace(/^\ufeff/, '')]));
  const metadata = parseMetadata(raw);
  const values = withContext('cannot load values.yaml', () =>
    parseValuesFile(
      path === undefined ? 'values.yaml' : resolvePath(path, 'values.yaml'),
      raw.get('values.yaml') ?? '',
    ),
  );
  validateMetadata(metadata);
  const templates = new Map<string, string>();
  const files = new Map<string, string>();
  const nested = new Map<string, Map<string, string>>();
  for (const [name, text] of raw) {
    if (SPECIAL_FILES.includes(name) || (V1_FILES.includes(name) && metadata.apiVersion !== 'v1')) continue;
    if (name.startsWith('templates/')) templates.set(name, text);
    else if (name.startsWith('charts/') && !name.endsWith('.prov')) {
      const [, entry = '', ...rest] = name.split('/');
      if (!/^[_.]/.test(entry))
        nested.set(entry, (nested.get(entry) ?? new Map<string, string>()).set(rest.join('/'), text));
    } else files.set(name, text);
  }
  const subcharts = [...nested].map(([entry, contents]) =>
    withContext(`error unpacking subchart ${entry} in ${metadata.name}`, () => {
      const unpacked = entry.endsWith('.tgz') ? unpackChart(raw.get(`charts/${entry}`) ?? '', budget) : contents;
      return load(unpacked, path && resolvePath(path, `charts/${entry}`), depth + 1, budget);
    }),
  );
  return { metadata, values, schema: raw.get('values.schema.json'), templates, files, raw, subcharts, path };
}

/** Reads a folder or an archive. */
export function readChart(reader: FileReader, path: string): Chart {
  const archive = reader.read(path);
  if (archive !== undefined) {
    if (isGzip(archive))
      return loadChart(
        withContext('unable to load chart archive', () => unpackChart(archive)),
        path,
      );
    if (/\.ya?ml$/.test(path))
      throw new HelmError(`file '${path}' seems to be a YAML file, but expected a gzipped archive`);
    throw new HelmError(`file '${path}' does not appear to be a gzipped archive`);
  }
  if (reader.list(path) === undefined) throw new HelmError(`stat ${path}: no such file or directory`);
  const file = resolvePath(path, 'Chart.yaml');
  if (reader.read(file) === undefined)
    throw new HelmError(`unable to detect chart at ${file}: open ${file}: no such file or directory`);
  return loadChart(readChartFiles(reader, path), path);
}

/** The files of a folder, without those that its .helmignore names. */
export function readChartFiles(reader: FileReader, root: string): ChartFiles {
  const isIgnored = withContext('', () => parseHelmignore(reader.read(resolvePath(root, '.helmignore')) ?? ''));
  const files = new Map<string, string>();
  const size = sizeBudget();
  const count = new Budget(MAX_FILES, 'files in one chart');
  const visit = (prefix: string, names: readonly string[], depth: number): void => {
    checkDepth(depth);
    count.spend(names.length);
    for (const name of sortedStrings(names)) {
      const path = prefix + name;
      const children = reader.list(resolvePath(root, path));
      if (isIgnored(path, children !== undefined)) continue;
      if (children !== undefined) {
        visit(`${path}/`, children, depth + 1);
        continue;
      }
      const text = reader.read(resolvePath(root, path));
      if (text === undefined) throw new HelmError(`cannot load irregular file ${resolvePath(root, path)}`);
      if (byteLength(text) > MAX_FILE_SIZE)
        throw new HelmError(`chart file ${goQuote(name)} is larger than the maximum file size ${MAX_FILE_SIZE}`);
      size.spend(text.length);
      files.set(path, text);
    }
  };
  withContext('', () => visit('', reader.list(root) ?? [], 0));
  return files;
}

/** Charts in git rarely contain their dependencies, so this takes missing ones from `file://` paths and sibling folders. */
export function withDependencies(
  root: Chart,
  reader: FileReader,
  client = DEFAULT_CLIENT,
): { chart: Chart; notes: string[] } {
  const command = hasFeature(client, 'HelmErrorTexts') ? "'helm dependency build'" : '`helm dependency build`';
  const notes = new Set<string>();
  const budget = new Budget(MAX_SUBCHARTS, 'subcharts');
  const size = sizeBudget();
  const complete = (chart: Chart, ancestors: readonly Chart[]): Chart => {
    if (chart.metadata.dependencies === undefined) return chart;
    const lineage = [...ancestors, chart];
    const added = new Map<string, Chart>();
    const missing: string[] = [];
    const dependencies = chart.metadata.dependencies.map((dependency) => {
      if (chart.subcharts.some(({ metadata }) => metadata.name === dependency.name)) return dependency;
      budget.spend();
      const found = findNearby(dependency, lineage, reader);
      if (found === undefined) {
        missing.push(chart === root ? dependency.name : `${dependency.name} (needed by ${chart.metadata.name})`);
        return dependency;
      }
      for (const text of found.raw.values()) size.spend(text.length);
      const { name, version } = found.metadata;
      const wanted = dependency.version || version;
      const fits = satisfies(version, wanted);
      const source = `Dependency ${name} isn't in charts/, so Kubarium uses version ${version} from ${found.path ?? name}`;
      notes.add(fits ? `${source}.` : `WARNING: ${source}, although ${chart.metadata.name} asks for ${wanted}.`);
      added.set(`${name}-${version}`, complete(found, lineage));
      // An alias only applies to a subchart whose version matches.
      return fits ? dependency : { ...dependency, version };
    });
    if (missing.length > 0)
      throw new MissingDependencyError(
        `an error occurred while checking for chart dependencies. You may need to run ${command} to fetch missing ` +
          `dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
      );
    const raw = new Map(chart.raw);
    for (const subchart of added.values())
      for (const [name, text] of subchart.raw) raw.set(`charts/${subchart.metadata.name}/${name}`, text);
    return {
      ...chart,
      raw,
      metadata: { ...chart.metadata, dependencies },
      subcharts: [...chart.subcharts, ...added.values()],
    };
  };
  const chart = withContext('', () => complete(root, []));
  return { chart, notes: [...notes] };
}

/** `lineage` ends with the chart that has the dependency. None of its charts qualifies, since a wrapper is often named after what it wraps. */
function findNearby(
  { name, repository = '' }: Dependency,
  lineage: readonly Chart[],
  reader: FileReader,
): Chart | undefined {
  const folder = lineage.at(-1)?.path;
  if (folder === undefined) return undefined;
  const declared = repository.startsWith('file://') ? [repository.slice('file://'.length)] : [];
  for (const place of [...declared, `../${name}`]) {
    const path = resolvePath(folder, place);
    if (lineage.some((chart) => chart.path === path) || reader.read(resolvePath(path, 'Chart.yaml')) === undefined)
      continue;
    const chart = withContext(`cannot load dependency ${name} from ${path}`, () => readChart(reader, path));
    if (chart.metadata.name === name) return chart;
  }
  return undefined;
}
