import { hasFeature } from '../../../api/features.ts';
import type { KubernetesRelease } from '../../../api/releases.ts';
import { isObject } from '../../../lib/json.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { CliError } from '../errors.ts';
import { parseManifest } from '../manifest.ts';
import { at, bool, list, num, record, str, strings } from '../object.ts';
import type { Obj } from '../server.ts';
import { isOfKind, kindSelectorOf } from './field-spec.ts';
import type { ReadFile } from './generators.ts';
import { fitsWhole, hasSelectedMetadata } from './patches.ts';
import { allIds, type Resource } from './resource.ts';

/** Copies values from one resource into others. Models api/filters/replacement. */
export function replaceValues(
  resources: readonly Resource[],
  replacements: readonly Obj[],
  read: ReadFile,
  release: KubernetesRelease,
): void {
  const isTarget = hasFeature(release, 'KustomizeReplacementPatterns') ? matchesPatterns : isSelected;
  const inFile = (path: string): Obj[] =>
    parseManifest(path, read(path)).flatMap(({ value }) => (Array.isArray(value) ? list(value) : [record(value)]));
  for (const replacement of replacements.flatMap((each) => (str(each, 'path') ? inFile(str(each, 'path')) : each))) {
    const source = record(replacement, 'source');
    const found = resources.filter((each) => isSelected(each, source));
    const [from] = found;
    if (from === undefined) throw new CliError(`nothing selected by ${selectText(source)}`);
    if (found.length > 1) throw new CliError(`multiple matches for selector ${selectText(source)}`);
    const path = str(source, 'fieldPath') || 'metadata.name';
    const whole = at(from.object, ...fieldsOf(path));
    if (whole === undefined)
      throw new CliError(`fieldPath \`${path}\` is missing for replacement source ${selectText(source)}`);
    const value = part(whole, record(source, 'options'));
    for (const target of list(replacement, 'targets'))
      for (const resource of resources) {
        const rejected = list(target, 'reject').some((each) => isTarget(resource, each));
        if (!isTarget(resource, record(target, 'select')) || rejected) continue;
        const paths = strings(target, 'fieldPaths');
        for (const each of paths.length === 0 ? ['metadata.name'] : paths)
          resource.object = put(resource.object, fieldsOf(each), value, record(target, 'options'), release) as Obj;
      }
  }
}

function matchesPatterns(resource: Resource, selector: Obj): boolean {
  const fields = ['group', 'version', 'kind', 'name', 'namespace'] as const;
  return (
    hasSelectedMetadata(resource.object, selector) &&
    allIds(resource).some((id) => fields.every((field) => fitsWhole(str(selector, field), id[field])))
  );
}

/** Matches exactly: the resource's present id or an earlier one. */
function isSelected(resource: Resource, selector: Obj): boolean {
  const fits = (field: string, value: string): boolean => ['', value].includes(str(selector, field));
  return (
    hasSelectedMetadata(resource.object, selector) &&
    allIds(resource).some(
      (id) => isOfKind(id, kindSelectorOf(selector)) && fits('name', id.name) && fits('namespace', id.namespace),
    )
  );
}

function selectText(source: Obj): string {
  return `${str(source, 'kind')}.${str(source, 'version') || '[noVer]'}.${str(source, 'group') || '[noGrp]'}/${str(source, 'name')}.${str(source, 'namespace') || '[noNs]'}`;
}

/** Splits `spec.containers.[name=web].image`. A dot inside brackets or after a backslash belongs to the name. */
function fieldsOf(path: string): string[] {
  return (path.match(/(?:\[[^\]]*\]|\\.|[^.[])+/g) ?? []).map((field) => field.replaceAll('\\.', '.').trim());
}

function part(value: Json, options: Obj): Json {
  const delimiter = str(options, 'delimiter');
  return delimiter === '' ? value : (String(value).split(delimiter)[num(options, 'index') ?? 0] ?? '');
}

function put(into: Json, path: readonly string[], value: Json, options: Obj, release: KubernetesRelease): Json {
  const [first, ...rest] = path;
  if (first === undefined) return placed(into, value, options);
  const chosen = /^\[([^=]+)=(.*)\]$/.exec(first);
  if (Array.isArray(into))
    return into.map((item: Json, index) => {
      const here =
        chosen === null ? first === '*' || first === String(index) : str(item, chosen[1] ?? '') === chosen[2];
      return here ? put(item, rest, value, options, release) : item;
    });
  if (typeof into === 'string' && hasFeature(release, 'KustomizeStructuredReplacements'))
    throw new CliError(`Kubarium does not simulate replacements inside a JSON or YAML string: ${path.join('.')}`);
  if (!isObject(into)) return into;
  const inner = (into as JsonObject)[first];
  if (inner === undefined && !bool(options, 'create')) return into;
  return {
    ...(into as JsonObject),
    [first]: put(inner ?? (rest.length === 0 ? null : {}), rest, value, options, release),
  };
}

function placed(before: Json, value: Json, options: Obj): Json {
  const delimiter = str(options, 'delimiter');
  if (delimiter === '') return withTypeOf(before, value);
  const parts = String(before ?? '').split(delimiter);
  parts[num(options, 'index') ?? 0] = String(value);
  return withTypeOf(before, parts.join(delimiter));
}

/** kustomize copies only a scalar's text. A string field stays a string, and any other field reads the text as YAML. */
function withTypeOf(before: Json, value: Json): Json {
  if (typeof value === 'object') return value;
  const text = String(value);
  if (typeof before === 'string') return text;
  if (text === 'true' || text === 'false') return text === 'true';
  return Number.isFinite(Number(text)) && String(Number(text)) === text ? Number(text) : value;
}
