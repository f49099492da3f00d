// Custom kinds and their objects at one moment. An object may have any shape, so its fields are checked before use.
import type { CustomResourceDefinition } from '../../api/types.gen.ts';
import { isObject } from '../../lib/json.ts';
import { isCustomKey, objectOf, type OwnerName } from '../store/stored.ts';
import type { StoredObject, World } from '../model/world.ts';
import { storedUnder } from './stored-under.ts';

export const DEFINITIONS = '/registry/apiextensions.k8s.io/customresourcedefinitions/';

const NONE: readonly CustomResourceDefinition[] = [];
const lists = new WeakMap<readonly StoredObject[], readonly CustomResourceDefinition[]>();

/** The definitions in etcd. The list stays the same until one of them changes. */
export function definitionsIn(world: World): readonly CustomResourceDefinition[] {
  const stored = storedUnder(world, DEFINITIONS);
  if (stored.length === 0) return NONE;
  const list = lists.get(stored) ?? stored.flatMap((one) => readDefinition(one) ?? []);
  lists.set(stored, list);
  return list;
}

/** Undefined: the value is encrypted, or somebody wrote it past the API server. */
export function readDefinition(stored: StoredObject): CustomResourceDefinition | undefined {
  const object = objectOf(stored) as Partial<CustomResourceDefinition>;
  return object.spec?.versions.length ? (object as CustomResourceDefinition) : undefined;
}

export function prefixOf({ spec }: CustomResourceDefinition): string {
  return `/registry/${spec.group}/${spec.names.plural}/`;
}

/** The custom resource that an owner reference names, if it exists. `namespace`: of the owned object. */
export function customOwner(world: World, owner: OwnerName | undefined, namespace: string): StoredObject | undefined {
  const group = owner?.apiVersion?.split('/')[0];
  const definition = definitionsIn(world).find(({ spec }) => spec.group === group && spec.names.kind === owner?.kind);
  if (owner === undefined || definition === undefined) return undefined;
  const place = definition.spec.scope === 'Namespaced' ? `${namespace}/` : '';
  const stored = world.objects.get(`${prefixOf(definition)}${place}${owner.name}`);
  return stored !== undefined && objectOf(stored).metadata?.uid === owner.uid ? stored : undefined;
}

/** The objects of all kinds that name a custom resource as an owner. */
export function ownedBy(world: World, owner: StoredObject): StoredObject[] {
  const uid = objectOf(owner).metadata?.uid;
  if (uid === undefined || !isCustomKey(owner.key)) return [];
  return [...world.objects.values()].filter(
    (one) => one.value.includes(uid) && objectOf(one).metadata?.ownerReferences?.some((each) => each.uid === uid),
  );
}

export interface CustomStatus {
  /** `Ready`, `not Ready: NoDatabase`, `replicas 3`. '' if it has no status. */
  readonly text: string;
  readonly bad: boolean;
  readonly message?: string;
}

/** Conditions that tell by convention whether an object works. */
const MAIN_CONDITIONS = ['Ready', 'Available', 'Programmed', 'Accepted'];
const MAX_TEXT = 40;
const MAX_FIELDS = 2;

export function statusOf(stored: StoredObject): CustomStatus {
  const object = objectOf(stored);
  if (object.metadata?.deletionTimestamp !== undefined) return { text: 'being deleted', bad: false };
  const status = fieldOf(object, 'status');
  const conditions = conditionsIn(status);
  const main = MAIN_CONDITIONS.flatMap((name) => conditions.filter(({ type }) => type === name))[0];
  if (main !== undefined) {
    const bad = main.status === 'False';
    const text = main.status === 'True' ? main.type : bad ? `not ${main.type}` : `${main.type} unknown`;
    return { text, bad, message: [main.reason, main.message].filter((part) => part !== '').join(': ') };
  }
  const phase = scalarText(fieldOf(status, 'phase') ?? fieldOf(status, 'state'));
  if (phase !== undefined) return { text: phase, bad: /^(?:Failed|Error)$/i.test(phase) };
  const fields = Object.entries(isObject(status) ? status : {}).flatMap(([name, value]) => {
    const text = name === 'observedGeneration' ? undefined : scalarText(value);
    return text === undefined ? [] : `${name} ${text}`;
  });
  const all = [...fields, ...conditions.map(({ type, status: holds }) => `${type} ${holds}`)];
  return { text: all.slice(0, MAX_FIELDS).join(', '), bad: false };
}

export function conditionsIn(status: unknown): Record<'type' | 'status' | 'reason' | 'message', string>[] {
  const list = fieldOf(status, 'conditions');
  return (Array.isArray(list) ? list : []).flatMap((one: unknown) => {
    const text = (name: string): string => scalarText(fieldOf(one, name), Infinity) ?? '';
    return text('type') === ''
      ? []
      : { type: text('type'), status: text('status'), reason: text('reason'), message: text('message') };
  });
}

export function fieldOf(value: unknown, name: string): unknown {
  return isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
}

/** Undefined: the value is missing, a list or an object. */
export function scalarText(value: unknown, max = MAX_TEXT): string | undefined {
  if (typeof value === 'string') return value.length > max ? `${value.slice(0, max)}…` : value;
  return typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean'
    ? String(value)
    : undefined;
}
