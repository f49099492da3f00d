// Guesses which values could make a change in a rendered object. Only rendering shows whether a guess is right.
import type { Chart } from '../../cli/helm/chart/chart.ts';
import { at } from '../../cli/kubectl/object.ts';
import { isObject, type Json } from '../../lib/json.ts';
import { sortBy } from '../../lib/order.ts';
import type { SourceObject } from '../application/application.ts';
import type { FieldChange } from '../proposals/edit-document.ts';

/** A path in the values, such as `['pdb', 'create']`. */
type Key = readonly string[];
/** Values to set together. */
export type Candidate = readonly FieldChange[];

/** What a key is called, if its name doesn't contain that of the field or kind. */
const SYNONYMS = new Map([
  ['replicas', /^(?!min|max).*replica|^(?:count|instances|size)$/i],
  ['topologySpreadConstraints', /spread/i],
  ['terminationGracePeriodSeconds', /grace/i],
  ['PodDisruptionBudget', /pdb|budget/i],
  ['HorizontalPodAutoscaler', /hpa|autoscal/i],
  ['ScaledObject', /keda|autoscal/i],
]);
const SWITCHES = ['enabled', 'enable', 'create'];

const keysInText = (text: string): Key[] =>
  [...text.matchAll(/\.Values\.(\w+(?:\.\w+)*)/g)].map(([, key = '']) => key.split('.'));

const keysInValues = (values: unknown): Key[] =>
  Object.entries(isObject(values) ? values : {}).flatMap(([name, value]) =>
    [[], ...keysInValues(value)].map((rest) => [name, ...rest]),
  );

/** Templates often read keys that values.yaml lacks, or has only in a comment. */
function keysInTemplates({ templates, subcharts }: Chart): Key[] {
  const own = [...templates.values()].flatMap(keysInText).flatMap((key) => key.map((_, i) => key.slice(0, i + 1)));
  const nested = subcharts.flatMap((subchart) => {
    const { name, type } = subchart.metadata;
    const keys = keysInTemplates(subchart);
    return type === 'library' ? keys : keys.map((key) => [name, ...key]);
  });
  return [...own, ...nested];
}

const isMentioned = (key: Key, mentions: readonly Key[]): boolean =>
  mentions.some((mention) => `.${key.join('.')}`.endsWith(`.${mention.join('.')}`));

const isNamedAfter = (field: string, name = ''): boolean =>
  SYNONYMS.get(field)?.test(name) ?? name.toLowerCase().includes(field.toLowerCase());

/**
 * The likeliest come first. `values` are the computed values, and `wanted` is the object as it should be rendered. A chart may offer the
 * field itself or any of its parents, so `lifecycle.preStop.sleep.seconds` has four places to try.
 */
export function candidatesFor(
  chart: Chart,
  values: unknown,
  wanted: SourceObject,
  { path, replaces }: FieldChange,
): Candidate[] {
  const keys = new Map([...keysInValues(values), ...keysInTemplates(chart)].map((key) => [key.join('.'), key]));
  const lines = (wanted.template ?? '').split('\n');
  const inTemplate = lines.flatMap(keysInText);
  const places = path.flatMap((step, depth) => {
    const field = depth === 0 ? wanted.kind : step;
    if (typeof field === 'number' || ['spec', 'template', 'containers'].includes(field)) return [];
    const isField = (line = ''): boolean => line.trimStart().startsWith(`${field}:`);
    const beside = lines
      .filter((line, i) => isField(line) || (/^\s*\{\{/.test(line) && (isField(lines[i - 1]) || isField(lines[i + 1]))))
      .flatMap(keysInText);
    return [...keys.values()]
      .filter((key) => isNamedAfter(field, key.at(-1)) || isMentioned(key, beside))
      .map((key) => ({
        key,
        depth,
        evidence: Number(isMentioned(key, beside)) + Number(isMentioned(key, inTemplate)),
      }));
  });
  const subject = `${wanted.file} ${wanted.name}`.replaceAll('-', '').toLowerCase();
  const isForeign = (name: string): boolean => !subject.includes(name.replaceAll('-', '').toLowerCase());
  const candidates = sortBy(
    places,
    ({ evidence }) => -evidence,
    ({ key }) => key.slice(0, -1).filter(isForeign).length,
    ({ key }) => -key.length,
  ).flatMap(({ key, depth }): Candidate[] => {
    if (typeof at(values, ...key) === 'boolean') return [[{ path: key, value: true }]];
    // Helm replaces lists as a whole.
    const index = path.findIndex((step, i) => i > depth && typeof step === 'number');
    const field = index < 0 ? path : path.slice(0, index);
    const target = [...key, ...field.slice(depth + 1)];
    const value: Json = at(wanted.object, ...field) ?? null;
    const switches = SWITCHES.map((name) => ({ path: [...key, name], value: true })).filter(
      (change) => keys.has(change.path.join('.')) && at(values, ...change.path) !== true,
    );
    const old = replaces === undefined ? undefined : target.with(-1, replaces);
    const removal = old && at(values, ...old) ? [{ path: old, value: null }] : [];
    const direct = [...switches, { path: target, value }, ...removal];
    // Some budgets offer only minAvailable, and 1 lets a drain go on too.
    return [switches, direct, old && typeof value === 'number' ? [...switches, { path: old, value }] : []];
  });
  const distinct = new Map(candidates.map((candidate) => [JSON.stringify(candidate), candidate]));
  return [...distinct.values()].filter(({ length }) => length > 0);
}
