import { RELEASES, type MinorVersion } from '../../api/releases.ts';
import type { FileReader, Rendered } from '../../cli/helm/chart/chart.ts';
import { readChart, withDependencies } from '../../cli/helm/chart/load.ts';
import { InvalidManifestError, manifestText } from '../../cli/helm/chart/manifests.ts';
import { renderChart } from '../../cli/helm/chart/render.ts';
import { userValues } from '../../cli/helm/chart/set-values.ts';
import { misreadDefaults, misreadValues } from '../../cli/helm/chart/values-mistakes.ts';
import { HelmError } from '../../cli/helm/errors.ts';
import { HOME } from '../../cli/terminal/home.ts';
import type { Files } from '../session/laptop-files.ts';
import type { ChartFile } from './chart-file.ts';

export interface PreviewRequest {
  readonly file: ChartFile;
  /** The whole home directory, because dependencies can be in other folders. */
  readonly files: Files;
  readonly now: number;
  readonly version: MinorVersion;
}

export interface Preview {
  /** Missing if the chart did not render. */
  readonly text?: string | undefined;
  readonly error?: string;
  /** The line of the edited file that the error names. */
  readonly line?: number | undefined;
}

const RELEASE = { name: 'release-name', namespace: 'default', revision: 1, isUpgrade: false };

/** Renders as `helm template` does. The seed is fixed so that random values don't change with every keystroke. */
export function renderPreview({ file, files, now, version }: PreviewRequest): Preview {
  const misread = file.role === 'overrides' ? misreadValues(file.path, files.get(file.path) ?? '') : [];
  try {
    const reader = homeReader(files);
    const { chart, notes } = withDependencies(readChart(reader, `${HOME}/${file.folder}`.slice(0, -1)), reader);
    misread.push(...misreadDefaults(chart, (path) => path.slice(HOME.length + 1)));
    const values = userValues({ files: file.role === 'overrides' ? [file.path] : [] }, (path) => files.get(path) ?? '');
    const rendered = renderChart(chart, { release: RELEASE, values, seed: 'preview', now, client: RELEASES[version] });
    const comments = [...notes, ...misread, ...rendered.warnings].map((note) => `${note.replaceAll(/^/gm, '# ')}\n`);
    return { text: comments.join('') + (outputOf(file, rendered) || '# No output with these values.') };
  } catch (error) {
    if (error instanceof InvalidManifestError) return invalidOutput(error);
    if (!(error instanceof HelmError)) throw error;
    return { error: [error.message, ...misread].join('\n'), line: lineIn(error.message, file) };
  }
}

function outputOf({ path, role }: ChartFile, { manifests, hooks, notes }: Rendered): string {
  if (role === 'notes') return notes;
  const shown = [...manifests, ...hooks].filter(
    (manifest) => role !== 'template' || manifest.path === `${HOME}/${path}`,
  );
  // Without the Source comments, a template's output starts on the same line as the template.
  if (role === 'template') return shown.map(({ text }) => text.trimEnd()).join('\n---\n');
  return manifestText(shown).replace(/^---\n/, '');
}

/** Helm counts these lines in the rendered document, so the user needs to see it. */
function invalidOutput({ message, output }: InvalidManifestError): Preview {
  const file = output.split(/^---\n# Source: /m).find((part) => message.includes(` on ${part.split('\n', 1)[0]}:`));
  return { error: `${message} (in the output below)`, text: file?.replace(/.*/, '').trim() ?? output };
}

/** Helm starts each location with the chart's name, which can differ from its folder. The last location is the innermost call. */
function lineIn(message: string, { path, folder }: ChartFile): number | undefined {
  const locations = [...message.matchAll(/(?:^|[\s(])[^\s(/]+\/([^\s(:]+):(\d+)/g)];
  const line = locations.findLast(([, name]) => folder + name === path)?.[2];
  return line === undefined ? undefined : Number(line);
}

function homeReader(files: Files): FileReader {
  const absolute = new Map([...files].map(([path, text]) => [`${HOME}/${path}`, text]));
  return {
    read: (path) => absolute.get(path),
    list(folder) {
      const below = [...absolute.keys()].filter((path) => path.startsWith(`${folder}/`));
      const names = new Set(below.flatMap((path) => path.slice(folder.length + 1).split('/', 1)));
      return names.size === 0 ? undefined : [...names].sort();
    },
  };
}
