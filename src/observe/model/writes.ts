import type { Micros } from '../../sim/env.ts';
import { storedUnder } from '../selectors/stored-under.ts';
import type { History } from './history.ts';
import { parseObject, type Parsed, PREFIX, readAs } from '../store/stored.ts';
import type { Revision, World } from './world.ts';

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

/** A moment of a run with its past. */
export interface Observed {
  readonly world: World;
  readonly history: History;
}

/** An object as it was at an earlier moment. `name`: `namespace/name`. */
export function objectAt<K extends keyof Parsed>(
  { world, history }: Observed,
  kind: K,
  name: string,
  at: Micros,
): Partial<Parsed[K]> | undefined {
  const key = PREFIX[kind] + name;
  const stored = world.objects.get(key);
  if (stored !== undefined && stored.at <= at) return readAs(kind, stored);
  return parsed(history.byKey.get(key)?.findLast((write) => write.at <= at)?.value, key);
}

/** `within`: `namespace/`, or '' for all namespaces. */
export function objectsAt<K extends keyof Parsed>(
  run: Observed,
  kind: K,
  within: string,
  at: Micros,
): Partial<Parsed[K]>[] {
  const prefix = PREFIX[kind] + within;
  const keys = new Set(storedUnder(run.world, PREFIX[kind]).map(({ key }) => key));
  if (at < run.world.now) for (const key of run.history.byKey.keys()) if (key.startsWith(prefix)) keys.add(key);
  return [...keys].flatMap(
    (key) => (key.startsWith(prefix) && objectAt(run, kind, key.slice(PREFIX[kind].length), at)) || [],
  );
}

export interface Version<T> {
  readonly write: Revision;
  readonly before: Partial<T> | undefined;
  readonly after: Partial<T> | undefined;
}

/** The kept writes of a key up to a moment, oldest first. Commands keep their own writes longer than a busy key does. */
export function versionsOf<K extends keyof Parsed>(
  { history }: Observed,
  _kind: K,
  key: string,
  at: Micros,
): Version<Parsed[K]>[] {
  const typed = history.commands.items.flatMap(({ writes }) => writes.filter((write) => write.key === key));
  return [...new Set([...(history.byKey.get(key) ?? []), ...typed])]
    .filter((write) => write.at <= at)
    .sort((a, b) => a.at - b.at)
    .map((write) => {
      const version = versions.get(write) ?? {
        write,
        before: parsed(write.before, key),
        after: parsed(write.value, key),
      };
      versions.set(write, version);
      return version as Version<Parsed[K]>;
    });
}

const versions = new WeakMap<Revision, Version<object>>();

function parsed<T>(value: string | undefined, key: string): Partial<T> | undefined {
  return value === undefined ? undefined : (parseObject(value, key) as Partial<T>);
}
