// The repositories that the user has added, and their files in the cache.
import { emitYaml } from '../../../lib/yaml/index.ts';
import { list, str } from '../../kubectl/object.ts';
import type { Context } from '../command.ts';
import { helmPaths } from '../environment.ts';
import { parseFile, writeFile } from './files.ts';

export interface RepositoryEntry {
  readonly name: string;
  readonly url: string;
}

export function readRepositories({ task, reader }: Context): RepositoryEntry[] {
  const path = task.path(helmPaths(task).HELM_REPOSITORY_CONFIG);
  const file = parseFile(reader.read(path) ?? '', `failed loading file: ${path}`);
  return list(file, 'repositories').map((entry) => ({ name: str(entry, 'name'), url: str(entry, 'url') }));
}

export function writeRepositories(context: Context, repositories: readonly RepositoryEntry[]): void {
  const text = emitYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories });
  writeFile(context, helmPaths(context.task).HELM_REPOSITORY_CONFIG, text);
}

export const cachePath = ({ task }: Context, name: string): string =>
  task.path(`${helmPaths(task).HELM_REPOSITORY_CACHE}/${name}`);

/** Tab completion reads this list. */
export function saveChartNames(context: Context, repository: string, charts: readonly { name: string }[]): void {
  writeFile(context, cachePath(context, `${repository}-charts.txt`), charts.map(({ name }) => `${name}\n`).join(''));
}

export const withoutSlash = (url: string): string => url.replace(/\/$/, '');
