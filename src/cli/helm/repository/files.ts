import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { textToBytes } from '../../../lib/byte-text.ts';
import { emitYaml, parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { packChart } from '../chart/archive.ts';
import type { Chart, ChartFiles, Metadata } from '../chart/chart.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';

/** Creates missing folders. */
export function writeFile({ task }: Context, name: string, text: string): void {
  const folder = task.path(`${name}/..`);
  let existing = folder;
  while (existing !== '/' && task.fs.kind(existing) === undefined) existing = task.path(`${existing}/..`);
  if (task.fs.isFile(existing)) throw new HelmError(`mkdir ${existing}: not a directory`);
  if (existing !== folder) task.fs.makeDirectory(folder);
  task.fs.write(task.path(name), text);
}

export function removeFile({ task }: Context, name: string): void {
  if (task.fs.kind(task.path(name)) !== undefined) task.fs.remove(task.path(name));
}

/** Joins two parts of a path for display. */
export const joinPath = (folder: string, name: string): string =>
  `${folder.replace(/\/$/, '')}/${name}`.replace(/^\.\//, '');

/** A syntax error is reported after `failure`. */
export function parseFile(text: string, failure: string): unknown {
  try {
    return parseYaml(text);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new HelmError(`${failure}: error converting YAML to JSON: ${error.message}`);
  }
}

export const digestOf = (text: string): string => bytesToHex(sha256(textToBytes(text)));

export const archiveName = ({ name, version }: Pick<Metadata, 'name' | 'version'>): string => `${name}-${version}.tgz`;

/** The files that `helm package` stores: Chart.yaml is rewritten, and each subchart becomes a folder. */
export function packagedFiles({ metadata, raw, subcharts }: Chart): ChartFiles {
  const dependencies = raw.has('requirements.yaml') ? undefined : metadata.dependencies;
  const files = new Map([['Chart.yaml', emitYaml({ ...metadata, dependencies })]]);
  for (const [path, text] of raw) if (path !== 'Chart.yaml' && !path.startsWith('charts/')) files.set(path, text);
  for (const subchart of subcharts) {
    const { name, version } = subchart.metadata;
    const folder = files.has(`charts/${name}/Chart.yaml`) ? `${name}-${version}` : name;
    for (const [path, text] of packagedFiles(subchart)) files.set(`charts/${folder}/${path}`, text);
  }
  return files;
}

export const archiveOf = (chart: Chart): string => packChart(chart.metadata.name, packagedFiles(chart));
