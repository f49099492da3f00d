// Reads parts of a chart repository's source for `helm`. Each part costs at most one request to GitHub's rate-limited API.
import { packChart } from '../../cli/helm/chart/archive.ts';
import { parseHelmignore } from '../../cli/helm/chart/helmignore.ts';
import { parseMetadata } from '../../cli/helm/chart/metadata.ts';
import { HelmError } from '../../cli/helm/errors.ts';
import type { DownloadResult, SourcePart } from '../../cli/helm/repository/downloads.ts';
import { bool, list, num, str } from '../../cli/kubectl/object.ts';
import { textToBase64 } from '../../lib/base64.ts';
import type { JsonObject } from '../../lib/json.ts';
import { LimitError } from '../../lib/limits.ts';
import { API, AT_ONCE, download, escaped, RAW } from './download.ts';

export const MAX_CHART_FILES = 500;
export const MAX_CHART_MB = 15;

interface Place {
  readonly repository: string;
  readonly ref: string;
  readonly path: string;
  readonly signal: AbortSignal;
}

/** One failed request fails the whole part, because an incomplete chart would render differently. */
class RequestFailed extends Error {
  readonly result: DownloadResult;

  constructor(result: DownloadResult) {
    super();
    this.result = result;
  }
}

export async function readSource(
  repository: string,
  ref: string,
  { kind, path }: SourcePart,
  signal: AbortSignal,
): Promise<DownloadResult> {
  const read = { chart: readChart, index: readIndex, tags: readTags }[kind];
  try {
    const body = await read({ repository, ref, path, signal });
    if (body === undefined) return { status: 404, statusText: '404 Not Found', body: '' };
    return { status: 200, statusText: '200 OK', body };
  } catch (error) {
    if (error instanceof RequestFailed) return error.result;
    if (error instanceof LimitError) return { failure: 'too-large', text: error.message };
    if (error instanceof HelmError) return { failure: 'server', text: error.message };
    throw error;
  }
}

async function readChart(place: Place): Promise<string | undefined> {
  // This finds out that a tag or chart is missing without using the API.
  if ((await readFile(place, 'Chart.yaml')) === undefined) return undefined;
  const ignores = parseHelmignore((await readFile(place, '.helmignore')) ?? '');
  const isIgnored = (path: string): boolean =>
    path.split('/').some((_, depth, names) => ignores(names.slice(0, depth + 1).join('/'), depth < names.length - 1));
  const tree = await readTree(place, '?recursive=1');
  const entries = tree.filter((entry) => entry['type'] !== 'tree' && !isIgnored(str(entry, 'path')));
  const link = entries.find((entry) => entry['type'] !== 'blob' || entry['mode'] === '120000');
  if (link !== undefined)
    throw new HelmError(`${str(link, 'path')} is a link or submodule, which Kubarium can't download`);
  const size = entries.reduce((sum, entry) => sum + (num(entry, 'size') ?? 0), 0);
  if (size > MAX_CHART_MB * 1_000_000) throw new LimitError(`${MAX_CHART_MB} MB for a chart from GitHub`);
  const paths = entries.map((entry) => str(entry, 'path'));
  const files = await readFiles(place, paths);
  const missing = paths.find((path) => !files.has(path));
  if (missing !== undefined) throw new HelmError(`GitHub answered 404 Not Found for ${missing}`);
  return textToBase64(packChart('chart', files));
}

async function readIndex(place: Place): Promise<string> {
  const folders = (await readTree(place, '')).filter((entry) => entry['type'] === 'tree');
  const files = await readFiles(
    place,
    folders.map((entry) => `${str(entry, 'path')}/Chart.yaml`),
  );
  const charts = [...files].flatMap(([path, text]) => {
    const { name, version, appVersion, description, keywords } = parseMetadata(new Map([['Chart.yaml', text]]));
    // Charts are looked up by their folder, so one with another name couldn't be installed.
    return path === `${name}/Chart.yaml` ? { name, version, appVersion, description, keywords } : [];
  });
  return JSON.stringify(charts);
}

async function readTags(place: Place): Promise<string> {
  const prefix = `refs/tags/${place.path}`;
  const refs = await callApi(place, `matching-${escaped(prefix.replace(/\/$/, ''))}`);
  return list(refs)
    .map((entry) => str(entry, 'ref'))
    .flatMap((ref) => (ref.startsWith(prefix) && /\d/.test(ref.charAt(prefix.length)) ? ref.slice(prefix.length) : []))
    .join('\n');
}

/** Asks only for one folder, since a whole repository's tree can be several megabytes. */
async function readTree(place: Place, query: string): Promise<readonly JsonObject[]> {
  const response = await callApi(place, `trees/${encodeURIComponent(`${place.ref}:${place.path}`)}${query}`);
  if (bool(response, 'truncated')) throw new HelmError(`GitHub truncated the list of files in ${place.path}`);
  return list(response, 'tree');
}

async function callApi({ repository, signal }: Place, resource: string): Promise<unknown> {
  const text = await get(`${API}/${repository}/git/${resource}`, signal);
  if (text === undefined) throw new HelmError("GitHub's API answered 404 Not Found");
  try {
    return JSON.parse(text);
  } catch {
    throw new HelmError("the response of GitHub's API isn't JSON");
  }
}

/** Leaves out files that don't exist. */
async function readFiles(place: Place, paths: readonly string[]): Promise<Map<string, string>> {
  if (paths.length > MAX_CHART_FILES) throw new LimitError(`${MAX_CHART_FILES} files for one download from GitHub`);
  const files = new Map<string, string>();
  for (let start = 0; start < paths.length; start += AT_ONCE) {
    const batch = paths.slice(start, start + AT_ONCE).map(async (path) => [path, await readFile(place, path)] as const);
    for (const [path, text] of await Promise.all(batch)) if (text !== undefined) files.set(path, text);
  }
  return files;
}

const readFile = ({ repository, ref, path, signal }: Place, file: string): Promise<string | undefined> =>
  get(`${RAW}/${repository}/${escaped(`${ref}/${path}/${file}`)}`, signal);

/** Returns undefined for a 404. */
async function get(url: string, signal: AbortSignal): Promise<string | undefined> {
  const result = signal.aborted ? undefined : await download(url, signal);
  if (result === undefined || 'failure' in result) throw new RequestFailed(result);
  if (result.status === 404) return undefined;
  if (result.status !== 200) throw new HelmError(`GitHub answered ${result.statusText}`);
  return result.body;
}
