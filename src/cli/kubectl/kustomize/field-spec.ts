import { isObject } from '../../../lib/json.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { bool, list, str } from '../object.ts';
import type { Obj } from '../server.ts';
import { currentId, type Resource, type ResourceId } from './resource.ts';

/** Selects kinds. A missing or empty member selects all. */
export type KindSelector = Partial<Pick<ResourceId, 'group' | 'version' | 'kind'>>;

/** A field of some kinds. Models types.FieldSpec. */
export interface FieldSpec extends KindSelector {
  /** `spec/volumes/configMap/name`. A list on the way stands for each of its items. `\/` is a slash in a name. */
  readonly path: string;
  /** Creates the field if it is missing. */
  readonly create?: boolean;
}

export function kindSelectorOf(given: Obj): KindSelector {
  return { group: str(given, 'group'), version: str(given, 'version'), kind: str(given, 'kind') };
}

export function fieldSpecsOf(given: Obj, field: string): FieldSpec[] {
  return list(given, field).map((each) => ({
    ...kindSelectorOf(each),
    path: str(each, 'path'),
    create: bool(each, 'create'),
  }));
}

export function isOfKind(id: ResourceId, { group, version, kind }: KindSelector): boolean {
  return (!group || group === id.group) && (!version || version === id.version) && (!kind || kind === id.kind);
}

/** Replaces each value of the field. `work` gets null for a field that it creates. */
export function changeField(resource: Resource, spec: FieldSpec, work: (value: Json) => Json): void {
  if (!isOfKind(currentId(resource.object), spec)) return;
  const path = (spec.path.match(/(?:\\\/|[^/])+/g) ?? []).map((name) => name.replaceAll('\\/', '/'));
  resource.object = changed(resource.object, path, spec.create === true, work) as Obj;
}

function changed(value: Json, path: readonly string[], create: boolean, work: (value: Json) => Json): Json {
  const [first, ...rest] = path;
  if (first === undefined) return work(value);
  if (Array.isArray(value)) return value.map((each: Json) => changed(each, path, create, work));
  if (!isObject(value)) return value;
  const name = first.replace(/\[\]$/, '');
  const inner = Object.hasOwn(value, name) ? ((value as JsonObject)[name] ?? null) : null;
  // kustomize never creates a list.
  if (inner === null && (!create || name !== first)) return value;
  return { ...(value as JsonObject), [name]: changed(inner ?? (rest.length === 0 ? null : {}), rest, create, work) };
}
