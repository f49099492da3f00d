import type { Micros } from '../../sim/env.ts';
import type { EtcdChange, TraceNote } from '../../sim/trace.ts';
import { kindPrefix, type Stored } from './stored.ts';

/** The committed objects according to the trace. Entries are replaced and never changed, so a copy of the maps is a copy of the store. */
export interface Store {
  objects: Map<string, StoredObject>;
  revision: number;
  /** The revision of each kind's last change, deletions included, by the prefix of its keys. */
  changed: Map<string, number>;
  /** The last restored backup, and the members that have started from it. */
  restore?: { readonly cluster: string; readonly revision: number; readonly members: readonly string[] };
}

export interface StoredObject extends Stored {
  /** The revision of this value: the object's resourceVersion. */
  readonly revision: number;
  readonly createRevision: number;
  readonly version: number;
  readonly at: Micros;
  readonly createdAt: Micros;
}

export interface Change<T extends Stored = Stored> {
  readonly key: string;
  readonly before: T | undefined;
  readonly after: T | undefined;
}

export type StoreNote = Extract<TraceNote, { type: 'etcd.apply' | 'etcd.restored' }>;
export const STORE_NOTES: readonly StoreNote['type'][] = ['etcd.apply', 'etcd.restored'];
export const NO_CHANGES: readonly never[] = [];

export function createStore(): Store {
  return { objects: new Map(), revision: 0, changed: new Map() };
}

/** Applies a note and returns its changes. */
export function foldStore(store: Store, at: Micros, note: TraceNote): readonly Change<StoredObject>[] {
  if (note.type !== 'etcd.apply' && note.type !== 'etcd.restored') return NO_CHANGES;
  const { objects, changed } = store;
  const { revision } = note;
  const writes = newWrites(store, note);
  if (note.type === 'etcd.restored') {
    const others = writes === undefined ? (store.restore?.members ?? []) : [];
    store.restore = { cluster: note.cluster, revision, members: [...others, note.member] };
  }
  if (writes === undefined) return NO_CHANGES;
  // Without `--bump-revision`, a backup takes the revision back.
  if (revision < store.revision) for (const [prefix, last] of changed) changed.set(prefix, Math.min(last, revision));
  store.revision = revision;
  return writes.map(({ key, value, createRevision, version }) => {
    const before = objects.get(key);
    const createdAt = before !== undefined && version > 1 ? before.createdAt : at;
    const after = value === undefined ? undefined : { key, value, revision, createRevision, version, at, createdAt };
    if (after === undefined) objects.delete(key);
    else objects.set(key, after);
    changed.set(kindPrefix(key), revision);
    return { key, before, after };
  });
}

/**
 * The writes that lead from the store to the note's revision. Undefined: another member has reported this entry or backup before. A member
 * that reports the same backup again was restored again.
 */
export function newWrites({ objects, revision, restore }: Store, note: StoreNote): readonly EtcdChange[] | undefined {
  if (note.type === 'etcd.apply') return note.revision > revision ? note.changes : undefined;
  if (restore?.cluster === note.cluster && restore.revision === note.revision && !restore.members.includes(note.member))
    return undefined;
  const kept = new Set(note.keys.map(({ key }) => key));
  const gone = [...objects.keys()].filter((key) => !kept.has(key));
  const other = note.keys.filter(({ key, value }) => {
    const stored = objects.get(key);
    return stored === undefined || stored.value !== value || stored.revision > note.revision;
  });
  return [...gone.map((key) => ({ key, createRevision: note.revision, version: 0 })), ...other];
}
