// The files of a drill: from the user's computer, from the laptop, or from the objects of the present cluster.
import { isDrillInputFile } from '../../drill/application/input-files.ts';
import { manifestOfObject, withoutKeys } from '../../drill/own-objects.ts';
import type { DrillFiles } from '../../drill/result.ts';
import { isObject } from '../../lib/json.ts';
import { emitYaml, parseYaml, splitYamlDocuments, YamlError } from '../../lib/yaml/index.ts';
import type { Stored } from '../../observe/store/stored.ts';
import { KUSTOMIZATIONS } from '../editor/apply-command.ts';
import type { Files } from '../session/laptop-files.ts';

const yamlOf = (value: unknown): string => emitYaml(value, 'editor');

/** Leaves out binary files, and the folder that holds all others. Any text file may be a template or part of a kustomization. */
export function pickedManifests(picked: Files): DrillFiles {
  const texts = [...picked].filter(([, text]) => !text.includes('\0'));
  if (texts.length === 0) throw new Error('No text files found. A drill reads YAML and JSON.');
  const top = /^[^/]*\//.exec(texts[0]?.[0] ?? '')?.[0] ?? '';
  const cut = texts.every(([path]) => path.startsWith(top)) ? top.length : 0;
  return Object.fromEntries(texts.map(([path, text]) => [path.slice(cut), text]));
}

/** The folders and manifests that can be drilled separately. A kustomization's files only make sense together. */
export function pathChoices(files: DrillFiles): string[] {
  const foldersOf = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
  const kustomizations = Object.keys(files).filter((path) =>
    KUSTOMIZATIONS.some((name) => `/${path}`.endsWith(`/${name}`)),
  );
  const kustomized = kustomizations.map((path) => path.replace(/[^/]*$/, ''));
  const manifests = Object.entries(files)
    .filter(([path, text]) => isDrillInputFile(path) && /\bapiVersion\b|kubarium-drill\//.test(text))
    .map(([path]) => path)
    // The top folder's drill file always applies.
    .filter((path) => path !== 'drill.yaml' && !kustomized.some((folder) => path.startsWith(folder)));
  return [...new Set([...kustomizations, ...manifests].flatMap(foldersOf).sort()), ...manifests.sort()];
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
    const value = /^image: /m.test(text) ? parseYaml(splitYamlDocuments(text)[0] ?? '') : undefined;
    return isObject(value) ? [withoutKeys(value, /^login$/)] : [];
  } catch (error) {
    // `docker push` refuses this file too.
    if (error instanceof YamlError) return [];
    throw error;
  }
}

export const manifestsOfObjects = (objects: readonly Stored[]): string =>
  objects.map((one) => yamlOf(manifestOfObject(one, objects))).join('---\n');
