// The allocator needs CEL, so it loads when the cluster has its first device class.
import type { Env } from '../../../../sim/env.ts';
import { PluginError } from '../../run-plugins.ts';
import type { allocate } from './allocator.ts';

let loaded: typeof allocate | undefined;

/** Code outside the simulation needs no `env`. */
export async function loadAllocator(env?: Env): Promise<void> {
  const get = () => import('./allocator.ts');
  loaded = (await (env?.load(get) ?? get())).allocate;
}

/** Only a claim without requests can get here before a class exists. */
export const lateAllocate: typeof allocate = (claims, ...rest) => {
  if (claims.every(({ spec }) => (spec.devices?.requests ?? []).length === 0))
    return claims.map(() => ({ devices: { results: [] } }));
  if (loaded === undefined) throw new PluginError('the allocator is not loaded');
  return loaded(claims, ...rest);
};
