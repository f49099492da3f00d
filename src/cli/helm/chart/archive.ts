import { byteLength } from '../../../lib/byte-text.ts';
import { Budget, MAX_TEXT_LENGTH, MEBIBYTE } from '../../../lib/limits.ts';
import { sortBy } from '../../../lib/order.ts';
import { gunzipText, gzipText } from '../../../unix/commands/gzip.ts';
import { FileError, resolvePath } from '../../../unix/file-system.ts';
import { packTar, unpackTar } from '../../../unix/tar.ts';
import { goQuote } from '../../text/go-quote.ts';
import { HelmError } from '../errors.ts';
import type { ChartFiles } from './chart.ts';
import { withContext } from './failures.ts';

export const MAX_FILE_SIZE = 5 * MEBIBYTE;
export const MAX_CHART_SIZE = MAX_TEXT_LENGTH;

/** A chart shares one budget with all the archives inside it. */
export const sizeBudget = (): Budget => new Budget(MAX_CHART_SIZE, 'bytes for one unpacked chart');

export const isGzip = (text: string): boolean => text.startsWith('\x1f\udc8b\x08');

/** No returned path leads out of the chart's folder. As in Helm, a link becomes an empty file. */
export function unpackChart(tgz: string, budget = sizeBudget()): ChartFiles {
  const entries = withContext('decompressed chart is larger than the maximum size', () => {
    const tar = gunzip(tgz);
    budget.spend(tar.length);
    return unpackTar(tar);
  });
  if (entries === undefined)
    throw new HelmError(isGzip(tgz) ? 'the chart archive is damaged or is not a tar file' : 'gzip: invalid header');
  const files = new Map<string, string>();
  for (const { name, text } of entries) {
    if (name.endsWith('/')) continue;
    if (byteLength(text) > MAX_FILE_SIZE)
      throw new HelmError(
        `decompressed chart file ${goQuote(name)} is larger than the maximum file size ${MAX_FILE_SIZE}`,
      );
    files.set(pathInChart(name), text);
  }
  if (files.size === 0) throw new HelmError('no files in chart archive');
  return files;
}

/** Damaged data gives an empty text, which is not a tar file. */
function gunzip(tgz: string): string {
  try {
    return gunzipText(tgz);
  } catch (error) {
    if (error instanceof FileError) return '';
    throw error;
  }
}

function pathInChart(name: string): string {
  const parts = name.split(/[/\\]/).slice(1);
  if (parts[0] === '') throw new HelmError('chart illegally contains absolute paths');
  if (parts.includes('..')) throw new HelmError('chart illegally references parent directory');
  const path = resolvePath('/', parts.join('/')).slice(1);
  if (path === '') throw new HelmError(`chart illegally contains content outside the base directory: ${goQuote(name)}`);
  if (/^[a-z]:\//i.test(path)) throw new HelmError('chart contains illegally named files');
  return path;
}

/** Equal files give equal archives. */
export function packChart(name: string, files: ChartFiles): string {
  const sorted = sortBy(files, ([path]) => (path === 'Chart.yaml' ? '' : path));
  const entries = sorted.map(([path, text]) => ({ name: `${name}/${path}`, text }));
  return withContext('cannot pack the chart', () => gzipText(packTar(entries)));
}
