import type { Chart } from '../chart/chart.ts';
import { readChart, withDependencies } from '../chart/load.ts';
import { parseConstraint, satisfies } from '../chart/semver.ts';
import { misreadDefaults } from '../chart/values-mistakes.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { log, note } from '../log.ts';
import { readRepositories } from './config.ts';
import { updateDependencies } from './dependencies.ts';
import { fetchArchive } from './indexed.ts';
import { fetchChart, openRepository } from './remote.ts';
import { ANY_VERSION, type FetchedChart } from './repository.ts';
import { sourceOf } from './sources.ts';

const INEXACT = 'unable to find exact version requested; falling back to closest available version';

export interface LocateOptions {
  readonly version?: string | undefined;
  readonly repo?: string | undefined;
  readonly devel?: boolean | undefined;
  readonly dependencyUpdate?: boolean | undefined;
  /** Files that rendering rarely needs may be omitted. */
  readonly essentials?: boolean;
}

/** The chart that a path, `repo/name` or URL refers to, with all its dependencies. */
export async function locateChart(context: Context, reference: string, options: LocateOptions = {}): Promise<Chart> {
  let found = await findChart(context, reference, options);
  if (options.dependencyUpdate && found.path !== undefined && missingDependencies(found).length > 0) {
    await updateDependencies(context, found.path);
    found = readChart(context.reader, found.path);
  }
  const { chart, notes } = withDependencies(found, context.reader, context.client);
  for (const text of notes) context.err(`${text}\n`);
  for (const text of misreadDefaults(chart)) note(context, text);
  return chart;
}

/** Like `locateChart`, but a local chart may lack dependencies. */
export async function findChart(context: Context, reference: string, options: LocateOptions): Promise<Chart> {
  const path = context.task.path(reference);
  if (!options.repo) {
    if (context.task.fs.kind(path) !== undefined) {
      const chart = readChart(context.reader, path);
      warnOfOtherVersion(context, chart, options);
      return chart;
    }
    if (/^[./]/.test(reference)) throw new HelmError(`path "${reference}" not found`);
  }
  return (await pullChart(context, reference, options)).chart;
}

export async function pullChart(context: Context, reference: string, options: LocateOptions): Promise<FetchedChart> {
  const constraint = options.version || (options.devel ? ANY_VERSION : '');
  const { essentials = false } = options;
  const fetchFrom = async (url: string, name: string, version: string, alias?: string): Promise<FetchedChart> => {
    if (version !== '') parseConstraint(version);
    const fetched = await fetchChart(context, openRepository(context, url, alias), name, version, { essentials });
    const selected = fetched.chart.metadata.version;
    if (version !== '' && version !== selected)
      log(context, 'WARN', INEXACT, { chart: name, requested: version, selected });
    return fetched;
  };
  if (options.repo) return fetchFrom(options.repo, reference, constraint);

  const slash = reference.lastIndexOf('/');
  if (slash < 0)
    throw new HelmError(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const [base, last] = [reference.slice(0, slash), reference.slice(slash + 1)];
  if (reference.startsWith('oci://')) {
    if (last.includes('@')) throw new HelmError('Kubarium does not simulate chart digests. Use --version instead');
    const [name = '', tag] = last.split(':');
    if (tag && options.version && tag !== options.version)
      throw new HelmError(`chart reference and version mismatch: ${options.version} is not ${tag}`);
    return fetchFrom(base, name, tag ?? constraint);
  }
  if (reference.includes('://')) {
    const [, name = '', version] = /^(.+?)-(\d+\.\d+\.\d.*)\.tgz$/.exec(last) ?? [];
    const fetched = await (version && sourceOf(base)
      ? fetchFrom(base, name, version)
      : fetchArchive(context, reference));
    warnOfOtherVersion(context, fetched.chart, options);
    return fetched;
  }
  const entry = readRepositories(context).find(({ name }) => name === base);
  if (entry === undefined) throw new HelmError(`repo ${base} not found`);
  return fetchFrom(entry.url, last, constraint, entry.name);
}

function warnOfOtherVersion({ err }: Context, { metadata }: Chart, { version }: LocateOptions): void {
  if (version && !satisfies(metadata.version, version))
    err(`Note: --version has no effect on a folder or an archive. This is ${metadata.name} ${metadata.version}.\n`);
}

export const missingDependencies = ({ metadata, subcharts }: Chart): string[] =>
  (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !subcharts.some((subchart) => subchart.metadata.name === name));
