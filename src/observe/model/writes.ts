import type { Micros } from '../../sim/env.ts';
import type { History } from './history.ts';
import { parseObject, type Parsed, PREFIX } from './parse.ts';
import type { Revision } from './world.ts';

const uids = new WeakMap<Revision, string>();

/** The uid of the object that a write created, changed or deleted. */
export function uidOf(revision: Revision): string {
  let uid = uids.get(revision);
  if (uid === undefined) {
    uid = parseObject(revision.value ?? revision.before, revision.key).metadata?.uid ?? '';
    uids.set(revision, uid);
  }
  return uid;
}

/** The writes of one object, oldest first. Several objects can have a key, one after another. Without a uid, the last one counts. */
export function writesOf({ byKey }: History, key: string, uid?: string): Revision[] {
  const all = byKey.get(key) ?? [];
  const last = all.at(-1);
  const wanted = uid ?? (last === undefined ? '' : uidOf(last));
  return all.filter((revision) => uidOf(revision) === wanted);
}

/** The objects of a kind as they were at an earlier moment. `within`: `namespace/`, or '' for all namespaces. */
export function objectsAt<K extends keyof Parsed>(
  { byKey }: History,
  kind: K,
  within: string,
  at: Micros,
): Partial<Parsed[K]>[] {
  const prefix = PREFIX[kind] + within;
  const objects: Partial<Parsed[K]>[] = [];
  for (const [key, revisions] of byKey) {
    if (!key.startsWith(prefix)) continue;
    const value = revisions.findLast((revision) => revision.at <= at)?.value;
    if (value !== undefined) objects.push(parseObject(value, key) as Partial<Parsed[K]>);
  }
  return objects;
}
