import type { History } from '../../observe/model/history.ts';
import { objectOf, PREFIX, readAs, type OwnerName, type Parsed } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { lateObjects } from '../machines/believed-map.ts';
import { beliefRows, prefixOfResource, type Believer } from '../../observe/selectors/beliefs.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';

export type Kind = keyof Parsed;

/** An object with the fields that every part of the Apps view needs. */
export interface Entry<K extends Kind = Kind> {
  readonly kind: K;
  readonly key: string;
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  /** Orders objects by their creation. */
  readonly createdAt: number;
  /** The controller, or else the first owner. */
  readonly owner: OwnerName | undefined;
  readonly stored: StoredObject;
  readonly object: Partial<Parsed[K]>;
  /** The component whose belief the page shows has not seen the last change. */
  readonly stale: boolean;
}

/** All objects of a kind, oldest first. */
export type Objects = <K extends Kind>(kind: K) => readonly Entry<K>[];

const lists = new WeakMap<readonly StoredObject[], readonly Entry[]>();

/** The objects in etcd. A list is read again only after its kind has changed. */
export function storedObjects(world: World): Objects {
  return <K extends Kind>(kind: K) => {
    const stored = storedUnder(world, PREFIX[kind]);
    const entries = lists.get(stored) ?? stored.map((one) => entryOf(kind, one, false)).sort(byCreation);
    lists.set(stored, entries);
    // The list was made for this kind.
    return entries as readonly Entry<K>[];
  };
}

/** The objects as a component has seen them. Kinds that it does not watch appear as they are in etcd. */
export function believedObjects(world: World, history: History, { host, program }: Believer): Objects {
  const stored = storedObjects(world);
  const rows = beliefRows(world, host, program);
  return (kind) => {
    const row = rows.find(({ resource }) => prefixOfResource(resource) === PREFIX[kind]);
    const late = lateObjects(world, history, PREFIX[kind], row);
    if (late.size === 0) return stored(kind);
    const seen = [...late.values()].flatMap((one) => (one === undefined ? [] : entryOf(kind, one, true)));
    return [...stored(kind).filter(({ key }) => !late.has(key)), ...seen].sort(byCreation);
  };
}

function entryOf<K extends Kind>(kind: K, stored: StoredObject, stale: boolean): Entry<K> {
  const { uid = '', name = '', namespace = '' } = objectOf(stored).metadata ?? {};
  const owner = ownerOf(stored);
  const { key, createdAt } = stored;
  return { kind, key, uid, name, namespace, createdAt, owner, stored, object: readAs(kind, stored), stale };
}

/** The controller, or else the first owner. */
export function ownerOf(stored: StoredObject): OwnerName | undefined {
  const { ownerReferences = [] } = objectOf(stored).metadata ?? {};
  return ownerReferences.find(({ controller }) => controller === true) ?? ownerReferences[0];
}

export function byCreation(a: Pick<Entry, 'createdAt' | 'key'>, b: Pick<Entry, 'createdAt' | 'key'>): number {
  return a.createdAt - b.createdAt || (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);
}
