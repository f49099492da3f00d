import { isObject } from '../../../lib/json.ts';
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { CliError } from '../errors.ts';
import type { Obj } from '../server.ts';

export const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const FIELDS = [
  ...['apiVersion', 'kind', 'metadata', 'openapi', 'namePrefix', 'nameSuffix', 'namespace', 'commonLabels', 'labels'],
  ...['commonAnnotations', 'patchesStrategicMerge', 'patchesJson6902', 'patches', 'images', 'imageTags', 'replicas'],
  ...['replacements', 'vars', 'sortOptions', 'resources', 'components', 'crds', 'bases', 'configMapGenerator'],
  ...['secretGenerator', 'helmGlobals', 'helmCharts', 'helmChartInflationGenerator', 'generatorOptions'],
  ...['configurations', 'generators', 'transformers', 'validators', 'buildMetadata'],
];

/** Go ignores the case of field names. */
export const fieldNamed = (key: string): string | undefined =>
  FIELDS.find((each) => each.toLowerCase() === key.toLowerCase());

export function parseKustomization(text: string): Obj {
  const given = parsed(text) ?? {};
  if (!isObject(given)) throw new CliError('invalid Kustomization: json: cannot unmarshal');
  const unknown = Object.keys(given).find((key) => fieldNamed(key) === undefined);
  if (unknown !== undefined) throw new CliError(`invalid Kustomization: json: unknown field "${unknown}"`);
  return Object.fromEntries(Object.entries(given).map(([key, each]) => [fieldNamed(key), each])) as Obj;
}

export function parsed(text: string): unknown {
  try {
    return parseYaml(text);
  } catch (error) {
    if (error instanceof YamlError) throw new CliError(`invalid Kustomization: ${error.message}`);
    throw error;
  }
}
