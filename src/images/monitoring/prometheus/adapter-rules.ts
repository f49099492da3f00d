// The rules of prometheus-adapter: which series are metrics of which objects. Models prometheus-adapter/pkg/{config,naming}.
import type { Regexp } from '../../../lib/regexp.ts';
import { parseYaml } from '../../../lib/yaml/index.ts';
import { list, record, type Config } from '../../common/config-values.ts';
import { NAME, regexp, type Labels } from './labels.ts';

export interface AdapterRule {
  readonly seriesQuery: string;
  readonly metricsQuery: string;
  /** The resource of a label, such as `pod`. */
  readonly overrides: Labels;
  /** `kube_<<.Resource>>` */
  readonly template: string;
  readonly matches: Regexp;
  readonly as: string;
}

export interface AdapterRules {
  readonly custom: readonly AdapterRule[];
  readonly external: readonly AdapterRule[];
}

/** Throws YamlError or PatternError. */
export function readRules(text: string): AdapterRules {
  const config = record(parseYaml(text));
  const rules = (name: string): readonly AdapterRule[] => list(config[name]).map((rule) => ruleOf(record(rule)));
  return { custom: rules('rules'), external: rules('externalRules') };
}

function ruleOf(config: Config): AdapterRule {
  const [resources, name] = [record(config['resources']), record(config['name'])];
  const matches = String(name['matches'] ?? '.*');
  const overrides = Object.entries(record(resources['overrides'])).map(([label, value]) => {
    const { group, resource } = record(value);
    return [label, group === undefined || group === '' ? String(resource) : `${String(resource)}.${String(group)}`];
  });
  return {
    seriesQuery: String(config['seriesQuery'] ?? ''),
    metricsQuery: String(config['metricsQuery'] ?? ''),
    overrides: Object.fromEntries(overrides) as Labels,
    template: String(resources['template'] ?? ''),
    matches: regexp(matches),
    // Without a name, the first group of the expression is the name.
    as: String(name['as'] ?? (matches.includes('(') ? '$1' : '$0')),
  };
}

/** The name of a series as a metric. */
export function metricName({ matches, as }: AdapterRule, series: string): string {
  const match = matches.exec(series);
  return as.replace(/\$\{?(\d+)\}?/g, (_, group: string) => match?.[Number(group)] ?? '');
}

/** The label of a series that names an object of this resource: `pods` or `ingresses.networking.k8s.io`. */
export function labelOf(rule: AdapterRule, resource: string): string | undefined {
  const names = [resource, singular(resource)];
  const own = Object.entries(rule.overrides).find(([, value]) => names.includes(value));
  if (own !== undefined) return own[0];
  const [plain = ''] = singular(resource).split('.');
  return rule.template === '' ? undefined : rule.template.replace(/<<\s*\.Resource\s*>>/g, plain);
}

export function singular(resource: string): string {
  const [name = '', ...group] = resource.split('.');
  return [name.replace(/(ss|sh|ch)es$|s$/, '$1'), ...group].join('.');
}

/** The query for some objects. `groupBy`: the label that names them. */
export function queryFor({ metricsQuery }: AdapterRule, series: string, matchers: Labels, groupBy: string): string {
  const values = Object.entries(matchers).map(([label, value]) =>
    value.includes('|') ? `${label}=~${JSON.stringify(value)}` : `${label}=${JSON.stringify(value)}`,
  );
  return metricsQuery
    .replace(/<<\s*\.Series\s*>>/g, series)
    .replace(/<<\s*\.LabelMatchers\s*>>/g, values.join(','))
    .replace(/<<\s*\.GroupBy(?:Slice)?\s*>>/g, groupBy);
}

export const seriesName = (labels: Labels): string => labels[NAME] ?? '';
