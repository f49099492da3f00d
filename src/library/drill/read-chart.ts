import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, parse, relative, sep } from 'node:path';
import { MissingDependencyError } from '../../cli/helm/errors.ts';
import { DrillInputError } from '../../drill/application/application.ts';
import { readWholeChart } from '../../drill/chart/render.ts';
import { bytesToText } from '../../lib/byte-text.ts';

/** The files on this computer that a chart and its dependencies consist of. Helm's loader finds them, so load this with `import()`. */
export function chartFilePaths(chartPath: string): string[] {
  const { root } = parse(chartPath);
  const statOf = (path: string) => (existsSync(join(root, path)) ? statSync(join(root, path)) : undefined);
  const paths: string[] = [];
  const reader = {
    read(path: string) {
      if (!statOf(path)?.isFile()) return undefined;
      paths.push(join(root, path));
      return bytesToText(readFileSync(join(root, path)));
    },
    list: (path: string) =>
      statOf(path)?.isDirectory() ? readdirSync(join(root, path)).filter((name) => name !== '.git') : undefined,
  };
  try {
    readWholeChart(reader, `/${relative(root, chartPath).replaceAll(sep, '/')}`);
  } catch (error) {
    // The drill reports a missing dependency itself, unless the chart is accepted. After any other error, files may be unread.
    if (!(error instanceof DrillInputError && error.cause instanceof MissingDependencyError)) throw error;
  }
  return paths;
}
