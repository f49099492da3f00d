// Reads and checks Chart.yaml.
import { isObject } from '../../../lib/json.ts';
import { goQuote } from '../../text/go-quote.ts';
import { HelmError } from '../errors.ts';
import type { ChartFiles, Metadata } from './chart.ts';
import { withContext } from './failures.ts';
import { parseVersion } from './semver.ts';
import { ANY, BOOL, mapOf, sliceOf, STRING, structOf, unmarshal } from './unmarshal.ts';

const DEPENDENCY = structOf('v2.Dependency', {
  name: STRING,
  version: STRING,
  repository: STRING,
  condition: STRING,
  tags: sliceOf(STRING),
  enabled: BOOL,
  'import-values': sliceOf(ANY),
  alias: STRING,
});

export const METADATA = structOf('v2.Metadata', {
  name: STRING,
  home: STRING,
  sources: sliceOf(STRING),
  version: STRING,
  description: STRING,
  keywords: sliceOf(STRING),
  maintainers: sliceOf(structOf('v2.Maintainer', { name: STRING, email: STRING, url: STRING })),
  icon: STRING,
  apiVersion: STRING,
  condition: STRING,
  tags: STRING,
  appVersion: STRING,
  deprecated: BOOL,
  annotations: mapOf(STRING),
  kubeVersion: STRING,
  dependencies: sliceOf(DEPENDENCY),
  type: STRING,
});

/** Charts with apiVersion v1 list their dependencies in requirements.yaml. */
export function parseMetadata(files: ChartFiles): Metadata {
  if (!files.has('Chart.yaml')) throw new HelmError('Chart.yaml file is missing');
  const fields: Record<string, unknown> = {};
  for (const name of ['Chart.yaml', 'requirements.yaml'])
    Object.assign(
      fields,
      withContext(`cannot load ${name}`, () => unmarshal(files.get(name) ?? '', METADATA)),
    );
  for (const [key, value] of Object.entries(fields))
    if (typeof value === 'string') fields[key] = value.replace(/\s/g, ' ').replace(/[\p{Cc}\p{Cf}]/gu, '');
  const { name = '', version = '', apiVersion = '' } = fields as Partial<Metadata>;
  return { ...fields, name, version, apiVersion: apiVersion || 'v1' };
}

export function validateMetadata(metadata: Metadata): void {
  const problem = firstProblem(metadata);
  if (problem !== undefined) throw new HelmError(`validation: ${problem}`);
}

function firstProblem({ name, version, type = '', maintainers = [], dependencies = [] }: Metadata): string | undefined {
  if (name === '') return 'chart.metadata.name is required';
  if (name === '.' || name === '..') return `chart.metadata.name ${goQuote(name)} is not allowed`;
  if (name.includes('/')) return `chart.metadata.name ${goQuote(name)} is invalid`;
  if (version === '') return 'chart.metadata.version is required';
  if (parseVersion(version) === undefined) return `chart.metadata.version ${goQuote(version)} is invalid`;
  if (!['', 'application', 'library'].includes(type)) return 'chart.metadata.type must be application or library';
  if (!maintainers.every(isObject)) return 'maintainers must not contain empty or null nodes';
  if (!dependencies.every(isObject)) return 'dependencies must not contain empty or null nodes';
  const seen = new Set<string>();
  for (const { name, alias = '', 'import-values': imports = [] } of dependencies) {
    if (!name) return 'each dependency needs a name';
    if (!/^[\w-]*$/.test(alias)) return `dependency ${goQuote(name)} has disallowed characters in the alias`;
    if (!imports.every(isImport))
      return `import-values of ${goQuote(name)} must be names, or maps with a child and a parent`;
    if (seen.has(alias || name)) return `more than one dependency with name or alias ${goQuote(alias || name)}`;
    seen.add(alias || name);
  }
  return undefined;
}

function isImport(entry: unknown): boolean {
  return isObject(entry)
    ? typeof entry['child'] === 'string' && typeof entry['parent'] === 'string'
    : typeof entry === 'string';
}
