// Reads a drill's input from this computer's disk.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { KUSTOMIZATIONS } from '../../cli/kubectl/kustomize/kustomization.ts';
import {
  isChartArchive,
  isDataFile,
  isDrillInputFile,
  looksLikeWorkload,
} from '../../drill/application/input-files.ts';
import type { DrillFiles, DrillInput, HelmOptions } from '../../drill/result.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { parseYaml, YamlError } from '../../lib/yaml/index.ts';

const MAX_FILES = 2_000;
const MAX_MEGABYTES = 32;
const MAX_TEMPLATE_BYTES = 1e6;

type DiskInput = DrillInput & { readonly root: string };
type GivenOptions = { readonly [Name in keyof HelmOptions]?: HelmOptions[Name] | undefined };

/** Like `readPaths`, but also reads charts, their dependencies and values files. */
export async function readInput(
  paths: readonly string[],
  texts: DrillFiles,
  options: GivenOptions,
): Promise<DiskInput> {
  const helm: HelmOptions = Object.fromEntries(Object.entries(options).filter(([, value]) => value?.length));
  const onDisk = helm.values?.filter((name) => !Object.hasOwn(texts, name)) ?? [];
  const missing = onDisk.find((path) => !isFile(path));
  if (missing !== undefined) throw new Error(`${missing}: there is no such values file`);
  const extra = onDisk.map((path) => resolve(path));
  for (const path of paths)
    if (isFile(isChartArchive(path) ? path : join(path, 'Chart.yaml')))
      extra.push(...(await import('./read-chart.ts')).chartFilePaths(resolve(path)));
  const input = readPaths(paths, texts, extra);
  if (Object.keys(helm).length === 0) return input;
  const values = helm.values?.map((name) => (onDisk.includes(name) ? nameIn(input.root, name) : name)) ?? [];
  return { ...input, helm: { ...helm, values } };
}

const nameIn = (root: string, path: string): string => relative(root, path).replaceAll(sep, '/');

/** `texts` join the files, whose names are relative to the folder `root`. Throws an error with a message for the user. */
export function readPaths(paths: readonly string[], texts: DrillFiles = {}, extra: readonly string[] = []): DiskInput {
  if (paths.length + extra.length === 0) return { files: texts, root: process.cwd() };
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) throw new Error(`${missing}: there is no such file or folder`);
  const named = paths.map((path) => resolve(path));
  const found = new Set(named.flatMap((path) => (statSync(path).isDirectory() ? manifestsBelow(path) : path)));
  for (const path of extra) found.add(path);
  const files = new Map<string, string>();
  let bytes = 0;
  for (const path of found) {
    bytes += statSync(path).size;
    if (found.size > MAX_FILES || bytes > MAX_MEGABYTES * 1e6)
      throw new Error(`A drill reads at most ${MAX_FILES} files and ${MAX_MEGABYTES} MB. Pass only the manifests.`);
    const content = readFileSync(path);
    const text = decodeText(content);
    // A patch for the first line applies only if it includes the UTF-8 byte order mark.
    files.set(path, content.toString('hex', 0, 3) === 'efbbbf' ? `\uFEFF${text}` : text);
    if (KUSTOMIZATIONS.includes(basename(path))) for (const part of partsOf(dirname(path), text)) found.add(part);
  }
  const top = topFolder([...named, ...found]);
  const nameOf = (path: string): string => nameIn(top, path);
  return {
    files: { ...Object.fromEntries([...files].map(([path, text]) => [nameOf(path), text])), ...texts },
    ...(named.length > 0 && { paths: [...named.map(nameOf), ...Object.keys(texts)] }),
    root: top,
  };
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

const isTemplate = (path: string): boolean =>
  statSync(path).size <= MAX_TEMPLATE_BYTES && looksLikeWorkload(decodeText(readFileSync(path)));

/** Follows no link to a folder, because it may lead in a circle. */
function manifestsBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name.startsWith('.') || entry.name === 'node_modules') return [];
    if (entry.isDirectory()) return manifestsBelow(path);
    return isDrillInputFile(entry.name) && isFile(path) && (isDataFile(entry.name) || isTemplate(path)) ? path : [];
  });
}

/** The files and bases that a kustomization names. A generator can name a file as `KEY=FILE`. */
function partsOf(folder: string, text: string): string[] {
  try {
    return textsIn(parseYaml(text))
      .flatMap((name) => [name, name.slice(name.indexOf('=') + 1)])
      .flatMap((name) => ['', ...KUSTOMIZATIONS].map((file) => join(folder, name, file)))
      .filter(isFile);
  } catch (error) {
    // The drill reads the file again and reports the mistake.
    if (error instanceof YamlError) return [];
    throw error;
  }
}

function textsIn(value: unknown): string[] {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(textsIn);
}

/** The working directory if it contains all paths, so that a proposal's diff applies there. */
function topFolder(paths: readonly string[]): string {
  const hasAll = (folder: string): boolean => paths.every((path) => relative(folder, path).split(sep)[0] !== '..');
  let top = hasAll(process.cwd()) ? process.cwd() : dirname(paths[0] ?? '');
  while (!hasAll(top)) top = dirname(top);
  return top;
}
