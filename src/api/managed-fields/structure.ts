// Splits a value into owned fields. Models the schema walk of structured-merge-diff/typed.
import { stringifyJson } from '../../lib/json-int64.ts';
import { stableStringify, isObject } from '../../lib/json.ts';
import { sortedStrings } from '../../lib/order.ts';
import type { Field, Shape } from '../schema.ts';
import { fieldOf, fieldsOf } from '../schema.ts';

/** A value's form for ownership. */
export type Structure =
  /** A schema can describe the inside of a leaf: `whole` an atomic object, and `items` an atomic list. */
  | { readonly form: 'leaf'; readonly shape: Shape; readonly whole?: Structure; readonly items?: Structure }
  | Struct
  /** Any value without a schema: objects are maps, and all else is a leaf. */
  | { readonly form: 'deduced' }
  | { readonly form: 'map'; readonly of: Structure }
  | { readonly form: 'set'; readonly of?: Structure }
  | {
      readonly form: 'list-map';
      readonly keys: readonly string[];
      readonly of: Structure;
      readonly defaults?: Readonly<Record<string, unknown>>;
    };

/** A built-in type, or an object in the schema of a custom resource. */
export interface Struct {
  readonly form: 'struct';
  readonly type: string;
  /** The members of a schema, which replace those of the type. */
  readonly members?: ReadonlyMap<string, Structure>;
  /** The form of members that the schema does not name. */
  readonly others?: Structure;
}

export const DEDUCED: Structure = { form: 'deduced' };
const ANY_LEAF: Structure = { form: 'leaf', shape: { form: 'any' } };
const ANY_MAP: Structure = { form: 'map', of: DEDUCED };

/** The form that these values have. */
export function resolved(structure: Structure, ...values: readonly unknown[]): Structure {
  if (structure.form !== 'deduced') return structure;
  return values.every((value) => value === undefined || isObject(value)) ? ANY_MAP : ANY_LEAF;
}

/** Structs that change as a whole (`x-kubernetes-map-type: atomic` on the type). */
const ATOMIC_TYPES: ReadonlySet<string> = new Set([
  'ConfigMapKeySelector',
  'CrossVersionObjectReferenceV1',
  'DiscoveryEndpointPort',
  'EndpointAddress',
  'EndpointPort',
  'FileKeySelector',
  'LabelSelector',
  'LocalObjectReference',
  'NodeSelector',
  'NodeSelectorTerm',
  'ObjectFieldSelector',
  'ObjectReference',
  'OwnerReference',
  'ResourceFieldSelector',
  'RoleRef',
  'ScopeSelector',
  'SecretKeySelector',
  'SecretReference',
  'ServiceBackendPort',
  'Subject',
  'TopologySelectorTerm',
  'TypedLocalObjectReference',
]);

/** Members whose atomic type is split here (`+structType=granular`). */
const GRANULAR_MEMBERS: ReadonlySet<string> = new Set(['claimRef']);

/** The schema's defaults for keys that a list item omits. */
const KEY_DEFAULTS: Readonly<Record<string, string>> = { name: '', protocol: 'TCP' };

const known = new WeakMap<Field, Structure>();

export function structureOf(field: Field): Structure {
  let structure = known.get(field);
  if (structure === undefined) known.set(field, (structure = classify(field)));
  return structure;
}

/** Structure of a member of a struct or map, or undefined if the schema has no such member. */
export function memberOf(structure: Structure, name: string): Structure | undefined {
  if (structure.form !== 'struct') return structure.form === 'map' ? structure.of : undefined;
  if (structure.members !== undefined) return structure.members.get(name) ?? structure.others;
  const field = fieldOf(structure.type, name);
  return field === undefined ? undefined : structureOf(field);
}

/** A member with a name in the schema, unlike the entry of a map. */
export function isField(structure: Structure, name: string): boolean {
  return structure.form === 'struct' && (structure.members ?? fieldsOf(structure.type)).has(name);
}

function classify(field: Field): Structure {
  const { shape, listType, listMapKeys } = field;
  if (field.atomicMap) return { form: 'leaf', shape };
  if (GRANULAR_MEMBERS.has(field.name) && shape.form === 'struct') return { form: 'struct', type: shape.type };
  if (shape.form !== 'list') return ofShape(shape);
  if (listType === 'set') return { form: 'set' };
  if (listType !== 'map') return { form: 'leaf', shape };
  return { form: 'list-map', keys: sortedStrings(listMapKeys), of: ofShape(shape.of) };
}

function ofShape(shape: Shape): Structure {
  if (shape.form === 'struct') {
    return ATOMIC_TYPES.has(shape.type) ? { form: 'leaf', shape } : { form: 'struct', type: shape.type };
  }
  return shape.form === 'map' ? { form: 'map', of: ofShape(shape.of) } : { form: 'leaf', shape };
}

/** Identifies a list item by its keys, or by its value in a set. */
export function elementOf(structure: Structure, item: unknown): string {
  if (structure.form !== 'list-map') return `v:${stableStringify(item)}`;
  const keys: Record<string, unknown> = {};
  for (const key of structure.keys)
    keys[key] = (isObject(item) ? item[key] : undefined) ?? (structure.defaults ?? KEY_DEFAULTS)[key] ?? null;
  return `k:${stringifyJson(keys)}`;
}

/** Structure of a list's items. */
export function itemOf(structure: Structure): Structure {
  const of = structure.form === 'list-map' || structure.form === 'set' ? structure.of : undefined;
  return of ?? { form: 'leaf', shape: { form: 'string' } };
}

/** Lists, maps and pointers that Go writes as null if they are unset. */
export function isAlwaysThere(structure: Structure, name: string): boolean {
  if (structure.form !== 'struct' || structure.members !== undefined) return false;
  const field = fieldsOf(structure.type).get(name);
  return field?.required === true && (field.shape.form === 'list' || field.shape.form === 'map');
}
