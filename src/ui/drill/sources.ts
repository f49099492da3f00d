// The files of a drill: from the user's computer, from the laptop, or from the objects of the present cluster.
import { isChartArchive, isDrillInputFile } from '../../drill/application/input-files.ts';
import { manifestOfObject } from '../../drill/own-objects.ts';
import type { DrillFiles, DrillInput } from '../../drill/result.ts';
import { isObject } from '../../lib/json.ts';
import { emitYaml, firstYamlDocument, parseYaml, YamlError } from '../../lib/yaml/index.ts';
import type { Stored } from '../../observe/store/stored.ts';
import { APPLICATION_FIELDS } from '../../api/image-file/schema.ts';
import { KUSTOMIZATIONS } from '../editor/apply-command.ts';
import type { Files } from '../session/laptop-files.ts';

const yamlOf = (value: unknown): string => emitYaml(value, 'editor');

/** Each ends with a slash, except for the top folder. */
const chartFolders = (paths: Iterable<string>): string[] =>
  [...paths].flatMap((path) => /^(.*\/|)Chart\.yaml$/.exec(path)?.[1] ?? []);

/**
 * Leaves out binary files, and the folder that holds all others. Any text file may be a template or part of a kustomization. A chart keeps
 * all its files, and also its folder, so that dependencies can be added beside it. `allPaths` includes those that weren't read.
 */
export function pickedInput(picked: Files, allPaths: readonly string[] = []): DrillInput {
  const charts = chartFolders(picked.keys());
  const isOfChart = (path: string): boolean =>
    charts.some((folder) => path.startsWith(folder)) || (isChartArchive(path) && !path.includes('/'));
  const texts = [...picked].filter(([path, text]) => !text.includes('\0') || isOfChart(path));
  if (texts.length === 0) throw new Error('No text files found. A drill reads YAML, JSON and Helm charts.');
  const top = /^[^/]*\//.exec(texts[0]?.[0] ?? '')?.[0] ?? '';
  const cut = !charts.includes(top) && texts.every(([path]) => path.startsWith(top)) ? top.length : 0;
  const files = Object.fromEntries(texts.map(([path, text]) => [path.slice(cut), text]));
  // Patches are applied at the repository's root, so they name any other folder.
  const isRepository = allPaths.some((path) => `${path}/`.startsWith(`${top}.git/`));
  return cut === 0 || isRepository ? { files } : { files, folder: top };
}

/** The folders and archives that can be installed. */
export function chartsIn(files: DrillFiles): string[] {
  const folders = chartFolders(Object.keys(files));
  return [...folders, ...Object.keys(files).filter(isChartArchive)]
    .filter((path) => !folders.some((other) => other !== path && path.startsWith(other)))
    .filter((path) => !/^type: *["']?library/m.test(files[`${path}Chart.yaml`] ?? ''))
    .map((path) => path.replace(/\/$/, '') || '.');
}

/** Selects a chart if there is nothing else to drill. */
export function withOnlyChart(input: DrillInput): DrillInput {
  const paths = chartsIn(input.files);
  const isAlone = paths.length === 1 && pathChoices(input.files).length === 1;
  return isAlone && input.paths === undefined ? { ...input, paths } : input;
}

/** The YAML files that could hold values for the selected chart. */
export function valuesChoices({ files, paths = ['.'] }: DrillInput): string[] {
  const folders = chartFolders(Object.keys(files));
  const allows = (folder: string, path: string): boolean =>
    paths.includes(folder.slice(0, -1) || '.') &&
    !/^(?:templates\/|crds\/|(?:values|Chart|requirements)\.yaml$)/.test(path.slice(folder.length));
  return Object.keys(files)
    .filter((path) => /\.ya?ml$/.test(path) && !/^apiVersion:|kubarium-drill\//m.test(files[path] ?? ''))
    .filter((path) => folders.every((folder) => !path.startsWith(folder) || allows(folder, path)))
    .sort();
}

/** The charts, folders and manifests that can be drilled separately. The files of a chart or kustomization only make sense together. */
export function pathChoices(files: DrillFiles): string[] {
  const foldersOf = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
  const kustomizations = Object.keys(files).filter((path) =>
    KUSTOMIZATIONS.some((name) => `/${path}`.endsWith(`/${name}`)),
  );
  const wholes = [...kustomizations.map((path) => path.replace(/[^/]*$/, '')), ...chartFolders(Object.keys(files))];
  const manifests = Object.entries(files)
    .filter(([path, text]) => isDrillInputFile(path) && /\bapiVersion\b|kubarium-drill\//.test(text))
    .map(([path]) => path)
    // The top folder's drill file always applies.
    .filter((path) => path !== 'drill.yaml' && !wholes.some((folder) => path.startsWith(folder)));
  const folders = [...kustomizations, ...manifests].flatMap(foldersOf);
  return [...new Set([...chartsIn(files), ...folders].sort()), ...manifests.sort()];
}

/** Adds the laptop's drill file, or else makes one from the image files that the manifests use. */
export function withOwnImages(files: DrillFiles, laptop: Files): DrillFiles {
  const isDrillFile = (text: string): boolean => /^format: *["']?kubarium-drill\//m.test(text);
  const texts = Object.values(files);
  if (texts.some(isDrillFile) || Object.hasOwn(files, 'drill.yaml')) return files;
  const own = laptop.get('drill.yaml') ?? '';
  if (isDrillFile(own)) return { ...files, 'drill.yaml': own };
  const byName = new Map([...laptop.values()].flatMap(imageIn).map((image) => [String(image['image']), image]));
  const words = new Set(texts.flatMap((text) => text.split(/[\s"',{}]+/)));
  const images = [...byName].flatMap(([name, image]) => (words.has(name) ? [image] : []));
  return images.length === 0 ? files : { ...files, 'drill.yaml': yamlOf({ format: 'kubarium-drill/1', images }) };
}

function imageIn(text: string): Record<string, unknown>[] {
  try {
    const value = /^image: /m.test(text) ? parseYaml(firstYamlDocument(text)) : undefined;
    if (!isObject(value)) return [];
    // A drill's stand-ins don't run routes. Without `responses` they respond on every path, which covers those of the routes.
    const omitted = value['routes'] === undefined ? ['login'] : ['login', 'responses'];
    const isKept = (field: string): boolean => !omitted.includes(field) && !Object.hasOwn(APPLICATION_FIELDS, field);
    return [Object.fromEntries(Object.entries(value).filter(([field]) => isKept(field)))];
  } catch (error) {
    // `docker push` refuses this file too.
    if (error instanceof YamlError) return [];
    throw error;
  }
}

export const manifestsOfObjects = (objects: readonly Stored[]): string =>
  objects.map((one) => yamlOf(manifestOfObject(one, objects))).join('---\n');
