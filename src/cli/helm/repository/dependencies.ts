// Fills a chart's charts/ folder. Models pkg/downloader.Manager.
import { hasFeature } from '../../../api/features.ts';
import { formatNanoTime } from '../../../lib/time.ts';
import { emitYaml } from '../../../lib/yaml/index.ts';
import { resolvePath } from '../../../unix/file-system.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { withContext } from '../chart/failures.ts';
import { readChart } from '../chart/load.ts';
import { parseConstraint, satisfies } from '../chart/semver.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { readRepositories, withoutSlash, type RepositoryEntry } from './config.ts';
import { archiveName, archiveOf, removeFile, writeFile } from './files.ts';
import { lockDigest, lockName, readLock, type Locked } from './lock.ts';
import { fetchChart, openRepository, updateRepositories } from './remote.ts';
import type { FetchedChart } from './repository.ts';

/** Gets the newest versions that Chart.yaml allows, and writes them to the lock file. */
export async function updateDependencies(context: Context, folder: string, refresh = true): Promise<void> {
  const { chart, declared } = readDeclared(context, folder);
  if (declared.length === 0) return;
  if (refresh) await refreshIndexes(context, declared);
  const dependencies = await saveCharts(context, folder, declared);
  const digest = lockDigest(declared, dependencies);
  if (digest === readLock(chart)?.digest) return;
  const generated = formatNanoTime(context.task.env.now());
  writeFile(context, `${folder}/${lockName(chart)}`, emitYaml({ dependencies, digest, generated }));
}

/** Gets the versions in the lock file. */
export async function buildDependencies(context: Context, folder: string, refresh: boolean): Promise<void> {
  const { chart, declared } = readDeclared(context, folder);
  const lock = readLock(chart);
  if (lock === undefined) return updateDependencies(context, folder, refresh);
  if (lock.digest !== lockDigest(declared, lock.dependencies)) {
    const name = lockName(chart);
    const hasHint = name === 'Chart.lock' && hasFeature(context.client, 'HelmErrorTexts');
    const hint = hasHint ? " with 'helm dependency update'" : '';
    throw new HelmError(
      `the lock file (${name}) is out of sync with the dependencies file (${name.replace('.lock', '.yaml')}). Please update the dependencies${hint}`,
    );
  }
  const missing = unmanagedUrls(context, declared).join(', ');
  if (missing !== '')
    throw new HelmError(`no repository definition for ${missing}. Please add the missing repos via 'helm repo add'`);
  if (refresh) await refreshIndexes(context, declared);
  await saveCharts(context, folder, lock.dependencies);
}

/** Replaces `@name` and `alias:name` with the URL of that repository. */
function readDeclared(context: Context, folder: string): { chart: Chart; declared: Locked[] } {
  if (context.reader.read(folder) !== undefined) throw new HelmError('only unpacked charts can be updated');
  const chart = readChart(context.reader, folder);
  const withUrl = (dependency: Dependency): Locked => {
    const { repository = '', version = '' } = dependency;
    if (repository === '' || repository.includes('://')) return { ...dependency, version, repository };
    const entry = readRepositories(context).find(({ name }) => [`@${name}`, `alias:${name}`].includes(repository));
    if (entry === undefined)
      throw new HelmError(`no repository definition for ${repository}. Please add them via 'helm repo add'`);
    return { ...dependency, version, repository: entry.url };
  };
  return { chart, declared: (chart.metadata.dependencies ?? []).map(withUrl) };
}

const entryFor = (context: Context, url: string): RepositoryEntry | undefined =>
  readRepositories(context).find((entry) => withoutSlash(entry.url) === withoutSlash(url));

function unmanagedUrls(context: Context, dependencies: readonly Locked[]): string[] {
  const urls = new Set(dependencies.map(({ repository }) => repository));
  return [...urls].filter((url) => url.startsWith('http') && entryFor(context, url) === undefined);
}

async function refreshIndexes(context: Context, dependencies: readonly Locked[]): Promise<void> {
  const unmanaged = unmanagedUrls(context, dependencies);
  if (unmanaged.length > 0) context.out('Getting updates for unmanaged Helm repositories...\n');
  for (const url of unmanaged) {
    await openRepository(context, url).update();
    context.out(`...Successfully got an update from the "${url}" chart repository\n`);
  }
  const added = readRepositories(context);
  if (added.length > 0) await updateRepositories(context, added, { mayFail: true });
}

/** Changes the folder only after every download has succeeded. */
async function saveCharts(context: Context, folder: string, dependencies: readonly Locked[]): Promise<Locked[]> {
  const archives = new Map<string, string>();
  const locked: Locked[] = [];
  context.out(`Saving ${dependencies.length} charts\n`);
  for (const dependency of dependencies) {
    const { name, version, repository } = dependency;
    const { chart, archive } = await getChart(context, folder, dependency);
    if (repository !== '') archives.set(archiveName(chart.metadata), archive ?? archiveOf(chart));
    locked.push({ name, repository, version: repository === '' ? version : chart.metadata.version });
  }
  context.out('Deleting outdated charts\n');
  for (const file of context.reader.list(`${folder}/charts`) ?? [])
    if (file.endsWith('.tgz')) removeFile(context, `${folder}/charts/${file}`);
  for (const [file, archive] of archives) writeFile(context, `${folder}/charts/${file}`, archive);
  return locked;
}

async function getChart(context: Context, folder: string, dependency: Locked): Promise<FetchedChart> {
  const { name, version, repository: url } = dependency;
  withContext(`dependency "${name}" has an invalid version/constraint format`, () => parseConstraint(version));
  if (url !== '' && !url.startsWith('file://')) {
    context.out(`Downloading ${name} from repo ${url}\n`);
    return fetchChart(context, openRepository(context, url, entryFor(context, url)?.name), name, version);
  }
  if (url === '')
    context.out(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`);
  const path = resolvePath(folder, url === '' ? `charts/${name}` : url.slice('file://'.length));
  if (context.reader.list(path) === undefined) throw new HelmError(`directory ${path} not found`);
  const chart = readChart(context.reader, path);
  const found = chart.metadata.version;
  if (satisfies(found, version)) return { chart };
  throw new HelmError(`dependency ${name} at version ${found} does not satisfy the constraint ${version}`);
}
