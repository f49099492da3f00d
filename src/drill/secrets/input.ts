// A drill's input as it may be stored or shared. It imports Helm's renderer, so the engine doesn't use it.
import { isGzip, packChart, unpackChart } from '../../cli/helm/chart/archive.ts';
import { HelmError } from '../../cli/helm/errors.ts';
import { resolvePath } from '../../unix/file-system.ts';
import { DrillInputError } from '../application/application.ts';
import { isChartArchive } from '../application/input-files.ts';
import { InputNotes } from '../application/notes.ts';
import { readRelease, renderRelease } from '../chart/render.ts';
import type { DrillFiles, DrillInput, HelmOptions } from '../result.ts';
import { replaceInFile } from './files.ts';
import { findSecrets } from './find.ts';
import { SecretReplacements } from './replacements.ts';

/** `more`: other versions of the input's files, such as patched ones, which get the same replacements. */
export function withoutSecrets(input: DrillInput): { input: DrillInput; inFiles: (more: DrillFiles) => DrillFiles } {
  const replacements = new SecretReplacements(
    findSecrets({ ...input, files: unpacked(input.files) }, renderCharts(input)),
  );
  const inFiles = (files: DrillFiles): DrillFiles =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [path, inFile(path, text)]));
  const inFile = (path: string, text: string): string => {
    const inner = filesOfArchive(path, text);
    if (inner === undefined) return replaceInFile(path, text, replacements);
    const replaced = inFiles(inner);
    const isSame = Object.keys(inner).every((name) => replaced[name] === inner[name]);
    return isSame ? text : packChart('chart', new Map(Object.entries(replaced)));
  };
  const files = inFiles(input.files);
  const redacted = Object.keys(files).filter(
    (path) => files[path] !== input.files[path] || input.redacted?.includes(path),
  );
  const helm = input.helm && inOverrides(input.helm, replacements);
  return { input: { ...input, files, ...(helm && { helm }), ...(redacted.length > 0 && { redacted }) }, inFiles };
}

function inOverrides(helm: HelmOptions, replacements: SecretReplacements): HelmOptions {
  const inPairs = (pairs: string): string => pairs.replace(/(?:\\,|[^,])+/g, (pair) => replacements.inText(pair));
  const { set, setString, setJson } = helm;
  return {
    ...helm,
    ...(set && { set: set.map(inPairs) }),
    ...(setString && { setString: setString.map(inPairs) }),
    ...(setJson && { setJson: setJson.map((pair) => replacements.inText(pair)) }),
  };
}

function filesOfArchive(path: string, text: string): DrillFiles | undefined {
  try {
    return isChartArchive(path) && isGzip(text) ? Object.fromEntries(unpackChart(text)) : undefined;
  } catch (error) {
    if (error instanceof HelmError) return undefined;
    throw error;
  }
}

const unpacked = (files: DrillFiles, folder = ''): DrillFiles =>
  Object.fromEntries(
    Object.entries(files).flatMap(([path, text]) => {
      const inner = filesOfArchive(path, text);
      return inner === undefined ? [[folder + path, text]] : Object.entries(unpacked(inner, `${folder}${path}/`));
    }),
  );

/** Only rendering shows which values end up in a Secret. Charts that aren't selected are stored too, so it tries them all. */
function renderCharts(input: DrillInput): unknown[] {
  const paths = Object.keys(input.files).map((path) => resolvePath('/', path));
  const folders = paths.filter((path) => path.endsWith('/Chart.yaml')).map((path) => path.replace(/Chart\.yaml$/, ''));
  const charts = [...folders, ...paths.filter(isChartArchive)].filter(
    (path) => !folders.some((parent) => parent !== path && path.startsWith(parent)),
  );
  return charts.flatMap((path) => {
    try {
      return renderRelease(readRelease(input, resolvePath('/', path)), new InputNotes(input)).map(
        ({ object }) => object,
      );
    } catch (error) {
      if (error instanceof DrillInputError) return [];
      throw error;
    }
  });
}
