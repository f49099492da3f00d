// Chart.lock, which pins the versions of a chart's dependencies.
import { goJson } from '../../../lib/go-json.ts';
import { list, str } from '../../kubectl/object.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { digestOf, parseFile } from './files.ts';

export type Locked = Required<Pick<Dependency, 'name' | 'version' | 'repository'>>;

export const lockName = ({ metadata }: Chart): string =>
  metadata.apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock';

export function readLock(chart: Chart): { readonly digest: string; readonly dependencies: Locked[] } | undefined {
  const text = chart.raw.get(lockName(chart));
  if (text === undefined) return undefined;
  const lock = parseFile(text, `cannot load ${lockName(chart)}`);
  const dependencies = list(lock, 'dependencies').map((entry) => ({
    name: str(entry, 'name'),
    version: str(entry, 'version'),
    repository: str(entry, 'repository'),
  }));
  return { digest: str(lock, 'digest'), dependencies };
}

/** Helm hashes the JSON of both lists, so the order of the fields and the omission of empty ones matter. */
export function lockDigest(declared: readonly Dependency[], locked: readonly Locked[]): string {
  const fields = (dependency: Dependency): object => ({
    name: dependency.name,
    version: dependency.version || undefined,
    repository: dependency.repository ?? '',
    condition: dependency.condition || undefined,
    tags: dependency.tags?.length ? dependency.tags : undefined,
    enabled: dependency.enabled || undefined,
    'import-values': dependency['import-values']?.map((entry) =>
      typeof entry === 'string' ? entry : { child: entry.child, parent: entry.parent },
    ),
    alias: dependency.alias || undefined,
  });
  return `sha256:${digestOf(goJson([declared.map(fields), locked.map(fields)], { sorted: false }))}`;
}
