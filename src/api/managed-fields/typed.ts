// Validates, merges and prunes applied objects. Models validate, tofieldset, merge and remove of structured-merge-diff/typed.
import { isObject, setOwn } from '../../lib/json.ts';
import { goValue } from '../../lib/go-value.ts';
import type { Shape } from '../schema.ts';
import type { FieldSet, Path } from './field-set.ts';
import { child, elementText, FieldSetBuilder, isEmptySet, isMember, ROOT, union } from './field-set.ts';
import type { Structure } from './structure.ts';
import { elementOf, itemOf, memberOf, isField, resolved } from './structure.ts';
import { IMPLIED_VERSION, RELEASES, type KubernetesRelease } from '../releases.ts';
import { knowsField } from '../availability.ts';

/** Returns the errors of an applied object: `.spec.bogus: field not declared in schema`. */
export function problemsOf(root: Structure, object: unknown, release = RELEASES[IMPLIED_VERSION]): string[] {
  const problems: string[] = [];
  check(root, object, '', { release, problems });
  return problems;
}

interface CheckContext {
  readonly release: KubernetesRelease;
  readonly problems: string[];
}

function check(structure: Structure, value: unknown, path: string, context: CheckContext): void {
  const { problems } = context;
  if (value === null || value === undefined || structure.form === 'deduced') return;
  if (structure.form === 'leaf') return checkLeaf(structure, value, path, context);
  if (structure.form === 'struct' || structure.form === 'map') {
    if (!isObject(value)) return void problems.push(`${path}: expected map, got &{${goValue(value)}}`);
    for (const [name, inner] of Object.entries(value)) {
      const next = memberOf(structure, name);
      const isAbsent = structure.form === 'struct' && !knowsField(context.release, structure.type, name);
      if (next === undefined || isAbsent) problems.push(`${path}.${name}: field not declared in schema`);
      else check(next, inner, `${path}.${name}`, context);
    }
    return;
  }
  if (!Array.isArray(value)) return void problems.push(`${path}: expected list, got &{${goValue(value)}}`);
  const seen = new Set<string>();
  for (const [i, item] of value.entries()) {
    if (structure.form === 'list-map' && item !== null && !isObject(item)) {
      problems.push(`${path}: element ${i}: associative list with keys may not have non-map elements`);
      continue;
    }
    if (
      structure.form === 'list-map' &&
      isObject(item) &&
      structure.keys.every((key) => (item[key] ?? structure.defaults?.[key]) === undefined)
    ) {
      problems.push(
        `${path}: element ${i}: associative list with keys has an element that omits all key fields ${goValue(structure.keys)} (and doesn't have default values)`,
      );
      continue;
    }
    const element = elementOf(structure, item);
    if (seen.has(element)) problems.push(`${path}: duplicate entries for key ${elementText(element)}`);
    seen.add(element);
    check(itemOf(structure), item, `${path}${elementText(element)}`, context);
  }
}

function checkLeaf(
  leaf: Extract<Structure, { form: 'leaf' }>,
  value: unknown,
  path: string,
  context: CheckContext,
): void {
  const { problems } = context;
  const { shape, whole, items } = leaf;
  if (whole !== undefined) return check(whole, value, path, context);
  if (items === undefined) return checkShape(shape, value, path, context);
  if (!Array.isArray(value)) return void problems.push(`${path}: expected list, got &{${goValue(value)}}`);
  value.forEach((item, i) => check(items, item, `${path}[${i}]`, context));
}

function checkShape(shape: Shape, value: unknown, path: string, context: CheckContext): void {
  const { problems } = context;
  if (value === null || value === undefined) return;
  switch (shape.form) {
    case 'struct':
      return check({ form: 'struct', type: shape.type }, value, path, context);
    case 'map':
      return check({ form: 'map', of: { form: 'leaf', shape: shape.of } }, value, path, context);
    case 'list':
      if (!Array.isArray(value)) return void problems.push(`${path}: expected list, got &{${goValue(value)}}`);
      return value.forEach((item, i) => checkShape(shape.of, item, `${path}[${i}]`, context));
    case 'string':
    case 'bytes':
    case 'time':
    case 'micro-time':
      if (typeof value !== 'string') problems.push(`${path}: expected string, got ${shown(value)}`);
      return;
    case 'boolean':
      if (typeof value !== 'boolean') problems.push(`${path}: expected boolean, got ${shown(value)}`);
      return;
    case 'int32':
    case 'int64':
    case 'number':
      if (typeof value !== 'number' && typeof value !== 'bigint') {
        problems.push(`${path}: expected numeric (int or float), got ${goTypeOf(value)}`);
      }
      return;
    default:
  }
}

function shown(value: unknown): string {
  return `&value.valueUnstructured{Value:${typeof value === 'string' ? JSON.stringify(value) : goValue(value)}}`;
}

function goTypeOf(value: unknown): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
}

/** Returns all fields of an object. */
export function fieldSetOf(root: Structure, object: object): FieldSet {
  const builder = new FieldSetBuilder();
  collect(root, object, ROOT, builder);
  return builder.build();
}

function collect(given: Structure, value: unknown, path: Path, builder: FieldSetBuilder): void {
  const structure = resolved(given, value);
  if (structure.form === 'leaf') return builder.add(path);
  if (structure.form === 'struct' || structure.form === 'map') {
    if (!isObject(value)) return;
    for (const [name, inner] of Object.entries(value)) {
      const next = memberOf(structure, name);
      if (next === undefined || inner === undefined) continue;
      const at = { parent: path, element: `f:${name}` };
      collect(next, inner, at, builder);
      if (!isField(structure, name) || inner === null || (isObject(inner) && Object.keys(inner).length === 0)) {
        builder.add(at);
      }
    }
    return;
  }
  for (const item of Array.isArray(value) ? (value as readonly unknown[]) : []) {
    const at = { parent: path, element: elementOf(structure, item) };
    collect(itemOf(structure), item, at, builder);
    builder.add(at);
  }
}

/** Merges the applied object into the live one. */
export function mergeApplied(root: Structure, live: object, applied: object): Record<string, unknown> {
  return merged(root, live, applied) as Record<string, unknown>;
}

function merged(given: Structure, live: unknown, applied: unknown): unknown {
  const structure = resolved(given, live, applied);
  if (live === undefined || live === null || structure.form === 'leaf') return applied;
  // A null counts as an empty object or list, so the fields of other managers stay.
  if (applied === null) return Object.keys(live).length === 0 ? null : live;
  if (structure.form === 'struct' || structure.form === 'map') {
    if (!isObject(applied) || !isObject(live)) return applied;
    const result: Record<string, unknown> = { ...live };
    for (const [name, value] of Object.entries(applied)) {
      const next = memberOf(structure, name);
      if (next !== undefined) setOwn(result, name, merged(next, live[name], value));
    }
    return result;
  }
  if (!Array.isArray(applied) || !Array.isArray(live)) return applied;
  return mergedItems(structure, live, applied);
}

/** Items keep the applied order. Items of the live list alone stay behind their predecessor. */
function mergedItems(structure: Structure, live: readonly unknown[], applied: readonly unknown[]): unknown[] {
  const elements = applied.map((item) => elementOf(structure, item));
  const places = new Map(elements.map((element, i) => [element, i]));
  const liveElements = live.map((item) => elementOf(structure, item));
  const liveItems = new Map(live.map((item, i) => [liveElements[i] ?? '', item]));
  const result: unknown[] = [];
  const item = itemOf(structure);
  let [i, j] = [0, 0];
  const take = (): void => {
    result.push(merged(item, liveItems.get(elements[i] ?? ''), applied[i]));
    i++;
  };
  while (i < applied.length || j < live.length) {
    const liveElement = liveElements[j];
    if (liveElement === undefined) take();
    else if (!places.has(liveElement)) {
      result.push(live[j]);
      j++;
    } else if (i < applied.length && elements[i] === liveElement) {
      take();
      j++;
    } else if ((places.get(liveElement) ?? 0) < i) j++;
    else take();
  }
  return result;
}

/** Removes the given fields and list items. */
export function withoutFields(root: Structure, object: object, removed: FieldSet): Record<string, unknown> {
  return cut(root, object, removed) as Record<string, unknown>;
}

function cut(given: Structure, value: unknown, removed: FieldSet): unknown {
  const structure = resolved(given, value);
  if (isEmptySet(removed) || structure.form === 'leaf') return value;
  if (structure.form === 'struct' || structure.form === 'map') {
    if (!isObject(value)) return value;
    const result: Record<string, unknown> = {};
    for (const [name, inner] of Object.entries(value)) {
      const named = child(removed, `f:${name}`);
      const next = memberOf(structure, name);
      if (named === undefined || next === undefined) setOwn(result, name, inner);
      else if (!isMember(named)) setOwn(result, name, cut(next, inner, named));
    }
    return Object.keys(result).length === 0 ? null : result;
  }
  if (!Array.isArray(value)) return value;
  const kept: unknown[] = [];
  for (const item of value as readonly unknown[]) {
    const named = child(removed, elementOf(structure, item));
    if (named === undefined) kept.push(item);
    else if (!isMember(named)) kept.push(cut(itemOf(structure), item, named));
  }
  return kept.length === 0 ? null : kept;
}

/** Adds the structs above members as members. Models EnsureNamedFieldsAreMembers. */
export function withNamedFields(root: Structure, set: FieldSet): FieldSet {
  const builder = new FieldSetBuilder();
  name(root, set, ROOT, builder);
  return union(set, builder.build());
}

function name(structure: Structure, set: FieldSet, path: Path, builder: FieldSetBuilder): void {
  for (const element of Object.keys(set)) {
    const inner = child(set, element);
    if (element === '.' || inner === undefined || isEmptySet(inner)) continue;
    const at = { parent: path, element };
    const next = element.startsWith('f:') ? memberOf(structure, element.slice(2)) : itemOf(structure);
    if (next === undefined) continue;
    if (isField(structure, element.slice(2))) builder.add(at);
    name(next, inner, at, builder);
  }
}
