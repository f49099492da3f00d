import type { StoredObject, World } from '../model/world.ts';

const lists = new WeakMap<World, Map<string, { readonly revision: number; readonly list: readonly StoredObject[] }>>();

/** The objects of a kind, oldest first. The list is made again only after a write of this kind. */
export function storedUnder(world: World, prefix: string): readonly StoredObject[] {
  const revision = world.changed.get(prefix);
  if (revision === undefined) return [];
  const kinds = lists.get(world) ?? new Map<string, { revision: number; list: readonly StoredObject[] }>();
  lists.set(world, kinds);
  const known = kinds.get(prefix);
  if (known?.revision === revision) return known.list;
  const list: StoredObject[] = [];
  for (const stored of world.objects.values()) if (stored.key.startsWith(prefix)) list.push(stored);
  kinds.set(prefix, { revision, list });
  return list;
}
