import { ZONES } from '../../api/protocols/cloud.ts';
import type { Env } from '../../sim/env.ts';
import type { Collection } from './api-server.ts';

export function zonesOf(env: Env): readonly string[] {
  return (env.disk.read(ZONES) ?? '').split('\n').filter((zone) => zone !== '');
}

/** Places with a power supply of their own. */
export function zones(env: Env): Collection {
  return { list: () => zonesOf(env).map((name) => ({ name })) };
}
