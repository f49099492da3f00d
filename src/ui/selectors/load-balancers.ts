import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { World } from '../../observe/model/world.ts';

/** A Service to which the cloud has given an address. */
export interface Balanced {
  readonly key: string;
  readonly name: string;
  readonly address: string;
}

const known = new WeakMap<World, { readonly revision: number; readonly found: readonly Balanced[] }>();

/** The cloud's load balancers, as the Services name them. Read again only after a Service has changed. */
export function loadBalancersOf(world: World): readonly Balanced[] {
  const revision = world.changed.get(PREFIX.services) ?? 0;
  const before = known.get(world);
  if (before?.revision === revision) return before.found;
  const found: Balanced[] = [];
  for (const [key, stored] of world.objects) {
    if (!key.startsWith(PREFIX.services)) continue;
    for (const { ip, hostname } of readAs('services', stored).status?.loadBalancer?.ingress ?? [])
      found.push({ key, name: partsOfKey(key).name, address: ip ?? hostname ?? '' });
  }
  known.set(world, { revision, found });
  return found;
}
