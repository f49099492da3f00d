// Renders the chart of a drill. It imports Helm's renderer, so load it with `import()`.
import { IMPLIED_VERSION, RELEASES, type KubernetesRelease, type MinorVersion } from '../../api/releases.ts';
import { kindsIn } from '../../api/availability.ts';
import { apiVersionOf } from '../../api/scheme.ts';
import type { Chart, FileReader, Values } from '../../cli/helm/chart/chart.ts';
import { readChart, withDependencies } from '../../cli/helm/chart/load.ts';
import { renderChart } from '../../cli/helm/chart/render.ts';
import { userValues } from '../../cli/helm/chart/set-values.ts';
import { misreadDefaults, misreadValues } from '../../cli/helm/chart/values-mistakes.ts';
import { causeOfType, HelmError, ValuesFileError } from '../../cli/helm/errors.ts';
import { CliError } from '../../cli/kubectl/errors.ts';
import { flatten, parseManifest } from '../../cli/kubectl/manifest.ts';
import { record, str } from '../../cli/kubectl/object.ts';
import type { JsonObject } from '../../lib/json.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { DrillInputError, errorAt, type InputDocument } from '../application/application.ts';
import { InputFiles } from '../application/input-files.ts';
import type { InputNotes } from '../application/notes.ts';
import type { DrillInput } from '../result.ts';

/** 2026-01-01, when every drill's cluster boots. */
const RENDER_TIME_MS = 1_767_225_600_000;

const apiVersionsOf = (release: KubernetesRelease): string[] => [
  ...new Set(kindsIn(release).flatMap((kind) => [apiVersionOf(kind), `${apiVersionOf(kind)}/${kind.kind}`])),
];

export interface ChartRelease {
  readonly chart: Chart;
  readonly name: string;
  readonly namespace: string;
  /** The user's values. */
  readonly values: Values;
  readonly seed: string;
  readonly kubernetesVersion: MinorVersion;
  /** Where missing dependencies were found. */
  readonly notes: readonly string[];
  /** Values that Helm accepts but misreads. */
  readonly misread: readonly string[];
}

const inputName = (path: string): string => path.replace(/^\/+/, '');

function withHelmErrors<T>(action: () => T, likelyCauses: readonly string[] = []): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    const remark = /YAML parse error.* line \d/s.test(error.message) ? ' (The line is in the rendered output.)' : '';
    const message = [`The chart cannot be rendered: ${error.message}${remark}`, ...likelyCauses].join('\n');
    const values = causeOfType(error, ValuesFileError);
    if (values === undefined) throw new DrillInputError(message, { cause: error });
    const location = { ...values.location, file: inputName(values.location.file) };
    const text = values.mistake === undefined ? message : errorAt(location, values.mistake).message;
    throw new DrillInputError(text, { cause: error, location });
  }
}

/** Throws DrillInputError, as do the functions below. */
export const readWholeChart = (reader: FileReader, path: string): Pick<ChartRelease, 'chart' | 'notes'> =>
  withHelmErrors(() => withDependencies(readChart(reader, path), reader));

export function readRelease(
  { files, helm = {}, seed = 1, kubernetesVersion = IMPLIED_VERSION }: DrillInput,
  path: string,
): ChartRelease {
  const input = new InputFiles(files);
  const { chart, notes } = readWholeChart({ read: (name) => input.raw(name), list: (name) => input.list(name) }, path);
  if (chart.metadata.type === 'library') throw new DrillInputError('A library chart cannot be installed or drilled.');
  const read = (name: string): string => {
    const text = input.read(name);
    if (text === undefined) throw new DrillInputError(`The values file ${name} does not exist.`);
    return text;
  };
  const { values = [], set = [], setString = [], setJson = [] } = helm;
  return {
    chart,
    // The input's root is not that of the user's disk.
    notes: notes.map((note) => note.replace(' from /', ' from the folder ')),
    name: helm.release || chart.metadata.name,
    namespace: helm.namespace || 'default',
    values: withHelmErrors(() => userValues({ files: values, set, setString, setJson }, read)),
    misread: [...misreadDefaults(chart, inputName), ...values.flatMap((name) => misreadValues(name, read(name)))],
    seed: String(seed),
    kubernetesVersion,
  };
}

export function describeRelease(release: ChartRelease, { helm = {} }: DrillInput): string[] {
  const { values = [], set = [], setString = [], setJson = [] } = helm;
  // Overrides often hold passwords, so reports only count them.
  const overrides = set.length + setString.length + setJson.length;
  const sources = [...values, ...(overrides > 0 ? [counted(overrides, '--set override')] : [])];
  const { name, version } = release.chart.metadata;
  const used = sources.length > 0 ? listed(sources, Infinity) : 'its default values';
  return [
    `Rendered chart ${name} ${version} as release ${release.name}, with ${used}`,
    ...release.notes,
    ...release.misread,
  ];
}

const templatesOf = ({ path, templates, subcharts }: Chart): (readonly [string, string])[] => [
  ...[...templates].map(([name, text]) => [`${path}/${name}`, text] as const),
  ...subcharts.flatMap(templatesOf),
];

export function renderRelease(release: ChartRelease, notes: InputNotes, argument = 0): InputDocument[] {
  const { chart, name, namespace, values, seed } = release;
  const kubernetes = RELEASES[release.kubernetesVersion];
  const { manifests, hooks, warnings } = withHelmErrors(
    () =>
      renderChart(chart, {
        release: { name, namespace, revision: 1, isUpgrade: false },
        values,
        seed,
        now: RENDER_TIME_MS,
        client: kubernetes,
        kubeVersion: kubernetes.gitVersion,
        apiVersions: apiVersionsOf(kubernetes),
      }),
    release.misread,
  );
  for (const warning of warnings) notes.addChartNote(warning);
  const templates = new Map(templatesOf(chart));
  return [...manifests, ...hooks].flatMap(({ source, path = `/${source}`, text }) => {
    const [file, template] = [path.slice(1), templates.get(path) ?? ''];
    return objectsIn(file, text).map((object) => ({ file, template, object, namespace, origin: 'chart', argument }));
  });
}

function objectsIn(file: string, text: string): JsonObject[] {
  try {
    return parseManifest(file, `${text}\n`).flatMap(({ value }) => {
      const missing = ['apiVersion', 'kind'].find((field) => str(value, field) === '');
      if (missing !== undefined)
        throw new DrillInputError(`${file} renders a document that has no ${missing}.`, {
          location: { file, line: 1 },
        });
      return flatten(record(value));
    });
  } catch (error) {
    throw error instanceof CliError ? new DrillInputError(`In the rendered output: ${error.message}`) : error;
  }
}
