import type { JsonObject } from '../../../lib/json.ts';
import { list, record, str } from '../../kubectl/object.ts';
import { unpackChart } from '../chart/archive.ts';
import { loadChart } from '../chart/load.ts';
import { compareVersions, parseVersion } from '../chart/semver.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { cachePath, saveChartNames, withoutSlash } from './config.ts';
import { fetchText, unreachable } from './fetch.ts';
import { parseFile, writeFile } from './files.ts';
import { bestVersion, listingOf, type FetchedChart, type Listing, type Repository } from './repository.ts';

/** The entries of an index.yaml that have a valid version, newest first. */
export function parseIndex(text: string): JsonObject[] {
  const index = parseFile(text, 'error loading index.yaml');
  if (str(index, 'apiVersion') === '') throw new HelmError('no API version specified');
  return Object.keys(record(index, 'entries'))
    .flatMap((name) => list(index, 'entries', name))
    .filter((entry) => parseVersion(str(entry, 'version')) !== undefined)
    .sort((a, b) => compareVersions(str(b, 'version'), str(a, 'version')));
}

export async function fetchArchive(context: Context, url: string): Promise<FetchedChart> {
  try {
    const archive = await fetchText(context, url);
    return { chart: loadChart(unpackChart(archive)), archive };
  } catch (error) {
    throw error instanceof HelmError ? unreachable(url, error.message) : error;
  }
}

/** An HTTP server with an index.yaml. Its index is cached if the user has added it under `alias`. */
export function indexedRepository(context: Context, url: string, alias: string | undefined): Repository {
  const cacheFile = cachePath(context, `${alias}-index.yaml`);
  let entries: readonly JsonObject[] | undefined;

  async function update(): Promise<void> {
    try {
      const text = await fetchText(context, `${withoutSlash(url)}/index.yaml`);
      entries = parseIndex(text);
      if (alias === undefined) return;
      writeFile(context, cacheFile, text);
      saveChartNames(context, alias, await latest());
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      const problem = `looks like "${url}" is not a valid chart repository or cannot be reached`;
      throw unreachable(url, `${problem}: ${error.message}`);
    }
  }

  async function index(): Promise<readonly JsonObject[]> {
    if (entries === undefined && alias === undefined) await update();
    if (entries !== undefined) return entries;
    const text = context.reader.read(cacheFile);
    if (text === undefined)
      throw new HelmError(
        `no cached repo found. (try 'helm repo update'): open ${cacheFile}: no such file or directory`,
      );
    return (entries = parseIndex(text));
  }

  async function latest(): Promise<Listing[]> {
    const oldestFirst = (await index()).map(listingOf).reverse();
    return [...new Map(oldestFirst.map((listing) => [listing.name, listing])).values()];
  }

  async function find(name: string, constraint: string): Promise<JsonObject> {
    const candidates = (await index()).filter((entry) => entry['name'] === name);
    const versions = candidates.map((entry) => str(entry, 'version'));
    const found = candidates[versions.indexOf(bestVersion(versions, constraint) ?? '')];
    if (found !== undefined) return found;
    if (alias === undefined)
      throw new HelmError(`chart "${name}"${constraint && ` version "${constraint}"`} not found in ${url} repository`);
    const reason = versions.length === 0 ? 'no chart name found' : `no chart version found for ${name}-${constraint}`;
    throw new HelmError(
      `chart "${name}" matching ${constraint} not found in ${alias} index. (try 'helm repo update'): ${reason}`,
    );
  }

  return {
    update,
    list: latest,
    async versions(charts) {
      const names = new Set(charts.map(({ name }) => name));
      return (await index()).map(listingOf).filter(({ name }) => names.has(name));
    },
    resolve: async (name, constraint) => str(await find(name, constraint), 'version'),
    async pull(name, version) {
      const link = str(await find(name, version), 'urls', 0);
      if (link === '') throw new HelmError(`chart "${name}" has no downloadable URLs`);
      const base = link.startsWith('/') ? url.split('/', 3).join('/') : `${withoutSlash(url)}/`;
      return fetchArchive(context, link.includes('://') ? link : base + link);
    },
  };
}
