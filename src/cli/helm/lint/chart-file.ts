// The linter's rules for Chart.yaml.
import { parseYaml } from '../../../lib/yaml/index.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { at, record, str } from '../../kubectl/object.ts';
import type { Metadata } from '../chart/chart.ts';
import { METADATA } from '../chart/metadata.ts';
import { parseVersion } from '../chart/semver.ts';
import { unmarshal } from '../chart/unmarshal.ts';

export type Severity = 'INFO' | 'WARNING' | 'ERROR';

const isUrl = (text: string): boolean => /^[a-z][\w+.-]*:\S/i.test(text);

/** Throws HelmError if the file can't be parsed. */
export function lintChartFile(text: string, report: (severity: Severity, message: string) => void): void {
  const metadata = unmarshal(text, METADATA) as Partial<Metadata>;
  const { name = '', apiVersion = '', version = '', icon = '' } = metadata;
  const fields = record(parseYaml(text));
  const error = (message: string): void => report('ERROR', message);
  const requireString = (field: string): void => {
    const value = at(fields, field) ?? '';
    if (typeof value !== 'string')
      error(`${field} should be of type string but it's of type ${typeof value === 'boolean' ? 'bool' : 'float64'}`);
  };

  const known = Object.keys(METADATA.fields ?? {}).map((field) => field.toLowerCase());
  const unknown = sortedKeys(fields).find((field) => !known.includes(field.toLowerCase()));
  if (unknown !== undefined)
    report(
      'WARNING',
      `failed to strictly parse chart metadata file\n\terror unmarshaling JSON: while decoding JSON: json: unknown field "${unknown}"`,
    );
  if (name === '') error('name is required');
  if (name.includes('/')) error(`chart name "${name}" is invalid`);
  if (apiVersion !== 'v1' && apiVersion !== 'v2')
    error(
      `apiVersion ${apiVersion ? `'${apiVersion}' is not valid` : 'is required'}. The value must be either "v1" or "v2"`,
    );
  requireString('version');
  if (version === '') error('version is required');
  else if (parseVersion(version) === undefined) error(`version '${version}' is not a valid SemVer`);
  requireString('appVersion');
  const maintainer = metadata.maintainers?.map(maintainerProblem).find((problem) => problem !== undefined);
  if (maintainer !== undefined) error(maintainer);
  const source = metadata.sources?.find((url) => !isUrl(url));
  if (source !== undefined) error(`invalid source URL '${source}'`);
  if (icon === '') report('INFO', 'icon is recommended');
  else if (!isUrl(icon)) error(`invalid icon URL '${icon}'`);
  if (apiVersion !== 'v2' && metadata.type)
    error(`chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`);
  if (apiVersion !== 'v2' && metadata.dependencies?.length)
    error(
      `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
    );
  if (!/^(?:(?:0|[1-9]\d*)\.){2}(?:0|[1-9]\d*)(?:[-+][\w.+-]+)?$/.test(version))
    report('WARNING', `version '${version}' is not a valid SemVerV2`);
}

function maintainerProblem(maintainer: unknown): string | undefined {
  if (maintainer === null) return 'a maintainer entry is empty';
  const [name, email, url] = ['name', 'email', 'url'].map((field) => str(maintainer, field));
  if (!name) return 'each maintainer requires a name';
  if (email && !/^[^\s@]+@[^\s@.]+\.[^\s@]+$/.test(email)) return `invalid email '${email}' for maintainer '${name}'`;
  return url && !/^[^\s.:]+[.:]\S+$/.test(url) ? `invalid url '${url}' for maintainer '${name}'` : undefined;
}
